package raft

import (
	"sync"
	"sync/atomic"
	"time"

	"raftplay/raft/nodeproto"
)

// This file holds legal ways to organize a solution, each of which has a switch:
//
//	loop         one goroutine owns the state, and the others, including GetState, reach it through a channel
//	replicators  one goroutine for each follower waits on a sync.Cond, and has one request in flight at most
//	atomics      GetState takes no lock, and reads values that each step publishes
//	readers      GetState takes the read lock of a sync.RWMutex
//	afterFunc    a timer that sets itself again replaces the loop that sleeps
//	selects      a select statement on a ticker replaces that loop
//	globals      each request carries values from package-level variables
//	slow         the election timeout is 1.2 s to 2.4 s

// design holds the state of these designs.
type design struct {
	events      chan func()
	replicators []*replicator
	published   atomic.Pointer[nodeproto.State]
}

// startDesign starts the goroutines that must run before the node's first step.
func (rf *Raft) startDesign() {
	if on("loop") {
		rf.events = make(chan func())
		go func() {
			for event := range rf.events {
				event()
			}
		}()
	}
	for i := 0; i < len(rf.peers) && on("replicators"); i++ {
		r := &replicator{wake: sync.NewCond(new(sync.Mutex))}
		rf.replicators = append(rf.replicators, r)
		go r.run(rf)
	}
}

// runInLoop calls f on the event loop, or directly if there is none.
func (rf *Raft) runInLoop(f func()) {
	if rf.events == nil {
		f()
		return
	}
	done := make(chan struct{})
	rf.events <- func() { f(); close(done) }
	<-done
}

// replicator sends the latest request for one follower as soon as the previous call has returned.
type replicator struct {
	wake *sync.Cond
	next *nodeproto.Message
}

func (r *replicator) offer(message nodeproto.Message) {
	r.wake.L.Lock()
	defer r.wake.L.Unlock()
	r.next = &message
	r.wake.Signal()
}

func (r *replicator) run(rf *Raft) {
	for {
		r.wake.L.Lock()
		for r.next == nil {
			r.wake.Wait()
		}
		message := *r.next
		r.next = nil
		r.wake.L.Unlock()
		rf.send(message)
	}
}

// startTimers starts the node's clock and reports true, unless the node uses a loop that sleeps.
func (rf *Raft) startTimers() bool {
	tick := func() { rf.step(nodeproto.Request{Op: nodeproto.Tick, Ms: tickMs}) }
	switch {
	case on("afterFunc"):
		var fire func()
		fire = func() { tick(); time.AfterFunc(rf.tickInterval(), fire) }
		time.AfterFunc(rf.tickInterval(), fire)
	case on("selects"):
		go func() {
			ticker, killed := time.NewTicker(rf.tickInterval()), make(chan struct{})
			for {
				select {
				case <-ticker.C:
					tick()
				case <-killed:
					return
				}
			}
		}()
	default:
		return false
	}
	return true
}

var (
	lastSerial atomic.Int64
	sentTo     = map[int]int{}
	sentToLock sync.Mutex
	began      = time.Now()
)

// stamp returns the values that a solution with the switch "globals" adds to a request for its debug output.
func stamp(to int) []int64 {
	if !on("globals") {
		return nil
	}
	sentToLock.Lock()
	defer sentToLock.Unlock()
	sentTo[to]++
	return []int64{lastSerial.Add(1), int64(sentTo[to]), time.Since(began).Milliseconds()}
}

// electionMs returns the minimum election timeout, or 0 for the default.
func electionMs() int64 {
	if on("slow") {
		return 1200
	}
	return 0
}
