package explore

import (
	"context"
	"slices"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/trace"
)

// Lasting is what came of [Forever].
type Lasting struct {
	Answer      // Found has a shortest way to where no leader can be elected any more
	Checked int // states in which the servers were together, whatever was under way
	Unknown int // of these, where a bound has kept it open
}

// Forever finds out whether a leader can always be elected: from every state that is reached within the bounds, whatever
// has been lost on the way. A leader is elected when a server becomes one, whether another one still leads or not. It
// must be possible by what happens without anybody's help, however often: servers start again, timers run out, disks
// finish, time passes, messages arrive. Where the bound of terms cuts that, it is not known. The question's goals do not
// count.
func Forever(ctx context.Context, q Question) (Lasting, error) {
	w := watch{ctx: ctx, known: map[string]bool{}}
	q.Goals, q.choose = Break(check.ElectionSafety), w.look // two leaders in one term are another story
	q.Without |= Fields | Letters                           // what a server forgets, a leader may need
	answer, err := Search(ctx, q)
	if w.Answer = answer; w.stuck != nil {
		w.Found = []Finding{together(q.From, *w.stuck)}
	}
	return w.Lasting, err
}

// watch looks at all states that a search reaches.
type watch struct {
	Lasting
	ctx   context.Context
	known map[string]bool // servers that were looked at, as they were together
	stuck *Finding
}

// look looks at the states of one depth. The search goes on from all of them, unless it has found what it is for.
func (w *watch) look(s *search, frontier []packed) []packed {
	if root := (rescue{search: s, now: s.world.roots[:len(s.from.Journal().Last().Nodes)-1]}); w.Checked == 0 && !w.comes(root) {
		w.stuck = &Finding{Goal: still(root.now)}
		return nil
	}
	servers := s.world.servers.get()
	s.each(frontier, func(is *state, _ packed) {
		if s.pause(); w.stuck != nil || w.ctx.Err() != nil {
			return
		}
		r := rescue{search: s, time: input(is.used.count(wait)) << timeShift}
		for _, n := range is.servers {
			if n > 0 {
				r.now = append(r.now, servers[n-1])
			}
		}
		if w.comes(r) {
			return
		}
		way := s.finding(s.ways.to(is.at))
		w.stuck = &Finding{Goal: still(r.now), Actions: way.Actions, Moves: way.Moves}
	})
	if w.stuck != nil {
		return nil
	}
	return frontier
}

// comes reports whether a leader can come, or whether that is not known.
func (w *watch) comes(r rescue) bool {
	key := keyOf(r.now, nil, r.time)
	if w.known[key] {
		return true
	}
	w.known[key] = true
	w.Checked++
	if r.politely() {
		return true
	}
	possible, cut := r.somehow()
	if !possible && cut {
		w.Unknown++
	}
	return possible || cut
}

// still is the goal that the servers are as they are here, from where no leader comes.
func still(now moment) Goal {
	return Goal{Name: "no leader can be elected any more", Holds: func(state *trace.State) bool {
		return !slices.ContainsFunc(now, func(s *server) bool {
			n := &state.Nodes[s.id]
			return n.Up != s.up || n.Visible != *s.seen.Visible || !slices.EqualFunc(n.Log.Entries, s.seen.Log.Entries, func(a, b raft.Entry) bool { return a.Digest() == b.Digest() })
		})
	}}
}
