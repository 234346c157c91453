package explore

import (
	"slices"
	"sync"
	"sync/atomic"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// world is everything that a search has met: servers, each in a state that it was in, and
// letters. A cluster has few of them, in ever new company. So each is kept once, and what
// comes of each server and each input is found out once. It can be used from any goroutine.
type world struct {
	now     int64
	timeout int64           // how long a wait is
	links   *trace.State    // those that are cut now stay so
	order   [][]raft.NodeID // the renamings of the servers under which the cluster is the same, the first changes nothing
	reduces bool            // servers forget what can make no difference any more
	roots   []*server       // as they were where the search began
	servers list[server]
	letters list[letter]

	mu        sync.Mutex
	met       Coverage
	histories list[history]
	byPrint   map[print]*server
	byPast    map[print]*history
	bySaying  map[print]*letter
	steps     map[place]*step
	logs      logs
}

// print tells what is kept from what else is: a collision is as good as impossible.
type print [2]uint64

// place is a server and what happens to it.
type place struct {
	server uint32
	in     input
}

// list holds what is kept, by its number. Its readers need no lock.
type list[T any] struct{ all atomic.Pointer[[]*T] }

func (l *list[T]) get() []*T {
	if all := l.all.Load(); all != nil {
		return *all
	}
	return nil
}

// add adds one, and returns its number. Only one goroutine may add at a time.
func (l *list[T]) add(one *T) uint32 {
	all := append(l.get(), one)
	l.all.Store(&all)
	return uint32(len(all) - 1)
}

// server is a server in one state. What is looked at in every state comes first, and lies together.
type server struct {
	number  uint32
	id      raft.NodeID
	role    raft.Role
	up      bool
	gone    bool // it has left for good, and handles nothing any more
	term    raft.Term
	writes  input                 // that wait for its disk, as far as they are told apart
	holds   uint64                // a hash of all that matters of it when the step of another one is judged
	sums    atomic.Pointer[[]sum] // by renaming; nil until it is asked for
	reducer engine.Reducer        // the node, nil if it is none
	log     *prefix               // all of it, whether a snapshot covers its beginning or not

	own  uint64        // bit i: entry i+1 came from the leader of its own term, and not in a snapshot
	self print         // of everything that makes a difference
	node engine.Server // stepped no more: a copy is
	seen engine.Observation

	was *server // and what happened, so that it came to be; nil at the beginning
	by  input
}

// letter is a message that says one thing, however often it is sent.
type letter struct {
	number uint32
	self   print
	from   raft.NodeID
	to     raft.NodeID
	term   raft.Term
	msg    *raft.Message
	alone  []*letter // only this one
	sums   atomic.Pointer[[]sum]
}

// step is what comes of a server and an input.
type step struct {
	next    *server
	sent    []*letter
	broken  Broken          // by the server alone
	judged  bool            // more than the server is needed to say whether it breaks something
	departs bool            // only a missing rule has allowed it
	ballots []ballot        // votes that the server gives
	told    []*raft.Message // to clients
	source  raft.Term
	sums    atomic.Pointer[[]sum] // that it adds to those of a state; nil until it is asked for
}

func newWorld(c sim.Config, state *trace.State) *world {
	first := raft.Configuration{Voters: raft.FirstNodes(c.Nodes)}
	return &world{now: state.Time, timeout: c.Timers.ElectionMin, links: state, met: Coverage{}, byPrint: map[print]*server{}, byPast: map[print]*history{}, bySaying: map[print]*letter{}, steps: map[place]*step{}, logs: newLogs(first)}
}

// root adds a server as it is where the search begins, and as the past has it.
func (w *world) root(node engine.Server, seen *server) *server {
	w.mu.Lock()
	defer w.mu.Unlock()
	reducer := w.reduced(node)
	gone := node.Clone().Step(&engine.Input{Kind: engine.Flush, Now: w.now}).Gone // nothing waits: it only tells
	s := &server{id: seen.id, node: node, reducer: reducer, up: seen.up, gone: gone, seen: node.Observe(), log: seen.log, own: seen.own}
	s = w.keep(s)
	w.roots = append(w.roots, s)
	return s
}

// keep returns the server that is the same, which may be this one.
func (w *world) keep(s *server) *server {
	h := raft.Mix(s.node.Fingerprint(), uint64(s.id)<<1|bit(s.up))
	s.self = print{raft.Mix(h, s.own), raft.Mix(s.own+0x51ed270b, raft.Mix(h, s.log.chain))}
	if known := w.byPrint[s.self]; known != nil {
		return known
	}
	s.role, s.term, s.writes = s.seen.Role, s.seen.CurrentTerm, input(min(s.seen.Disk.Writes, mostWrites))
	s.holds = raft.Mix(raft.Mix(s.log.chain, s.own), uint64(s.stored())<<8|uint64(s.id))
	s.number = w.servers.add(s)
	w.byPrint[s.self] = s
	return s
}

// say returns the letter that a message is.
func (w *world) say(m *raft.Message) *letter {
	h := saying(m)
	self := print{raft.Mix(h, uint64(m.From)<<8|uint64(m.To)), raft.Mix(uint64(m.To)<<8|uint64(m.From), h^0x2545f491)}
	if known := w.bySaying[self]; known != nil {
		return known
	}
	l := &letter{self: self, from: m.From, to: m.To, term: m.Term, msg: m}
	l.alone = []*letter{l}
	l.number = w.letters.add(l)
	w.bySaying[self] = l
	return l
}

// saying returns a hash of everything that a message says, and of the log that its snapshot stands for: others can end
// alike.
func saying(m *raft.Message) uint64 {
	if m.Data == nil {
		return m.Digest()
	}
	return raft.Mix(m.Digest(), m.Data.Digest)
}

// remember returns the history that is the same as this one.
func (w *world) remember(h history) *history {
	h.self = h.print(w.order[0])
	w.mu.Lock()
	defer w.mu.Unlock()
	if known := w.byPast[h.self]; known != nil {
		return known
	}
	h.sums = make([]sum, len(w.order))
	for i, names := range w.order {
		h.sums[i] = h.print(names).sum()
	}
	kept := &h
	kept.number = w.histories.add(kept)
	w.byPast[h.self] = kept
	return kept
}

// letter returns the letter that a message is.
func (w *world) letter(m *raft.Message) *letter {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.say(m)
}

// step returns what comes of a server and an input.
func (w *world) step(s *server, in input) *step {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.take(s, in)
}

func (w *world) take(s *server, in input) *step {
	at := place{s.number, in}
	if known := w.steps[at]; known != nil {
		return known
	}
	node := s.node.Clone()
	given := w.inputOf(in)
	out := node.Step(&given)
	reducer := w.reduced(node)
	next := &server{id: s.id, reducer: reducer, up: !in.is(crashes) && (s.up || in.what() == starts), gone: out.Gone, node: node, seen: node.Observe(), was: s, by: in}
	did := &step{}
	if m := given.Message; m != nil && m.Type == raft.AppendEntries {
		did.source = m.Term
	}
	if next.seen.Role == raft.Leader {
		did.source = next.seen.CurrentTerm
	}
	next.log = w.logs.of(s.log, next.seen.Log)
	next.own = ownOf(s, next, did.source)
	did.broken = brokenAlone(s, next, in) | happensAlone(s, next, given.Message, slices.Values(out.Notes))
	did.ballots = ballotsOf(s, next, out.Messages)
	did.next = w.keep(next)
	for i := range out.Messages {
		switch m := &out.Messages[i]; {
		case m.To.IsClient():
			did.told = append(did.told, m) // it arrives at once
		case w.links.Links[m.From][m.To] == trace.Open:
			did.sent = append(did.sent, w.say(m))
		}
	}
	for _, n := range out.Notes {
		kind := n.Code.Kind()
		did.departs = did.departs || kind.Flags&raft.Departs != 0
		w.met[kind.Name]++
	}
	did.judged = judged(s, did.next)
	w.steps[at] = did
	return did
}

// sumsOf returns what a server adds to a state's sums, by renaming: what the server adds that it
// is under other names.
func (w *world) sumsOf(s *server) []sum {
	if known := s.sums.Load(); known != nil {
		return *known
	}
	return w.ask(&s.sums, func(names []raft.NodeID) print { return w.renamed(s, names).self })
}

// sumsOfLetter returns what a letter adds.
func (w *world) sumsOfLetter(l *letter) []sum {
	if known := l.sums.Load(); known != nil {
		return *known
	}
	return w.ask(&l.sums, func(names []raft.NodeID) print { return w.say(rename(l.msg, names)).self })
}

// ask finds out what something adds to a state's sums, which is known from then on.
func (w *world) ask(known *atomic.Pointer[[]sum], under func(names []raft.NodeID) print) []sum {
	w.mu.Lock()
	defer w.mu.Unlock()
	sums := make([]sum, len(w.order))
	for i, names := range w.order {
		sums[i] = under(names).sum()
	}
	known.Store(&sums)
	return sums
}

// renamed returns the server to which the same has happened as to this one, under other names.
func (w *world) renamed(s *server, names []raft.NodeID) *server {
	if s.was == nil {
		return w.roots[names[s.id]-1]
	}
	return w.take(w.renamed(s.was, names), w.renamedInput(s.by, names)).next
}

// rename returns a message as it is when the servers have other names.
func rename(m *raft.Message, names []raft.NodeID) *raft.Message {
	r := *m
	for _, id := range []*raft.NodeID{&r.From, &r.To, &r.Leader} {
		if int(*id) < len(names) {
			*id = names[*id]
		}
	}
	return &r
}

func bit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}
