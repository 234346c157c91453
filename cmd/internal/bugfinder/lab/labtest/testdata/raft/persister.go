package raft

import "sync"

// Persister stands in for the course's type of that name.
type Persister struct {
	lock                sync.Mutex
	raftstate, snapshot []byte
	node                interface{} // node is the adapter's Raft node, which outlives a crash because it decides which of its state is persistent.
}

func (p *Persister) Save(state, snapshot []byte) {
	p.lock.Lock()
	defer p.lock.Unlock()
	p.raftstate, p.snapshot = state, snapshot
}

func (p *Persister) ReadRaftState() []byte { return p.raftstate }
func (p *Persister) ReadSnapshot() []byte  { return p.snapshot }
