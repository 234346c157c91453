package fairshare

import (
	"context"
	"slices"
	"sync"
	"time"
)

// How long a turn lasts.
const (
	// Slice is how long work goes on while another visitor waits.
	Slice = 2 * time.Millisecond
	// breath is how long work goes on before it lets others have the processor who do not stand in line.
	breath = 300 * time.Microsecond
	// quickly is how much of its time work may take before it is called long.
	quickly = 5 * time.Millisecond
	// patience is how long work goes on while the same visitor's waits: one thing after
	// the other, except for what takes minutes.
	patience = time.Second
)

// Line shares the processors' time among visitors. Work waits in it for its turn. Next is who
// has had least time of those who wait, however much they ask for.
//
// Work that takes long has places of its own, one less than there are processors: it
// never holds up what is quick.
type Line struct {
	mu       sync.Mutex
	quick    lane
	long     lane
	visitors map[string]*visitor // who have work here
	floor    time.Duration       // what the one had had who was next last: who comes has had no less
}

// lane is a part of the line, with its places.
type lane struct {
	most    int           // turns of one visitor at once
	late    time.Duration // after which work that has not paused loses its place to the next
	free    int
	waiting []*visitor // with work that waits here
	running []*Turn
	watched bool // somebody looks soon whether one has run for too long
}

// visitor is somebody with work in the line.
type visitor struct {
	who     string
	had     time.Duration // of the processors' time, compared with others
	turns   int           // here
	waiting map[*lane][]*Turn
}

// Turn is some work's time at a processor. Its methods belong to one goroutine. A nil
// Turn is that of work which need not share.
type Turn struct {
	line    *Line
	lane    *lane
	visitor *visitor
	next    chan struct{} // receives when it may go on
	began   time.Time     // its slice
	overdue bool          // it has not paused in time: its place is another's
	breath  time.Duration // into the slice, when it last let others breathe
	had     time.Duration // before the slice
	stood   time.Duration // had, when it came to its lane, or last stood behind its visitor's other work
}

// NewLine returns a line for so many processors.
func NewLine(processors int) *Line {
	long := max(1, processors-1)
	return &Line{quick: lane{most: long, late: 2 * Slice, free: processors}, long: lane{most: long, late: 10 * Slice, free: long}, visitors: map[string]*visitor{}}
}

// Begin waits for a visitor's turn. The error is that of ctx, if it ends first.
func (l *Line) Begin(ctx context.Context, who string) (*Turn, error) {
	l.mu.Lock()
	v := l.visitors[who]
	if v == nil {
		v = &visitor{who: who, had: l.floor, waiting: map[*lane][]*Turn{}}
		l.visitors[who] = v
	}
	v.turns++
	t := &Turn{line: l, visitor: v, next: make(chan struct{}, 1)}
	l.wait(t, &l.quick, false)
	l.mu.Unlock()
	select {
	case <-t.next:
	case <-ctx.Done():
		l.mu.Lock()
		defer l.mu.Unlock()
		if i := slices.Index(v.waiting[t.lane], t); i >= 0 {
			v.remove(t.lane, i)
			l.forget(v)
			return nil, ctx.Err()
		}
		<-t.next // it has come in the same moment
	}
	return t, nil
}

// Pause is called often by work that takes long: others may go first here.
func (t *Turn) Pause() {
	if t == nil {
		return
	}
	slice := time.Since(t.began)
	if slice < Slice {
		if slice > t.breath+breath { // there is more to do than what stands in line
			t.breath = slice
			breathe()
		}
		return
	}
	l := t.line
	l.mu.Lock()
	t.charge(slice)
	to := t.lane
	if t.had > quickly {
		to = &l.long
	}
	last := t.had-t.stood >= patience
	if last || to != t.lane {
		t.stood = t.had
	}
	l.leave(t)
	l.wait(t, to, !last && to == t.lane)
	l.mu.Unlock()
	<-t.next
}

// Long is called by work that will take long without a pause.
func (t *Turn) Long() {
	if t == nil || t.lane == &t.line.long {
		return
	}
	l := t.line
	l.mu.Lock()
	t.charge(time.Since(t.began))
	l.leave(t)
	l.wait(t, &l.long, false)
	l.mu.Unlock()
	<-t.next
}

// Aside leaves the line while the work waits for something else, which may need a turn itself.
func (t *Turn) Aside(wait func()) {
	l := t.line
	l.mu.Lock()
	t.charge(time.Since(t.began))
	l.leave(t)
	l.mu.Unlock()
	wait()
	l.mu.Lock()
	l.wait(t, t.lane, true)
	l.mu.Unlock()
	<-t.next
}

// End ends the turn.
func (t *Turn) End() {
	l := t.line
	l.mu.Lock()
	defer l.mu.Unlock()
	t.charge(time.Since(t.began))
	l.leave(t)
	l.forget(t.visitor)
}

func (t *Turn) charge(slice time.Duration) {
	t.had += slice
	t.visitor.had += slice
}

// wait puts a turn into a lane: before its visitor's other work there, or behind it.
func (l *Line) wait(t *Turn, in *lane, first bool) {
	v := t.visitor
	t.lane = in
	if len(v.waiting[in]) == 0 {
		in.waiting = append(in.waiting, v)
	}
	if first {
		v.waiting[in] = append([]*Turn{t}, v.waiting[in]...)
	} else {
		v.waiting[in] = append(v.waiting[in], t)
	}
	l.fill(in)
}

// leave gives a turn's place to the next.
func (l *Line) leave(t *Turn) {
	in := t.lane
	in.running = slices.DeleteFunc(in.running, func(one *Turn) bool { return one == t })
	if t.overdue {
		t.overdue = false
	} else {
		in.free++
	}
	l.fill(in)
}

// fill gives free places of a lane to those who have had least time.
func (l *Line) fill(in *lane) {
	for in.free > 0 {
		var next *visitor
		for _, v := range in.waiting {
			if (next == nil || v.had < next.had) && in.has(v) < in.most {
				next = v
			}
		}
		if next == nil {
			return
		}
		t := next.waiting[in][0]
		next.remove(in, 0)
		in.free--
		in.running = append(in.running, t)
		l.floor = max(l.floor, next.had)
		t.began, t.breath = time.Now(), 0
		t.next <- struct{}{}
	}
	l.watch(in)
}

// has returns how much work of a visitor runs in the lane.
func (in *lane) has(v *visitor) (n int) {
	for _, t := range in.running {
		if t.visitor == v {
			n++
		}
	}
	return n
}

// watch sees to it that work which does not pause holds up only its own visitor's: the next
// goes on beside it. Of what takes long that comes later: it may well pause, and just not have had the processor for a while,
// because of another program. Then one more of its kind would take the processor that is there for what is quick.
func (l *Line) watch(in *lane) {
	if in.watched || len(in.waiting) == 0 {
		return
	}
	in.watched = true
	time.AfterFunc(in.late, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		in.watched = false
		for _, t := range in.running {
			if !t.overdue && time.Since(t.began) >= in.late {
				t.overdue = true
				in.free++
			}
		}
		l.fill(in)
	})
}

// remove takes one of a visitor's turns out of a lane.
func (v *visitor) remove(from *lane, i int) {
	if v.waiting[from] = slices.Delete(v.waiting[from], i, i+1); len(v.waiting[from]) == 0 {
		delete(v.waiting, from)
		from.waiting = slices.DeleteFunc(from.waiting, func(one *visitor) bool { return one == v })
	}
}

// forget drops a turn that is over, and its visitor with the last one.
func (l *Line) forget(v *visitor) {
	if v.turns--; v.turns == 0 {
		delete(l.visitors, v.who)
	}
}
