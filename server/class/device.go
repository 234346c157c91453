package class

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"raftplay/server/api"
)

// A client that asks for a row and cannot have it at once becomes a pending device. Its request is
// a small record and not a member, so it can see nothing of the row. An approval gives the row
// another key. A request that has ended is erased from the store.
//
// No request displaces another, and a device that withdraws keeps its place until the request expires.
// Strangers can therefore neither evict the owner's request nor make the class store more than
// maxPendingDevices requests of each kind for a row in each requestLifetime.

const (
	requestLifetime = 24 * time.Hour
	// maxPendingDevices is the number of requests that one row can have with its name, and again with other names.
	// The two are counted apart, so that a stranger who knows only the ID cannot use up the owner's places.
	maxPendingDevices = 5
	// maxDeviceKeys is the number of approved devices beyond which only the teacher can approve another.
	maxDeviceKeys = 20
)

// deviceRequest is a pending device's request to use a row.
type deviceRequest struct {
	id      int // identifies the device in place of a member ID; see [State.nextDeviceID]
	key     string
	row     int    // student ID of the row
	name    string // name that the applicant entered
	expires time.Time
	bytes   int64 // stored size

	isMismatch  bool // whether name differs from the name on the roster
	isWithdrawn bool
	// isRejected is true if one of the row's devices has rejected the request. The request remains,
	// because that device may be an impostor's, and the teacher must be able to overrule it.
	isRejected bool
}

// nextDeviceID returns the ID for a request that is made at the given time. It is at least the Unix
// time, so that it differs from all student IDs and from the IDs of requests that have been erased.
func (s *State) nextDeviceID(now time.Time) int { return max(s.lastDeviceID+1, int(now.Unix())) }

// findRequest returns the request of the pending device with the given ID, or nil. The caller must not modify it.
func (s *State) findRequest(id int) *deviceRequest {
	for i := range s.requests {
		if r := &s.requests[i]; r.id == id && !r.isWithdrawn {
			return r
		}
	}
	return nil
}

// findPendingDevice returns the ID of the pending device that has key, or 0.
func (s *State) findPendingDevice(key string) int {
	for _, r := range s.requests {
		if !r.isWithdrawn && isSameKey(key, r.key) {
			return r.id
		}
	}
	return 0
}

// isSameKey compares a client's key with a stored one in constant time. An empty key matches nothing.
func isSameKey(key, stored string) bool {
	return stored != "" && subtle.ConstantTimeCompare([]byte(key), []byte(stored)) == 1
}

// requestsFor returns the requests for a row, oldest first, including the withdrawn ones.
func (s *State) requestsFor(row int) (requests []deviceRequest) {
	for i := range s.requests {
		if s.requests[i].row == row {
			requests = append(requests, s.requests[i])
		}
	}
	return requests
}

// These are the values of the parameter isMismatch.
const (
	matchingName   = false
	mismatchedName = true
)

// countRequests returns the number of a row's requests with a matching name, or with one that does not match.
// It includes the withdrawn ones.
func (s *State) countRequests(row int, isMismatch bool) int {
	return len(slices.DeleteFunc(s.requestsFor(row), func(r deviceRequest) bool { return r.isMismatch != isMismatch }))
}

// hasMismatch reports whether a row has a request whose name does not match. A request with the matching
// name may then be a guess, or an impostor's while the owner waits under a nickname.
func (s *State) hasMismatch(row int) bool { return s.countRequests(row, mismatchedName) > 0 }

// isRowFull reports whether a row has no place for another request with a matching name, or with
// one that does not match.
func (s *State) isRowFull(row int, isMismatch bool) bool {
	return s.countRequests(row, isMismatch) >= maxPendingDevices
}

// deviceView is the wire format of a pending device.
type deviceView struct {
	Device int    `json:"device"`
	Code   string `json:"code"`
	// Name is sent only to the teacher, so that a stranger cannot send text to a student.
	Name      string `json:"name,omitempty"`
	Rejected  bool   `json:"rejected,omitempty"`
	Mismatch  bool   `json:"mismatch,omitempty"`
	Contested bool   `json:"contested,omitempty"` // sent only to the teacher
	// Unclaimed is sent only to the device; true if the row has no device that could approve it.
	Unclaimed bool `json:"unclaimed,omitempty"`

	RowHasMismatch bool `json:"rowHasMismatch,omitempty"` // sent only to the teacher; see [State.hasMismatch]
}

// describe returns the part of the request that all parties may see.
func (r *deviceRequest) describe() deviceView {
	hash := sha256.Sum256([]byte(r.key))
	code := binary.BigEndian.Uint64(hash[:]) % 1_000_000
	return deviceView{
		Device:   r.id,
		Code:     fmt.Sprintf("%03d %03d", code/1000, code%1000),
		Rejected: r.isRejected,
		Mismatch: r.isMismatch,
	}
}

// listDevicesForTeacher returns all devices that wait for a row.
func (s *State) listDevicesForTeacher(row int) (views []deviceView) {
	hasMismatch := s.hasMismatch(row)
	for _, r := range s.requestsFor(row) {
		if !r.isWithdrawn {
			view := r.describe()
			view.Name = r.name
			view.Contested = s.Student(row).isContested
			view.RowHasMismatch = hasMismatch
			views = append(views, view)
		}
	}
	return views
}

// deviceStatus is the part of a student's own status that concerns pending devices.
type deviceStatus struct {
	OwnRequest     *deviceView  `json:"ownRequest,omitempty"`     // set if the recipient is a pending device
	PendingDevices []deviceView `json:"pendingDevices,omitempty"` // the requests that the recipient is asked to decide
}

// deviceStatusFor returns the requests that the student or pending device with the given ID may see.
func (s *State) deviceStatusFor(id int) (status deviceStatus) {
	if r := s.findRequest(id); r != nil {
		view := r.describe()
		view.Unclaimed = s.Student(r.row).Unclaimed
		return deviceStatus{OwnRequest: &view}
	}
	for _, r := range s.requestsFor(id) {
		if r.isOpenToStudent() && !s.Student(id).Waiting {
			status.PendingDevices = append(status.PendingDevices, r.describe())
		}
	}
	return status
}

// isOpenToStudent reports whether the row's student may decide the request.
func (r *deviceRequest) isOpenToStudent() bool {
	return !r.isWithdrawn && !r.isRejected && !r.isMismatch
}

// buildDeviceEntry returns the entry that makes the applicant a pending device of a row. isMismatch is true if name
// does not match the row's name on the roster.
func (r joinRequest) buildDeviceEntry(s *State, row int, name string, isMismatch bool) (Entry, error) {
	if s.isRowFull(row, isMismatch) {
		return Entry{}, api.Errorf(api.LimitReached,
			"too many devices have asked for this ID in the last 24 hours; check your ID and name, or ask the teacher for your personal link")
	}
	now := currentTime()
	e := Entry{
		Do:     entryRequestDevice,
		Device: s.nextDeviceID(now),
		Key:    r.key,
		Name:   name,
		On:     isMismatch,
		Into:   row,
		Time:   now,
	}

	// A second request with a matching name makes the row contested.
	hasRival := !isMismatch && s.countRequests(row, matchingName) > 0
	if hasRival && !s.Student(row).isContested {
		e.prelude = []Entry{{Do: entryContest, StudentID: row, On: true}}
	}
	return e, nil
}

// addRequest applies an entry that makes a request, unless its row no longer exists.
func (s *State) addRequest(e *Entry) {
	if s.Student(e.Into) == nil {
		return
	}

	s.requests = append(s.requests, deviceRequest{
		id:         e.Device,
		key:        e.Key,
		row:        e.Into,
		name:       e.Name,
		expires:    e.Time.Add(requestLifetime),
		bytes:      int64(len(api.Encode(e))),
		isMismatch: e.On,
	})
	s.lastDeviceID = e.Device
	s.markStudentChanged(e.Into)
}

// applyRequestEntry applies an entry that changes or ends a request.
func (s *State) applyRequestEntry(e *Entry) {
	i := slices.IndexFunc(s.requests, func(r deviceRequest) bool { return r.id == e.Device })
	if i < 0 {
		return
	}
	r := &s.requests[i]
	s.markStudentChanged(r.row)
	r.bytes += int64(len(api.Encode(e))) // All entries of a request are erased after it ends.

	switch e.Do {
	case entryRejectDevice:
		r.isRejected = true
	case entryWithdrawRequest:
		r.isWithdrawn = true
	case entryEndRequest:
		s.unerasedBytes += r.bytes
		s.requests = slices.Delete(s.requests, i, i+1)
	}
}

// eraseEndedRequests removes the requests that have ended from journal, and reports whether it found any.
func eraseEndedRequests(journal [][]Entry) bool {
	ended := map[int]bool{}
	for _, entries := range journal {
		for i := range entries {
			if entries[i].Do == entryEndRequest {
				ended[entries[i].Device] = true
			}
		}
	}
	for n, entries := range journal {
		journal[n] = slices.DeleteFunc(entries, func(e Entry) bool { return ended[e.Device] })
	}
	return len(ended) > 0
}

// chainEntries returns an entry that stores all of entries in order. It is empty if there are none.
func chainEntries(entries []Entry) Entry {
	if len(entries) == 0 {
		return Entry{}
	}
	last := entries[len(entries)-1]
	last.prelude = entries[:len(entries)-1]
	return last
}

// expireRequests is the class's own request to end the device requests that have expired at the time now.
type expireRequests struct {
	teacherOnly
	now time.Time
}

func (r expireRequests) buildEntry(s *State, _ int) (Entry, error) {
	return s.buildEndEntry(func(request deviceRequest) bool { return !r.now.Before(request.expires) }), nil
}

// buildEndEntry returns the entry that ends every request for which shouldEnd returns true.
func (s *State) buildEndEntry(shouldEnd func(deviceRequest) bool) Entry {
	var ends []Entry
	for _, request := range s.requests {
		if shouldEnd(request) {
			ends = append(ends, Entry{Do: entryEndRequest, Device: request.id})
		}
	}
	return chainEntries(ends)
}

// endExpiredRequests must be called from the class's goroutine.
func (c *Class) endExpiredRequests() {
	r := expireRequests{now: time.Now()}
	if e, _ := r.buildEntry(c.state.Load(), teacherID); e.Do != entryNone && c.corruption == "" {
		c.handleBatch([]*pendingRequest{{Request: r, senderID: teacherID, done: make(chan struct{})}})
	}
}

// findRequestToDecide returns the request of a pending device, provided that the member senderID may decide it.
func (s *State) findRequestToDecide(device, senderID int) (*deviceRequest, error) {
	errGone := api.Errorf(api.NotFound, "that device is no longer waiting for approval")
	r := s.findRequest(device)
	if r == nil {
		return nil, errGone
	}
	isOwnRequest := r.row == senderID && r.isOpenToStudent()
	if senderID != teacherID && !isOwnRequest {
		return nil, errGone
	}
	return r, nil
}

// buildDecisionEntries returns the entries that end the request r, which the member senderID has decided.
func (s *State) buildDecisionEntries(r *deviceRequest, senderID int) []Entry {
	entries := []Entry{{Do: entryEndRequest, Device: r.id}}
	if senderID != teacherID || len(s.listDevicesForTeacher(r.row)) > 1 {
		return entries
	}

	// The teacher has decided on the last device that was waiting for the row. This also ends the row's withdrawn
	// requests, and the row is no longer contested.
	for _, other := range s.requestsFor(r.row) {
		if other.isWithdrawn {
			entries = append(entries, Entry{Do: entryEndRequest, Device: other.id})
		}
	}
	if s.Student(r.row).isContested {
		entries = append(entries, Entry{Do: entryContest, StudentID: r.row, On: false})
	}
	return entries
}

// buildApprovalEntries returns the entries that give a pending device's key to its row.
func (s *State) buildApprovalEntries(r *deviceRequest, senderID int) []Entry {
	entries := s.buildDecisionEntries(r, senderID)
	p := s.Student(r.row)
	if !p.Unclaimed {
		return append(entries, Entry{Do: entryAddDevice, StudentID: r.row, Key: r.key})
	}
	if !p.NamedByTeacher { // The roster has no name for this student.
		entries = append(entries, Entry{Do: entryRename, StudentID: r.row, Name: s.uniqueName(r.name, r.row)})
	}
	return append(entries, Entry{Do: entryClaim, StudentID: r.row, Key: r.key})
}

// ApproveDevice is the request of the teacher or of a row's student to let a pending device use the row.
type ApproveDevice struct {
	api.FrameHead
	Device int `json:"device"`
}

func (r ApproveDevice) buildEntry(s *State, senderID int) (Entry, error) {
	request, err := s.findRequestToDecide(r.Device, senderID)
	if err != nil {
		return Entry{}, err
	}
	if senderID != teacherID && len(s.Student(senderID).deviceKeys) >= maxDeviceKeys {
		return Entry{}, api.Errorf(api.LimitReached,
			"you have approved %d devices; open your personal link on the new one, or ask the teacher", maxDeviceKeys)
	}
	return chainEntries(s.buildApprovalEntries(request, senderID)), nil
}

// RejectDevice is the request of the teacher or of a row's student to reject a pending device. Only
// the teacher's rejection is final.
type RejectDevice struct {
	api.FrameHead
	Device int `json:"device"`
}

func (r RejectDevice) buildEntry(s *State, senderID int) (Entry, error) {
	request, err := s.findRequestToDecide(r.Device, senderID)
	if err != nil {
		return Entry{}, err
	}
	if senderID == teacherID {
		return chainEntries(s.buildDecisionEntries(request, senderID)), nil
	}
	return Entry{Do: entryRejectDevice, StudentID: senderID, Device: r.Device}, nil
}

// RejectMismatches is the teacher's request to end all requests whose names do not match the roster, including
// the withdrawn ones. A contested row stays contested, or else an impostor could clear the mark with a wrong name.
type RejectMismatches struct{ teacherOnly }

var _ Request = RejectMismatches{} // The interface is why buildEntry returns an error that is always nil.

func (RejectMismatches) buildEntry(s *State, _ int) (Entry, error) {
	return s.buildEndEntry(func(request deviceRequest) bool { return request.isMismatch }), nil
}

// ApproveUncontested is the teacher's request to approve several pending devices. It skips a device if its
// name does not match the roster, or if its row is online, has rejected it or has been asked for by another device.
type ApproveUncontested struct {
	teacherOnly
	Devices []int `json:"devices"`

	online map[int]bool // IDs of the connected members
}

// buildEntry returns the entry that approves the listed devices. It skips each device that might be an impostor's.
func (r ApproveUncontested) buildEntry(s *State, _ int) (Entry, error) {
	devices := slices.Sorted(slices.Values(r.Devices))
	devices = slices.Compact(devices)

	var approvals []Entry
	for _, id := range devices {
		request := s.findRequest(id)
		if request == nil || request.isRejected {
			continue
		}

		row := request.row
		isDoubtful := s.hasMismatch(row) || r.online[row] || s.Student(row).isContested
		if !isDoubtful {
			approvals = append(approvals, s.buildApprovalEntries(request, teacherID)...)
		}
	}
	return chainEntries(approvals), nil
}
