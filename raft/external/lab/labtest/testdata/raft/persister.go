package raft

import "sync"

// Persister stands in for the course's type of that name.
type Persister struct {
	lock            sync.Mutex
	state, snapshot []byte
}

func (p *Persister) Save(state, snapshot []byte) {
	p.lock.Lock()
	defer p.lock.Unlock()
	p.state, p.snapshot = state, snapshot
}

func (p *Persister) ReadRaftState() []byte { return p.state }
func (p *Persister) ReadSnapshot() []byte  { return p.snapshot }
