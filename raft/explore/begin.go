package explore

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// begin returns a search that has seen its first state.
func begin(q Question) (*search, error) {
	if len(q.Goals) == 0 || len(q.Goals) > 32 {
		return nil, errors.New("a search wants 1 to 32 goals")
	}
	given := q.From
	q.From = withoutTime(given)
	cluster := q.From.Cluster()
	seen, config := cluster.State(), cluster.Config()
	if err := possible(q.From, q.Moves); err != nil {
		return nil, err
	}
	if err := q.Bounds.check(seen); err != nil {
		return nil, err
	}
	s := &search{ends: map[sum]bool{}, world: newWorld(config, seen), bounds: q.Bounds.from(seen), inOrder: q.InOrder, inTurn: config.Rules.AcksInOrder, given: given, from: q.From, pause: q.Pause}
	if s.pause == nil {
		s.pause = func() {}
	}
	for part := range s.visited {
		s.visited[part].pause = s.pause
	}
	for id := range seen.Nodes {
		if seen.Nodes[id].Paused != trace.Runs {
			s.paused = s.paused.With(raft.NodeID(id))
		}
	}
	s.wants(q.Goals, q.Any)
	if q.Any {
		s.most = max(1, q.Most)
	}
	past, now := s.world.past(q.From.Journal())
	q.Moves.Commands = inSession(config, past.client, q.Moves.Commands)
	s.allowed = q.Moves.counts()
	if err := q.Moves.check(); err != nil {
		return nil, err
	}
	last, err := s.ask(cluster, q.Moves.Commands)
	if err != nil {
		return nil, err
	}
	s.recalls = s.breaks&(1<<check.Linearizable) != 0 && tells(q.Moves.Commands, past.client)
	if s.talks = s.recalls || slices.Contains(s.needs, true); !s.talks {
		past.client = nil
	} else if !s.recalls {
		past.client = past.client.forgets()
	}
	if !s.counts {
		past.ballots = nil
	}
	s.reduce(q, config)
	s.strays = q.strays
	var first state
	for id := raft.NodeID(1); int(id) <= s.size; id++ {
		if int(id) <= len(now) {
			first.servers = append(first.servers, s.world.root(cluster.Server(id), now[id-1]).number+1)
		} else {
			s.world.root(last.Server(id), &server{id: id, up: true, log: s.world.logs.empty})
			first.servers = append(first.servers, 0)
		}
	}
	s.first(first, past, seen)
	return s, nil
}

// withoutTime returns a run whose timers run out when somebody wants it. Where time flows they are switched to manual first.
func withoutTime(run *sim.Run) *sim.Run {
	if !run.Journal().Last().Running {
		return run
	}
	still, err := run.Fork(run.Journal().Len())
	if err == nil {
		err = still.Apply(sim.Action{Do: sim.SetTimers})
	}
	if err != nil {
		panic(err) // its own end, and its timers run
	}
	return still
}

// wants has the search look for these goals.
func (s *search) wants(goals []Goal, any bool) {
	s.goals, s.any, s.open = goals, any, uint32(1<<len(goals)-1)
	for _, goal := range goals {
		s.breaks |= goal.by()
		s.looks = s.looks || goal.Holds != nil
		s.among = s.among || goal.Happens != nil && goal.Happens.among != nil
		s.counts = s.counts || goal.Happens != nil && goal.Happens.counts
		s.listens = s.listens || s.counts || goal.Happens != nil && goal.Happens.departs
	}
}

// ask prepares the client's requests. It returns the cluster with the servers that come with them, which begin as
// they are there. The error tells of one that cannot be asked.
func (s *search) ask(cluster *sim.Cluster, commands []string) (*sim.Cluster, error) {
	asked := uint32(cluster.Asked(raft.Client))
	last, rules := cluster.Clone(), cluster.Config().Rules
	s.size = len(last.State().Nodes) - 1
	for _, command := range commands {
		if err := last.Apply(sim.Action{Do: sim.Ask, Node: 1, Command: command, Hold: sim.HoldRequest}); err != nil {
			return nil, fmt.Errorf("%q: %w", command, err)
		}
		before := s.size
		s.size = len(last.State().Nodes) - 1
		s.arrives = append(s.arrives, raft.FirstNodes(s.size)&^raft.FirstNodes(before))
		s.needs = append(s.needs, rules.NeedsSession(command))
	}
	for n, command := range commands {
		requests := make([]*letter, s.size)
		for i := range requests {
			requests[i] = s.world.letter(&raft.Message{Type: raft.ClientRequest, From: raft.Client, To: raft.NodeID(i + 1),
				Serial: raft.SerialOf(raft.Client, asked+uint32(n)+1), Text: command})
		}
		s.requests = append(s.requests, requests)
	}
	return last, nil
}

// inSession returns the commands with one before them that opens a session, if they need one and there is none.
func inSession(c sim.Config, client *client, commands []string) []string {
	needs := slices.IndexFunc(commands, c.Rules.NeedsSession)
	if opens := slices.Index(commands, raft.Register); needs < 0 || client.session != 0 || opens >= 0 && opens < needs {
		return commands
	}
	return append([]string{raft.Register}, commands...)
}

// tells reports whether a client can be told anything that contradicts itself: who only sets keys is told what it has
// set.
func tells(commands []string, past *client) bool {
	reads := func(command string) bool { return !strings.HasPrefix(command, "set ") }
	return slices.ContainsFunc(commands, func(command string) bool { return check.Operation{Command: command}.Key() != "" && reads(command) }) ||
		slices.ContainsFunc(past.asked, func(o check.Operation) bool { return reads(o.Command) })
}

// first makes the state in which the search begins: its servers are there already.
func (s *search) first(is state, past history, seen *trace.State) {
	is.past = s.world.remember(past).number
	for id := range seen.Nodes {
		for _, p := range seen.Nodes[id].Inbox.All() {
			if p.Hold != trace.AtLink {
				is.letters = append(is.letters, s.world.letter(p.Message.Message).number)
			}
		}
	}
	begin := packed{}.pack(&is)
	root := s.expander().sumOf(begin)
	s.visited[root.part()].add(root)
	begin.place(s.ways.add(way{}))
	s.spare.add(&s.frontier, begin)
}
