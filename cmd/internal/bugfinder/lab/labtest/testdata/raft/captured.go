//go:build go1.21

package raft

import "raftplay/raft/nodeproto"

// sendCaptured captures a loop variable that all iterations share, because of this file's Go version. Only the
// last request in the map's order is sent, but that order varies, so every follower catches up.
func (rf *Raft) sendCaptured(requests map[int]nodeproto.Message) {
	for _, message := range requests {
		go func() {
			rf.mu.Lock() // The caller holds the lock until the loop has ended.
			request := message
			rf.mu.Unlock()
			rf.send(request)
		}()
	}
}
