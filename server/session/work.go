package session

import (
	"context"
	"math"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// What an event costs in memory, in bytes: the journal has it, and pages get it as JSON.
const (
	eventBytes     = 400 // on average, with its JSON: what is charged while a run is played
	eventOwnBytes  = 200 // without
	chargedAtATime = 64 * eventBytes
)

// askedAtOnce is how many things may be asked for and not done, by all visitors together.
const askedAtOnce = 4096

// Work is something that takes time and memory, while it is done for a visitor. It belongs to
// one goroutine. A nil Work costs nobody anything.
type Work struct {
	hub   *Hub
	who   string
	class string // for which it is done: its code
	turn  *fairshare.Turn
	held  int64 // bytes
	spent int64 // of them
	short error // there was no more memory
}

// Work waits for a visitor's turn and has something done. The error is that of do, or
// tells that the visitor asks for too much at once, or that ctx ended first.
func (h *Hub) Work(ctx context.Context, who string, do func(*Work) error) error {
	if h.asked.Take(who, 1) != nil {
		return api.Errorf(api.Rate, "too much is asked for at once from your address: wait a moment")
	}
	defer h.asked.Add(who, -1)
	turn, err := h.line.Begin(ctx, who)
	if err != nil {
		return api.Errorf(api.Limit, "the server is busy with what was asked for before: try again in a moment")
	}
	w := &Work{hub: h, who: who, turn: turn}
	defer func() { // do may panic
		h.memory.Add(w.who, -w.held)
		turn.End()
	}()
	err = do(w)
	if err == nil || w.short != nil {
		return w.short
	}
	return err
}

// ForClass says that the work is done for a member of a class: what begins with it belongs there.
func (w *Work) ForClass(code string) { w.class = code }

func (w *Work) classOf() string {
	if w == nil {
		return ""
	}
	return w.class
}

// forMany has the work count for those with whom its visitor takes part in something, not for them alone.
func (w *Work) forMany() {
	w.hub.memory.Add(w.who, -w.held)
	w.who = ManyOf(w.who)
	w.hub.memory.Add(w.who, w.held)
}

// visitor returns whose work it is.
func (w *Work) visitor() string {
	if w == nil {
		return ""
	}
	return w.who
}

// Limits returns the server's limits, by which what is played is charged to this work.
func (w *Work) Limits() api.Limits {
	limits := w.hub.Limits
	limits.Spend, limits.Long = w.Spend, w.Long
	if w.who == "" { // it is the visitor's own machine
		limits.Written = math.MaxInt
	}
	return limits
}

// Pause is called often by what takes long: others may go first.
func (w *Work) Pause() {
	if w != nil {
		w.turn.Pause()
	}
}

// manyEvents take longer to go through than is quick.
const manyEvents = 2000

// bytesPerEvent: to read so many bytes of a scenario takes as long as to go through an event.
const bytesPerEvent = 16

// Long is called before something that cannot pause, about so many events.
func (w *Work) Long(events int) {
	if w != nil && events > manyEvents {
		w.turn.Long()
	}
}

// aside waits for something that may itself need a turn.
func (w *Work) aside(wait func()) {
	if w == nil {
		wait()
		return
	}
	w.turn.Aside(wait)
}

// Reads is called before a scenario's text is read, which cannot pause.
func (w *Work) Reads(text string) { w.Long(len(text) / bytesPerEvent) }

// Spend takes memory for events that have come, in advance for some more, and reports whether
// there is any: if not, the work ends with an error.
func (w *Work) Spend(events int) bool {
	if w == nil {
		return true
	}
	w.turn.Pause()
	for w.spent += int64(events) * eventBytes; w.spent > w.held-chargedAtATime/2 && w.short == nil; {
		more := w.spent - w.held + chargedAtATime
		if w.short = w.takeMemory(more); w.short == nil {
			w.held += more
		}
	}
	return w.short == nil
}

// reserve takes memory until the work has so many bytes.
func (w *Work) reserve(bytes int64) error {
	if w == nil || bytes <= w.held {
		return nil
	}
	more := bytes - w.held
	err := w.takeMemory(more)
	if err == nil {
		w.held += more
	}
	return err
}

// Settle says how much memory everything takes that was made until now. What was charged is more, and is given back: who
// makes again what was made in many pieces needs no more than all of it took.
func (w *Work) Settle(bytes int64) {
	if w == nil {
		return
	}
	w.hub.memory.Add(w.who, bytes+chargedAtATime-w.held)
	w.spent, w.held = bytes, bytes+chargedAtATime
}

// Short returns an error if there was not enough memory.
func (w *Work) Short() error {
	if w == nil {
		return nil
	}
	return w.short
}

// Cut says that the work has ended well where there was no more memory.
func (w *Work) Cut() {
	if w != nil {
		w.short = nil
	}
}
