// Package labrpc stands in for the course's package of that name. It has no network.
package labrpc

type ClientEnd struct{}

func (end *ClientEnd) Call(method string, args, reply interface{}) bool { return false }
