package session

import (
	"fmt"
	"hash/crc64"
	"strconv"
	"strings"

	"raftplay/server/api"
)

// A database can go back in time, as after a failover to a lagging standby. A replica may then hold
// changes in memory that the database has lost, which the store detects. A client may also have
// seen such changes, even if it was disconnected during the failover, so it presents a history ID
// when it reconnects.

// history holds the running checksum of a session's stored changes. Element i covers the first i+1
// changes. It is append-only, so views can share it. It is unrelated to the past events that
// [Session.releaseHistory] frees.
type history []uint64

var crcTable = crc64.MakeTable(crc64.ECMA)

// checksum returns the checksum of the first n changes.
func (h history) checksum(n int) uint64 {
	if n == 0 {
		return 0
	}
	return h[n-1]
}

// add appends the checksum of a stored change.
func (h *history) add(entry []byte) {
	*h = append(*h, crc64.Update(h.checksum(len(*h)), crcTable, entry))
}

// id returns the history ID of the first n changes.
func (h history) id(n int) string { return fmt.Sprintf("%d-%x", n, h.checksum(n)) }

// contains reports whether id is the history ID of a prefix of h.
func (h history) contains(id string) bool {
	count, _, _ := strings.Cut(id, "-") // An ID has the form COUNT-CHECKSUM.
	n, err := strconv.Atoi(count)
	if err != nil || n < 0 || n > len(h) {
		return false
	}
	return h.id(n) == id
}

// CheckHistory returns [api.ErrRolledBack] unless id is empty or identifies the session's current
// history or a prefix of it.
func (s *Session) CheckHistory(id string) error {
	if id != "" && !s.view.Load().history.contains(id) {
		return api.ErrRolledBack
	}
	return nil
}

// EnableHistoryFrames makes [Participant.Next] announce each new history ID before the frames that
// depend on it. Call it before the first call of Next.
func (p *Participant) EnableHistoryFrames() { p.wantsHistory = true }

// nextHistoryFrame returns a history frame if the participant needs one, and otherwise nil.
func (p *Participant) nextHistoryFrame() []byte {
	h := p.view.history
	if !p.wantsHistory || p.sentHistory == len(h) {
		return nil
	}
	p.sentHistory = len(h)
	return api.Encode(api.HistoryFrame{Type: "history", History: h.id(len(h))})
}

// unloadAfterRollback unloads a session that has changes that the store has lost. Its participants
// reconnect, which reloads the session from the store.
func (s *Session) unloadAfterRollback() {
	s.hub.Log.Error("the database lost acknowledged changes; reloading the session",
		"session", abbreviateID(s.ID), "changes_in_memory", s.position.Index)
	s.closeReason = &api.CloseReason{Code: api.CloseRolledBack, Message: api.ErrRolledBack.Error()}
}
