package session

import (
	"context"
	"errors"
	"time"

	"raftplay/raft/explore"
	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/search"
)

// Search is a question about what can follow from an event of a branch.
type Search struct {
	Branch int `json:"branch"`
	At     int `json:"at"` // events that have happened; 0 is before anybody has acted
	search.Question
}

// Search finds out whether something can happen, for the holder of any key: it changes nothing. Tell hears
// now and then how far it is. The search ends when ctx does, and then with an error.
func (s *Session) Search(ctx context.Context, w *Work, key string, asked Search, tell func(search.Progress)) (answer search.Answer, err error) {
	if s.hub.Limits.Search <= 0 {
		return answer, api.Errorf(api.Limit, "this server makes no searches: raftplay explore does, on your own machine")
	}
	var from *sim.Run
	err = s.look(w, key, asked.Branch, func(b *branch) (err error) {
		if asked.At < 0 || asked.At > b.length() {
			return api.Errorf(api.Stale, "the run has %d events: there is no event %d to search from", b.length(), asked.At)
		}
		from, err = b.run.Fork(asked.At)
		return err
	})
	if err != nil {
		return answer, err
	}
	if s.scenario != nil {
		asked.Challenge = s.scenario.Challenge
	}
	q, err := asked.From(from)
	if err != nil {
		return answer, err
	}
	u, err := s.hub.beginSearch(w, tell)
	if err != nil {
		return answer, err
	}
	defer s.hub.endSearch(u)
	return s.hub.search(ctx, u, asked.Question, q)
}

// search has a question answered as the work of a visitor. It tries everything for half of the time, and goes on by chance if
// that comes to no end.
func (h *Hub) search(ctx context.Context, u *underWay, asked search.Question, q explore.Question) (answer search.Answer, err error) {
	if err := u.work.reserve(search.LeastBytes); err != nil {
		return answer, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(h.over, func() { cancel(errRestarts) })()
	q.Workers, q.Pause = 1, func() { u.pause(ctx, cancel) }
	if q.Bounds.States <= 0 || q.Bounds.States > h.Limits.SearchStates {
		q.Bounds.States = h.Limits.SearchStates
	}
	watch := u.watch
	q.Watch = func(a explore.Answer) {
		p := watch.Progress(a)
		if u.work.reserve(p.Bytes) != nil {
			cancel(errNoRoom)
		}
		u.say(p)
	}
	long := time.Duration(h.Limits.Search)
	found, err := within(ctx, u, long/2, func(ctx context.Context) (explore.Answer, error) { return asked.Search(ctx, q) })
	if err != nil {
		return answer, api.Errorf(api.Impossible, "%v", err)
	}
	progress := watch.Progress(found)
	switch why := context.Cause(ctx); {
	case why == errNoRoom:
		found.Ended = "memory"
	case why == errWaited:
		found.Ended = "pause"
	case why == nil && q.Goals != nil && (found.Ended == "time" || found.Ended == "memory"):
		q.Watch = func(explore.Answer) { u.say(watch.ByChance(progress)) }
		if found.Found, err = byChance(ctx, u, q, long/4); err != nil {
			return answer, api.Errorf(api.Broken, "%v", err)
		}
		progress = watch.ByChance(progress)
	}
	if why := context.Cause(ctx); why != nil && why != errNoRoom && why != errWaited {
		return answer, why
	}
	if answer, err = asked.Answer(q.From, found, progress); err != nil {
		return answer, api.Errorf(api.Broken, "%v", err)
	}
	return answer, nil
}

// errNoRoom is why a search ends that finds no more memory.
var errNoRoom = errors.New("there is no more memory")

// chanceStates is how many states are looked at for a shorter way, from each moment of one that was found by chance.
const chanceStates = 20_000

// byChance looks for what lies deeper than everything can be tried, and for a shorter way there, each for so long.
func byChance(ctx context.Context, u *underWay, q explore.Question, long time.Duration) ([]explore.Finding, error) {
	wandered, err := within(ctx, u, long, func(ctx context.Context) (explore.Answer, error) { return explore.Wander(ctx, q, 1) })
	if err != nil || len(wandered.Found) == 0 {
		return nil, err
	}
	short, err := within(ctx, u, long, func(ctx context.Context) (explore.Finding, error) {
		return explore.Shorten(ctx, q, wandered.Found[0], chanceStates)
	})
	return []explore.Finding{short}, err
}
