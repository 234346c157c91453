package session

import (
	"strconv"
	"time"

	"raftplay/server/api"
)

// chunkBytes bounds a frame of events, except that one event always fits.
const chunkBytes = 48 << 10

// view is what the participants of a session see at one moment. It never changes; the
// slices in it are prefixes of lists that only grow.
type view struct {
	branches  []branchView
	viewers   int // here
	elsewhere int // and at other servers
	published time.Time
	ending    *api.Ending // the session is over
}

// everywhere returns how many watch.
func (v *view) everywhere() int { return v.viewers + v.elsewhere }

// branchView is a branch in a view.
type branchView struct {
	id     int
	from   int       // events shared with the parent
	info   []byte    // the branch frame
	rev    int       // grows whenever info changes
	events api.Texts // the branch's own events, as JSON
	latest []byte    // the frame of the last events, shared by all who lack just these
	missed int       // the position that latest goes on from
}

func (b *branchView) length() int { return b.from + b.events.Len() }

// frame returns the next frame for a participant that has the first at events, and
// its position after it.
func (b *branchView) frame(at int) ([]byte, int) {
	if b.latest != nil && at == b.missed {
		return b.latest, b.length()
	}
	return eventsFrame(b.id, at, b.events, at-b.from)
}

// eventsFrame writes as many of the events from the given one as fit into one frame, at least one,
// and returns it with the position after it.
func eventsFrame(branch, at int, events api.Texts, from int) ([]byte, int) {
	size, to := 64, from
	for to < events.Len() && (to == from || size+len(events.At(to)) < chunkBytes) {
		size += len(events.At(to)) + 1
		to++
	}
	f := make([]byte, 0, size)
	f = append(f, `{"is":"events","branch":`...)
	f = strconv.AppendInt(f, int64(branch), 10)
	f = append(f, `,"from":`...)
	f = strconv.AppendInt(f, int64(at), 10)
	f = append(f, `,"events":[`...)
	for i := from; i < to; i++ {
		if i > from {
			f = append(f, ',')
		}
		f = append(f, events.At(i)...)
	}
	return append(f, ']', '}'), at + to - from
}
