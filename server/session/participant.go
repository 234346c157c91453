package session

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/metrics"
)

// Participant is one connection to a session. It can send requests if it has the edit key, and it
// reads the results of all participants' requests. It stores only its position in each branch and
// gets its frames from the session's published view.
//
// Refresh, Next, CloseReason and Published must be called only from the goroutine that writes to
// the connection.
type Participant struct {
	ctx         context.Context // ends when the client disconnects, which stops its request
	session     *Session
	owner       fairshare.Owner
	permission  api.Permission
	slots       *fairshare.Quota // quota from which the participant's connection slot was taken
	slotOwner   fairshare.Owner  // owner that the slot is charged to
	wake        chan struct{}
	positions   map[int]branchPosition // progress in each branch, by branch ID
	viewers     int
	view        *sessionView
	branchIndex int // index in view of the branch whose frames are being sent

	hidesAnswers    bool // whether the participant gets the student's view of the scenario
	passedQuestions int  // studentScenario.passed of the scenario that the participant has received

	wantsHistory bool // whether the client asked for history frames
	sentHistory  int  // number of changes that the last history frame covers

	lastChange lastChange // used only by ExecuteRequest, which the connection calls for one request at a time

	caughtUpTo atomic.Int64 // sum of the branches' lengths when the participant last had all events
}

// branchPosition records how much of a branch a participant has received: the number of events and
// the metadata revision.
type branchPosition struct{ length, revision int }

// Join adds a participant and returns it with its encoded welcome frame. have maps branch IDs to
// the number of events that the client already has, so that a client can resume after reconnecting.
// If a count exceeds the branch's length, the whole branch is sent again.
//
// ctx must end when the client disconnects. That stops Join, and later the participant's requests.
// Join returns an error if key is invalid, the session is full or the session has been unloaded.
func (s *Session) Join(
	ctx context.Context, owner fairshare.Owner, key string, have map[int]int,
) (*Participant, []byte, error) {
	permission, err := s.effectivePermission(key)
	if err != nil {
		return nil, nil, err
	}
	p := &Participant{
		ctx:          ctx,
		session:      s,
		owner:        owner,
		permission:   permission,
		wake:         make(chan struct{}, 1),
		positions:    map[int]branchPosition{},
		hidesAnswers: s.hidesAnswers(key),
	}

	var welcome api.Welcome
	err = s.hub.RunJob(ctx, owner, func(job *Job) error {
		return s.runWithReplay(job, func() (err error) {
			welcome, err = s.handleJoin(job, p, have)
			return err
		})
	})
	if err != nil {
		return nil, nil, err
	}

	p.Notify() // The participant has yet to receive the existing events.
	return p, s.encodeWelcome(welcome, p), nil
}

// handleJoin is the part of [Session.Join] that runs on the session's goroutine.
func (s *Session) handleJoin(job *Job, p *Participant, have map[int]int) (api.Welcome, error) {
	if s.lacksEventsAfter(have) {
		if err := s.restoreHistory(job); err != nil {
			return api.Welcome{}, err
		}
	}
	if err := s.addParticipant(p, have); err != nil {
		return api.Welcome{}, err
	}

	p.passedQuestions = s.countPassedQuestions()
	return s.buildWelcome(p), nil
}

// addParticipant adds p to the session, or returns an error if the session is full. have is as for [Session.Join].
func (s *Session) addParticipant(p *Participant, have map[int]int) error {
	if err := s.acquireConnectionSlot(p); err != nil {
		return err
	}
	s.participants[p] = struct{}{}
	if s.syncDeferred { // Without viewers, the session has not applied the changes of other replicas.
		s.syncFromStore()
	}

	s.hub.Metrics.Add(metrics.Viewers, 1)
	s.resetIdleTimer()
	s.viewerCountTimer.Reset(viewerCountDelay)
	s.updateViewerCount()

	// The welcome frame gives the participant the current viewer count and metadata.
	p.viewers = s.view.Load().totalViewers()
	for _, b := range s.branches {
		p.positions[b.id] = branchPosition{length: b.resumePoint(have[b.id]), revision: b.revision}
	}
	return nil
}

// maxMemberConnections is the number of connections that a class member may have to one session of
// the class.
const maxMemberConnections = 8

// acquireConnectionSlot reserves a connection slot for p. Some slots are reserved for editors and
// the teacher, so that viewers cannot lock them out. It records the quota and the charged owner in p.slots and
// p.slotOwner, so that the slot can be released when p leaves.
func (s *Session) acquireConnectionSlot(p *Participant) error {
	_, hasMemberID := p.owner.MemberID()
	isMember := hasMemberID && p.owner.ClassCode() == s.Class
	isTeacher := isMember && p.owner.IsTeacher()
	p.slotOwner = p.owner.Account()

	if p.permission == api.MayAct || isTeacher {
		if err := s.editorSlots.Acquire(p.slotOwner, 1); err == nil {
			p.slots = s.editorSlots
			return nil
		}
		// Without a reserved slot, the participant competes with the viewers.
	}

	p.slots = s.viewerSlots
	var err error
	if isMember {
		err = s.acquireMemberSlot(p)
	} else {
		err = s.viewerSlots.Acquire(p.slotOwner, 1)
	}

	switch {
	case errors.Is(err, fairshare.ErrOverShare):
		return api.Errorf(api.LimitReached,
			"%s share of connections to this session; close some tabs or try again later", p.owner.UsingFull())
	case err != nil:
		return api.Errorf(api.LimitReached, "the session has reached its limit of %d viewers; try again later",
			len(s.participants))
	}
	return nil
}

// acquireMemberSlot reserves a viewer slot for a member of the session's class. A member's first
// connection may take any free slot. Further connections leave half of the slots free for classmates.
func (s *Session) acquireMemberSlot(p *Participant) error {
	connections := 0
	for other := range s.participants {
		if other.owner == p.owner {
			connections++
		}
	}

	totalUsed, _ := s.viewerSlots.Used(p.owner)
	isHalfFull := 2*totalUsed >= s.viewerSlots.Capacity()
	if connections >= maxMemberConnections || (connections > 0 && isHalfFull) {
		return fairshare.ErrOverShare
	}

	p.slotOwner = fairshare.Local // This owner has no share in the quota to exceed, so only the rules above apply.
	return s.viewerSlots.Acquire(p.slotOwner, 1)
}

// removeParticipant removes p from the session, releases its slot and schedules a broadcast of the viewer count.
func (s *Session) removeParticipant(p *Participant) {
	delete(s.participants, p)
	p.slots.Add(p.slotOwner, -1)
	s.hub.Metrics.Add(metrics.Viewers, -1)
	s.resetIdleTimer()
	s.viewerCountTimer.Reset(viewerCountDelay)
	s.updateViewerCount()
}

// updateViewerCount stores the current viewer counts in the view without waking the participants.
func (s *Session) updateViewerCount() {
	v := *s.view.Load()
	v.viewers, v.remoteViewers = len(s.participants), s.remoteViewers
	s.view.Store(&v)
}

// MayAct reports whether the participant has the edit key.
func (p *Participant) MayAct() bool { return p.permission == api.MayAct }

// Wake returns a channel that receives a value when new frames may be available.
func (p *Participant) Wake() <-chan struct{} { return p.wake }

// Refresh takes a snapshot of the session. Subsequent calls of [Participant.Next] return frames up
// to that snapshot.
func (p *Participant) Refresh() {
	p.view = p.session.view.Load()
	p.branchIndex = 0
}

// Next returns the next frame that the participant has not received, or nil if the participant has
// caught up with the last Refresh.
func (p *Participant) Next() []byte {
	// A student receives more of the lesson whenever the run continues past a question.
	if scenario := p.view.studentScenario; p.hidesAnswers && scenario.passed > p.passedQuestions {
		p.passedQuestions = scenario.passed
		return scenario.frame()
	}

	// A history ID precedes the frames that depend on it.
	if frame := p.nextHistoryFrame(); frame != nil {
		return frame
	}

	for ; p.branchIndex < len(p.view.branches); p.branchIndex++ {
		if frame := p.nextBranchFrame(&p.view.branches[p.branchIndex]); frame != nil {
			return frame
		}
	}
	p.caughtUpTo.Store(p.view.totalLength()) // This allows the session to release its history.

	if n := p.view.totalViewers(); p.viewers != n {
		p.viewers = n
		return api.Encode(api.ViewersFrame{Type: "viewers", Count: p.viewers})
	}
	return nil
}

// nextBranchFrame returns the next frame about b and records it as sent, or returns nil if the participant is up to
// date. A new branch is announced before its events, whereas changed metadata follows the events that it describes.
func (p *Participant) nextBranchFrame(b *branchView) (frame []byte) {
	pos, known := p.positions[b.id]
	switch {
	case !known:
		pos = branchPosition{length: b.forkPoint, revision: b.revision}
		frame = p.infoFrame(b)
	case pos.length < b.length():
		frame, pos.length = b.nextFrame(pos.length)
	case pos.revision < b.revision:
		pos.revision = b.revision
		frame = p.infoFrame(b)
	default:
		return nil
	}
	p.positions[b.id] = pos
	return frame
}

// infoFrame returns the frame with the metadata of b that the participant may see.
func (p *Participant) infoFrame(b *branchView) []byte {
	if p.hidesAnswers {
		return b.studentInfoFrame
	}
	return b.infoFrame
}

// CloseReason returns why the session ended, or nil if it was still running at the last Refresh.
func (p *Participant) CloseReason() *api.CloseReason { return p.view.closeReason }

// Published returns the time at which the snapshot from the last Refresh was published.
func (p *Participant) Published() time.Time { return p.view.published }

// Leave removes the participant from the session and releases its connection slot.
func (p *Participant) Leave() {
	// If the session has already ended, there is nothing to release.
	_ = p.session.runInEventLoop(func() { p.session.removeParticipant(p) })
}

// Notify makes the channel from [Participant.Wake] ready. It does not block.
func (p *Participant) Notify() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}
