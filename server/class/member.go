package class

import (
	"context"
	"errors"
	"strconv"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// Member is one connection to a class, from a student or a teacher. Instead of queuing frames, it
// remembers which version of the class it last sent and builds frames on demand.
//
// Refresh, Next, CloseReason and Published must be called only from the goroutine that writes to
// the connection.
type Member struct {
	class        *Class
	ref          *classRef
	id           int // ID of the member or the pending device
	key          string
	pendingOwner *fairshare.Owner // the client that is charged if this is a pending device; otherwise nil
	wake         chan struct{}

	state       *State
	idInState   int // differs from id only for the preview
	teacherView *teacherView
	counts      *attendanceCounts
	dashboard   *dashboard
	accessErr   error // result of checkKey for the snapshot

	sentClassFrame      bool // whether the first class frame has been sent
	sentRevision        int  // State.revision at the time of the last class frame
	sentStudentRevision int
	sentCounts          *attendanceCounts
	sentTeacherView     *teacherView
	published           time.Time // published is the time at which the most recently sent teacher's view was set.
	sentDashboard       int       // dashboard version that has been sent completely
	nextRow             int       // index of the next dashboard row to send
}

// welcomeFrame is the first frame of a connection.
type welcomeFrame struct {
	Type    string `json:"type"`
	Version int    `json:"version"`
	Role    string `json:"role"`
}

// Connect adds a connection to the class with the given code and returns it with its encoded welcome frame. key must be
// the teacher's key, or that of a student, a pending device or the preview. The class stays in memory until
// [Member.Leave] is called.
func (reg *Registry) Connect(owner fairshare.Owner, code, key string) (*Member, []byte, error) {
	ref, err := reg.acquireClass(owner, code)
	if err != nil {
		return nil, nil, err
	}
	c := ref.Class

	memberID, known := c.state.Load().authenticate(key)
	var pendingOwner *fairshare.Owner // A pending device is charged to its own client instead of to the class.
	if device := c.state.Load().findPendingDevice(key); device != 0 {
		memberID = device
		known = true
		pendingOwner = &owner
	}
	if !known {
		reg.releaseClass(ref)
		return nil, nil, c.unknownKeyError(key)
	}

	if memberID == teacherID { // From now on, the teacher's location decides whether the class is the local user's.
		c.setQuotaOwner(owner)
		c.refreshAssignments(c.state.Load().Assignments...)
	}

	m := &Member{class: c, ref: ref, id: memberID, key: key, pendingOwner: pendingOwner, wake: make(chan struct{}, 1)}
	c.mu.Lock()
	c.members[m] = struct{}{}
	c.mu.Unlock()
	m.Notify()

	welcome := welcomeFrame{Type: "welcome", Version: api.Version, Role: roleName(memberID)}
	return m, api.Encode(welcome), nil
}

// unknownKeyError explains why key does not belong to any member or pending device.
func (c *Class) unknownKeyError(key string) error {
	if c.state.Load().isFormerTeacherKey(key) {
		return errTeacherKeyReplaced
	}
	if s := c.state.Load(); s.wasMoved(s.findKeyHolder(key)) {
		return errMoved
	}
	return api.Errorf(api.Forbidden,
		"this key is not valid for the class; you may have been removed, or your request may have expired, so join again with the class code")
}

// roleName returns the wire name of a member's role.
func roleName(memberID int) string {
	if memberID == teacherID {
		return "teacher"
	}
	return "student"
}

// Leave closes the connection. A student remains enrolled in the class.
func (m *Member) Leave() {
	m.class.mu.Lock()
	delete(m.class.members, m)
	m.class.mu.Unlock()
	m.class.registry.releaseClass(m.ref)
}

// Owner returns the owner that is charged for the member.
func (m *Member) Owner() fairshare.Owner {
	if m.pendingOwner != nil { // A stranger gets no part of the class's share.
		return *m.pendingOwner
	}
	return m.class.Owner().Member(m.id)
}

// MayAct always returns true, because every member can send requests.
func (m *Member) MayAct() bool { return true }

// Wake returns a channel that receives a value when new frames may be available.
func (m *Member) Wake() <-chan struct{} { return m.wake }

// Notify makes the channel from [Member.Wake] ready. It does not block.
func (m *Member) Notify() {
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

// Refresh takes a snapshot of the class. Subsequent calls of [Member.Next] return frames up to that
// snapshot.
func (m *Member) Refresh() {
	c := m.class
	m.published = time.Time{}
	m.state = c.state.Load()
	m.teacherView = c.teacherView.Load()
	m.counts = c.counts.Load()
	m.dashboard = c.dashboard.Load()
	m.accessErr = m.checkKey(m.state)
	m.state, m.idInState = c.stateFor(m.state, m.id)
}

// checkKey returns an error if the key with which the member connected is no longer valid in s.
func (m *Member) checkKey(s *State) error {
	if m.pendingOwner != nil {
		return m.checkRequest(s)
	}
	if s.followMerges(m.id) != m.id {
		return errMerged
	}
	if s.countKeyChanges(m.id) > 0 {
		if _, known := s.authenticate(m.key); !known {
			return keyChangeError(m.id)
		}
	}
	return s.checkAccess(m.id)
}

// checkRequest returns an error if the pending device is no longer waiting in s.
func (m *Member) checkRequest(s *State) error {
	if s.findRequest(m.id) != nil {
		return nil
	}
	if _, isApproved := s.authenticate(m.key); isApproved {
		return errMerged
	}
	return api.Errorf(api.Forbidden, "this device's request was rejected or withdrawn, or it has expired")
}

// Next returns the next frame that the member has not received, or nil if the member has caught up
// with the last Refresh.
func (m *Member) Next() []byte {
	if m.state == nil {
		return nil
	}
	frame := m.buildNextFrame()
	if frame == nil { // Release the snapshot, or else each idle member could keep a different copy of the state.
		m.state, m.dashboard = nil, nil
	}
	return frame
}

// findOwnRevision returns the revision of the member's row in the snapshot, or 0 if the member has no row. It also
// reports whether the member is waiting for approval.
func (m *Member) findOwnRevision() (revision int, waiting bool) {
	p := m.state.Student(m.idInState)
	if request := m.state.findRequest(m.id); request != nil {
		p = m.state.Student(request.row) // The row's revision covers its requests.
		waiting = true
	}
	if p == nil {
		return 0, waiting
	}
	return p.revision, waiting || p.Waiting
}

// buildNextFrame returns the first frame that is out of date, or nil, and records it as sent. The class frame comes
// first, then the teacher's view, and then the dashboard. A member who waits for approval gets only the class frame.
func (m *Member) buildNextFrame() []byte {
	if m.accessErr != nil {
		return nil // CloseReason reports the error.
	}

	studentRevision, waiting := m.findOwnRevision()
	hasNewState := m.sentRevision != m.state.revision || m.sentStudentRevision != studentRevision
	hasNewCounts := m.sentCounts != m.counts && !waiting
	if !m.sentClassFrame || hasNewState || hasNewCounts {
		m.sentClassFrame = true
		m.sentRevision = m.state.revision
		m.sentStudentRevision = studentRevision
		m.sentCounts = m.counts
		return m.class.encodeClassFrame(m.state, m.idInState, m.counts)
	}
	if waiting {
		return nil
	}

	if m.sentTeacherView != m.teacherView {
		m.sentTeacherView = m.teacherView
		m.published = m.teacherView.published
		return m.teacherView.frameFor(m.id)
	}
	if m.id == teacherID && m.sentDashboard < m.dashboard.version {
		return m.nextDashboardFrame()
	}
	return nil
}

// CloseReason returns why the connection must be closed, or nil if it can stay open.
func (m *Member) CloseReason() *api.CloseReason {
	if errors.Is(m.accessErr, errMerged) { // The client reconnects, and its key then stands for the merged row.
		return &api.CloseReason{Code: api.CloseRestart, Message: m.accessErr.Error()}
	}
	if m.accessErr != nil {
		return &api.CloseReason{Code: api.CloseNotAllowed, Message: m.accessErr.Error()}
	}
	return m.class.closeReason.Load()
}

// Published returns the time at which the teacher's view changed, if Next has returned that view
// since the last Refresh. Otherwise it returns the zero time.
func (m *Member) Published() time.Time { return m.published }

// ValidateRequest returns the error that r would cause in the current state, without executing r.
func (m *Member) ValidateRequest(r Request) error {
	s, id := m.class.stateFor(m.class.state.Load(), m.id)
	_, err := buildAuthorizedEntry(s, id, r)
	return err
}

// ExecuteRequest executes r for the member, waiting for the rate limiter if necessary. If the error
// is nil, the change has been persisted. The exception is the teacher's cursor moves, which a
// server without replicas does not store.
func (m *Member) ExecuteRequest(ctx context.Context, r Request) (Done, error) {
	c := m.class
	if m.id != teacherID {
		student := fairshare.Owner(strconv.Itoa(m.id))
		if err := c.limiter.Wait(ctx, student, 1); err != nil {
			return Done{}, api.Errorf(api.RateLimited, "too many requests; wait a moment")
		}
	}
	if err := m.checkKey(c.state.Load()); err != nil {
		return Done{}, err
	}

	if _, setsView := r.(SetTeacherView); setsView && !c.registry.shared {
		moved := c.tryMoveCursor(m.id, r)
		if moved {
			c.wakeMembers(func(*Member) bool { return true })
			return Done{Type: "done"}, nil
		}
	}
	if m.id == previewID {
		return Done{Type: "done"}, c.executeInPreview(r)
	}

	r, err := m.prepareRequest(r)
	if err != nil {
		return Done{}, err
	}
	entry, err := c.executeRequest(m.id, r)
	return newDone(r, &entry), err
}

// prepareRequest does the part of r's work that needs more than the class's state, such as reading a scenario.
// It returns the request to execute.
func (m *Member) prepareRequest(r Request) (Request, error) {
	c := m.class
	switch req := r.(type) {
	case StartPreview:
		if m.id == teacherID {
			c.updatePreview(func([]Entry) []Entry { return nil }) // Discard the work of the previous preview.
		}
	case RecordExercises:
		c.refreshAssignments(c.state.Load().assignment(req.Name))
	case ApproveUncontested:
		const noSizeHint = 0
		local, _ := c.localMembers(noSizeHint)
		req.online = c.onlineMembers(local)
		return req, nil
	case Assign:
		if err := m.ValidateRequest(req); err != nil {
			return nil, err
		}
		// An existing assignment can get a new deadline even if its file is gone.
		content, err := c.readScenario(req.Name)
		if err != nil && c.state.Load().assignment(req.Name) == nil {
			return nil, err
		}
		req.content = content
		return req, nil
	}
	return r, nil
}

// newDone returns the response to the request r, which has produced entry.
func newDone(r Request, entry *Entry) Done {
	done := Done{Type: "done"}
	switch r.(type) {
	case GetStudentKey, MoveStudent, StartPreview: // Other entries hold keys that the sender must not learn.
		done.Key = entry.Key
	}
	if entry.Do == entryQuestion {
		done.Question = entry.Number
	}
	return done
}
