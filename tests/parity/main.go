// Command parity generates test data for comparing the front end's JavaScript model with the Go
// implementation. It plays every library scenario and a number of random runs, and prints one JSON
// value per line:
//
//	{"nodes":3,"clients":1,"rules":…}  starts a run with these rules
//	{"event":…,"sha":…}                the next event, and the SHA-1 of the state's JSON after it
//	{"tables":[…]}                     ends the run and gives its trace tables
//
// The hashes and the tables are printed only with -compare, because most tests need only the events.
package main

import (
	"bufio"
	"crypto/sha1"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
)

var compare = flag.Bool("compare", false, "also print the hash of each state and the trace tables of each run")

func main() {
	runs := flag.Uint64("runs", 200, "number of random runs")
	actions := flag.Int("actions", 120, "number of actions to attempt in each random run")
	foreign := flag.Bool("foreign", false, "print only random runs of other implementations")
	whatIfs := flag.Bool("what-ifs", false, "play the runs and replays that standard input asks for")
	stride := flag.Uint64("stride", 1, "print only every `N`th scenario and random run")
	flag.Parse()
	out := bufio.NewWriter(os.Stdout)
	defer out.Flush()
	if *whatIfs {
		if err := serveWhatIfs(os.Stdin, os.Stdout); err != nil {
			log.Fatal(err)
		}
		return
	}
	if *foreign {
		for seed := uint64(0); seed < *runs; seed += *stride {
			run := playForeignRun(seed, *actions)
			writeRun(out, run.Config(), run.Journal())
		}
		return
	}
	for i, name := range scenarios.List() {
		if uint64(i)%*stride != 0 {
			continue
		}
		s, err := lang.Load(name)
		if err != nil {
			log.Fatal(err)
		}
		player, err := s.Play()
		if err != nil {
			log.Fatal(err)
		}
		writeRun(out, player.Run().Config(), player.Run().Journal())
	}
	for _, journal := range extraJournals {
		writeRun(out, sim.Config{Clients: sim.Clients{Count: 1}}, journal())
	}
	for seed := uint64(0); seed < *runs; seed += *stride {
		run, err := sim.NewRun(configForSeed(seed))
		if err != nil {
			log.Fatal(err)
		}
		generator := randomrun.New(seed, everyEvent)
		generator.Nodes = run.Config().Nodes
		generator.Try(run, *actions)
		writeRun(out, run.Config(), run.Journal())
	}
}

// extraJournals build journals with cases that the scenarios and random runs do not cover.
var extraJournals = []func() *trace.Journal{snapshotJournal}

// snapshotJournal returns a journal whose snapshots cover part of a log, all of a log, and more
// than a log. The logs are then extended, truncated and wiped.
func snapshotJournal() *trace.Journal {
	j := trace.NewJournal(2)
	seq := 0
	event := func(kind trace.Kind, node raft.NodeID, entries []raft.Entry, changes ...trace.Change) {
		seq++
		j.Append(&trace.Event{Seq: seq, Kind: kind, Node: node, Entries: entries, Changes: changes})
	}
	commands := func(terms ...raft.Term) (out []raft.Entry) {
		for i, t := range terms {
			out = append(out, raft.Entry{Term: t, Serial: raft.RequestID(i + 1), Command: fmt.Sprintf("set x %d", seq)})
		}
		return out
	}
	snapshot := func(to, term uint64) []trace.Change {
		return []trace.Change{{Field: trace.SnapshotIndex, Value: to}, {Field: trace.SnapshotTerm, Value: term}, {Field: trace.SnapshotDigest, Value: to*1000 + term}}
	}
	cut := func(to uint64) trace.Change { return trace.Change{Field: trace.LogTruncatedTo, Value: to} }
	event(trace.Start, 1, nil)
	event(trace.Start, 2, nil)
	event(trace.Timeout, 1, commands(1, 1, 1, 2, 2))
	event(trace.Clock, 1, nil, snapshot(3, 1)...)
	event(trace.Clock, 1, commands(3, 3), cut(4))
	event(trace.Clock, 1, commands(4), snapshot(6, 3)...)
	event(trace.Clock, 2, nil, snapshot(6, 3)...)
	event(trace.Clock, 2, commands(4, 4))
	event(trace.Clock, 2, commands(5), append(snapshot(7, 4), cut(7))...)
	event(trace.Crash, 2, nil)
	event(trace.Wipe, 2, nil, append(snapshot(0, 0), cut(0))...)
	event(trace.Restart, 2, commands(6, 6))
	event(trace.Crash, 1, nil)
	return j
}

func writeRun(out *bufio.Writer, c sim.Config, j *trace.Journal) {
	rules, err := json.Marshal(sim.RulesByName(c.Rules))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Fprintf(out, "{\"nodes\":%d,\"clients\":%d,\"rules\":%s}\n", j.Nodes(), c.Clients.Count, rules)
	var event, after []byte
	if !*compare {
		for e := range j.Events(0) {
			event = e.AppendJSON(event[:0])
			fmt.Fprintf(out, "{\"event\":%s}\n", event)
		}
		return
	}
	state := trace.NewState(j.Nodes())
	for e := range j.Events(0) {
		state.Apply(e)
		event, after = e.AppendJSON(event[:0]), state.AppendJSON(after[:0])
		fmt.Fprintf(out, "{\"event\":%s,\"sha\":\"%x\"}\n", event, sha1.Sum(after))
	}
	tables, err := json.Marshal(trace.Tables(j))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Fprintf(out, "{\"tables\":%s}\n", tables)
}

func configForSeed(seed uint64) sim.Config {
	c := sim.DefaultConfig()
	c.Nodes = 1 + int(seed%7)
	c.Rules = raft.Profiles[int(seed/7)%len(raft.Profiles)].Rules
	c.Timers.Running = seed%3 == 1
	c.ManualSend = seed%4 == 2
	c.Clients = sim.Clients{Count: 1 + int(seed%3), Timeout: int64(seed%2) * 120}
	c.Network.Loss, c.Network.Duplicate, c.Network.Reorder = int(seed%5)*30, int(seed%3)*40, seed%2 == 0
	c.Disk.Buffered, c.Rules.SnapshotAfter, c.Rules.ChunkedSnapshots = seed%4 == 1, int(seed%3)*2, seed%2 == 0
	c.Seed = seed
	return c
}

// everyEvent reaches the events that the front end draws. The layout tests set their limits for these
// particular runs, so a change to the moves or to their order may need new limits.
var everyEvent = randomrun.Mix{}.
	Verbs(1, sim.Timeout, sim.Campaign, sim.Heartbeat, sim.Request, sim.Request, sim.Crash, sim.Restart, sim.Wipe).
	Verbs(1, sim.Isolate, sim.Rejoin, sim.CutLink, sim.ReconnectLink, sim.Heal, sim.Partition).
	Verbs(1, sim.Drop, sim.Duplicate, sim.Delay, sim.Release, sim.Reorder, sim.Send, sim.SetTimers, sim.EditNode).
	Verbs(3, sim.RunPolicy).Moves(1, sectionOrLinkSettings).
	Verbs(1, sim.StepDown, sim.Retry, sim.Retry, sim.Abandon, sim.Pause, sim.Resume, sim.Resume, sim.Override).
	Verbs(1, sim.Compact, sim.Transfer, sim.Flush, sim.Flush).
	Verbs(38, sim.Deliver)

// sectionOrLinkSettings begins a section, or sets or restores the latency of a link.
func sectionOrLinkSettings(d *randomrun.Draw) sim.Action {
	if d.Node%2 != 0 {
		return sim.Action{Do: sim.BeginSection, Title: "section", Unrecorded: d.Flag}
	}
	link := &sim.NetworkSettings{}
	if d.Flag {
		link.Latency = &[2]int64{20, 22}
	}
	return sim.Action{Do: sim.SetNetwork, Node: d.Node, To: 1, Network: link}
}
