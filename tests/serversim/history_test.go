package serversim

import (
	"math"
	"slices"
	"sync"

	"github.com/anishathalye/porcupine"
)

// history is what several people asked one session for, and what they were told. It must be
// what one order of their requests explains, each between its being sent and its answer.
type history struct {
	mu    sync.Mutex
	clock int64 // counts what happens: several things can happen in one moment
	ops   []porcupine.Operation
}

// request is what somebody asks a session for.
type request struct {
	Do     string `json:"do"` // act, name, look or delete
	Branch int    `json:"branch"`
	At     int    `json:"at"`
	Fork   bool   `json:"fork"`
	Name   string `json:"name"`
}

// told is the answer.
type told struct {
	lost     bool // no answer came: it was done, or will be, or not
	refused  bool // it was not done, for a reason beside the session
	stale    bool // it was not done: the session is not as its sender thinks
	gone     bool // there is no such session
	branch   int
	length   int
	branches []branch // that one who looks is shown
}

// branch is a branch as everyone must see it.
type branch struct {
	length int
	name   string
}

// session is what a session is to those who ask.
type sessionRecord struct {
	gone     bool
	branches []branch
}

func (h *history) now() int64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.clock++
	return h.clock
}

func (h *history) note(who int, asked request, began int64, answer told) {
	ended := h.now()
	if answer.lost {
		ended = math.MaxInt64
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ops = append(h.ops, porcupine.Operation{ClientId: who, Input: asked, Call: began, Output: answer, Return: ended})
}

// eventsOfAct is how many events the one action brings that people do here.
const eventsOfAct = 3

// after returns the session after a request, and what its sender is told, if it is done.
func (s sessionRecord) after(r request) (sessionRecord, told, bool) {
	if s.gone {
		return s, told{gone: true}, r.Do == "look" || r.Do == "delete"
	}
	if r.Branch > len(s.branches) {
		return s, told{}, false
	}
	next := sessionRecord{branches: slices.Clone(s.branches)}
	switch r.Do {
	case "look":
		return s, told{branches: s.branches}, true
	case "delete":
		return sessionRecord{gone: true}, told{}, true
	case "name":
		next.branches[r.Branch-1].name = r.Name
		return next, told{branch: r.Branch, length: next.branches[r.Branch-1].length}, true
	}
	b := &next.branches[r.Branch-1]
	switch {
	case r.At > b.length || r.At < b.length && !r.Fork:
		return s, told{}, false
	case r.At < b.length:
		next.branches = append(next.branches, branch{length: r.At})
		r.Branch = len(next.branches)
		b = &next.branches[r.Branch-1]
	}
	b.length += eventsOfAct
	return next, told{branch: r.Branch, length: b.length}, true
}

// model says which histories one order explains.
var model = (&porcupine.NondeterministicModel{
	Init: func() []any { return []any{sessionRecord{branches: []branch{{length: 3, name: "main"}}}} },
	Step: func(state, input, output any) []any {
		s, answer := state.(sessionRecord), output.(told)
		next, want, possible := s.after(input.(request))
		switch {
		case answer.refused:
			return []any{s}
		case answer.stale && !possible:
			return []any{s}
		case answer.stale:
			return nil
		case answer.lost && possible:
			return []any{s, next}
		case answer.lost:
			return []any{s}
		case possible && answer.gone == want.gone && answer.branch == want.branch && answer.length == want.length && sameBranches(answer.branches, want.branches):
			return []any{next}
		}
		return nil
	},
	Equal: func(a, b any) bool {
		return a.(sessionRecord).gone == b.(sessionRecord).gone && slices.Equal(a.(sessionRecord).branches, b.(sessionRecord).branches)
	},
}).ToModel()

// sameBranches compares branches. Names that the server gives are not known here.
func sameBranches(a, b []branch) bool {
	return slices.EqualFunc(a, b, func(a, b branch) bool { return a.length == b.length && (a.name == b.name || b.name == "") })
}
