package host

import (
	"cmp"
	"slices"
	"time"

	"raftplay/raft/nodeproto"
)

// deadlockLimit is how long a task must stay blocked, with no RPC pending, to count as deadlocked.
const deadlockLimit = 20 * time.Second

// detectDeadlock decides whether the blocked task t can ever continue, and records a fault if not.
// Holding a lock while sleeping or during an RPC is slow but legal, so the only reliable test is to
// let time pass and to let RPCs fail, as the course's network does in the end.
func (s *instance) detectDeadlock(t *task) {
	if s.fault != nil || s.isPaused() || s.mayAwaitRPC(t) {
		return
	}

	blockedOn := t.blockedOn
	// A goroutine that sleeps under the lock can reach the pause meanwhile. The host itself then holds up t.
	mayContinue := func() bool {
		isFreed := t.exited || t.blockedOn != blockedOn
		return isFreed || s.isPaused() || s.mayAwaitRPC(t)
	}
	if s.advance(callLimit, mayContinue) {
		return
	}

	// Time alone has not freed t, so fail the pending RPCs and wait much longer.
	sent := len(s.reply.Messages)
	s.failCalls()
	if s.advance(deadlockLimit, mayContinue) {
		return
	}

	s.reply.Messages = s.reply.Messages[:sent] // The report omits what the node sent during that wait.
	s.reportDeadlock(t, "goroutines are blocked forever")
}

// mayAwaitRPC reports whether t may be blocked only because of a pending RPC. That is possible if t
// is not waiting for a lock, or if the lock was taken before the RPC began, so that its holder may
// be waiting for the reply.
func (s *instance) mayAwaitRPC(t *task) bool {
	if len(s.calls) == 0 {
		return false
	}
	if t.blockedOn == nil {
		return true
	}

	holders, _ := blockers(t)
	newest := s.calls[len(s.calls)-1]
	return slices.ContainsFunc(holders, func(h holder) bool {
		mayWaitForReply := !h.task.exited && h.task.blockedOn == nil
		lockedBeforeCall := h.event < newest.event
		return mayWaitForReply && lockedBeforeCall
	})
}

// blockers returns the holders of the locks for which t waits, directly or through other tasks.
// stuck is true if each of those holders has exited or is itself waiting for a lock.
func blockers(t *task) (holders []holder, stuck bool) {
	stuck = true
	queue := []*task{t}
	for len(queue) > 0 {
		current := queue[0]
		queue = queue[1:]
		if current.blockedOn == nil {
			if !current.exited {
				stuck = false // The task may still release its locks.
			}
			continue
		}

		for _, h := range current.blockedOn.holders {
			if h.task == nil {
				return nil, false // Nothing is known about a goroutine outside the node.
			}
			if !slices.Contains(holders, h) {
				holders = append(holders, h)
				queue = append(queue, h.task)
			}
		}
	}
	return holders, stuck
}

// lockWaiters returns the tasks that wait for a lock, oldest first.
func (s *scheduler) lockWaiters() []*task {
	waiters := slices.Clone(s.blocked)
	slices.SortFunc(waiters, func(a, b *task) int { return cmp.Compare(a.id, b.id) })
	return waiters
}

// detectLockCycle looks for a deadlock among locks that GetState does not take. A goroutine that waits
// forever has merely leaked, unless the node stops responding. That is the case if the lock blocks the
// service or a second RPC handler.
func (s *instance) detectLockCycle() {
	blocksHandler := map[*lock]bool{}
	for _, t := range s.lockWaiters() {
		_, stuck := blockers(t)
		if !stuck || t.blockedOn == nil || t.background {
			continue
		}
		if !t.isHandler || blocksHandler[t.blockedOn] {
			s.detectDeadlock(t)
			return
		}
		blocksHandler[t.blockedOn] = true
	}
}

// reportDeadlock records a fault whose stack lists the holders of the locks for which t waits, and
// then the other blocked goroutines.
// The fault has the fallback message if no lock explains the wait.
func (s *instance) reportDeadlock(t *task, fallback string) {
	holders, _ := blockers(t)
	var involved []*task
	for _, h := range holders {
		involved = append(involved, h.task)
	}
	involved = append(involved, s.service.reader)
	involved = append(involved, s.lockWaiters()...)
	involved = append(involved, t)

	fault := &nodeproto.Fault{
		Kind:    nodeproto.Deadlock,
		Message: cmp.Or(describeHeldLock(holders), fallback),
		Stack:   taskPositions(involved),
	}
	if slices.ContainsFunc(involved, (*task).spinsWithLock) {
		fault.Kind = nodeproto.BusyLoop
		fault.Message = "a loop holds a lock and does not end"
	}

	mu.Lock()
	defer mu.Unlock()
	s.setFault(fault)
}

// describeHeldLock describes the first of the holders that took its lock in the solution's code, or returns "".
func describeHeldLock(holders []holder) string {
	for _, h := range holders {
		at := positions(h.pc[:])
		if len(at) == 0 {
			continue
		}

		message := "the lock taken at " + at[0] + " is never released"
		if h.task.exited {
			message += ", because its goroutine has returned"
		}
		return message
	}
	return ""
}
