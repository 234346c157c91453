// Package builtin registers the other Raft implementations that are compiled into Raftplay. Importing
// it lets scenarios, links and API requests select them by name. They start no processes, so they
// are safe to offer on a public server.
package builtin

import (
	"raftplay/raft/engine"
	"raftplay/raft/external"
	"raftplay/raft/external/etcd"
	"raftplay/raft/nodeproto"
)

func init() {
	register(etcd.Name, etcd.New)
	register(etcd.Name+"-prevote", etcd.NewWithPreVote)
}

// constructors maps the name of each built-in implementation to the function that creates its nodes.
var constructors = map[string]func() (nodeproto.Node, error){}

// NodeConstructor returns the function that creates the nodes of the named implementation, or nil if
// that implementation is not built in.
func NodeConstructor(name string) func() (nodeproto.Node, error) { return constructors[name] }

// register makes the built-in implementation whose nodes newNode creates selectable by name.
func register(name string, newNode func() nodeproto.Node) {
	constructors[name] = func() (nodeproto.Node, error) { return newNode(), nil }
	impl, err := external.New(name, constructors[name], external.Options{BuiltIn: true})
	if err != nil {
		panic(err) // Starting a built-in node depends on no input, so only a bug can make it fail.
	}
	engine.Register(impl)
}
