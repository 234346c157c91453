package bench

import (
	"fmt"
	"runtime"
	"strconv"
	"testing"
	"time"
)

const (
	commandCount = 1024 // number of commands that each cluster commits
	command      = "add x 1"
)

// workload is a cluster size and a burst size. The benchmark proposes one burst of commands,
// delivers all messages, and repeats.
type workload struct{ nodes, burst int }

var workloads = []workload{{3, 1}, {3, 64}, {5, 1}, {5, 64}}

func (l workload) String() string { return fmt.Sprintf("nodes=%d/outstanding=%d", l.nodes, l.burst) }

// runWorkload creates a cluster and commits all commands on it.
func runWorkload(tb testing.TB, e implementation, l workload) cluster {
	c := e.newCluster(tb, l.nodes)
	for done := 0; done < commandCount; done += l.burst {
		for range l.burst {
			c.propose(tb, command)
		}
		c.deliverAll(tb)
	}
	if c.committed() != commandCount {
		tb.Fatalf("%s: the leader has applied %d of %d commands", e.name, c.committed(), commandCount)
	}
	return c
}

// Every implementation commits all commands with the expected number of messages. etcd may send
// more, because its leader announces a new commit index immediately, while Raftplay's waits for the
// next AppendEntries.
func TestImplementationsCommitTheSameWorkload(t *testing.T) {
	for _, e := range implementations {
		for _, l := range workloads {
			c := runWorkload(t, e, l)
			if got := c.value("x"); got != strconv.Itoa(commandCount) {
				t.Errorf("%s %s: x = %s after adding 1 to it %d times", e.name, l, got, commandCount)
			}
			// Startup takes three round trips per peer: the pre-vote, the vote and the no-op entry.
			peers := l.nodes - 1
			start, perCommand := 3*2*peers, 2*peers
			if e.name != "etcd" && c.messages() != start+commandCount*perCommand {
				t.Errorf("%s %s: %d messages, want %d for the election and %d for each command",
					e.name, l, c.messages(), start, perCommand)
			}
			if e.name == "etcd" && c.messages() < start+commandCount*perCommand {
				t.Errorf("%s %s: got only %d messages", e.name, l, c.messages())
			}
		}
	}
}

// BenchmarkCommit measures a cluster that elects a leader and commits 1,024 commands.
func BenchmarkCommit(b *testing.B) {
	for _, l := range workloads {
		for _, e := range implementations {
			b.Run(l.String()+"/impl="+e.name, func(b *testing.B) {
				var total measurement
				for range b.N {
					total.add(measure(b, e, l))
				}
				total.report(b)
			})
		}
	}
}

// BenchmarkAgainstEtcd reports each implementation's throughput as a multiple of etcd's. The
// implementations are interleaved, so that load on the machine slows them equally.
func BenchmarkAgainstEtcd(b *testing.B) {
	for _, l := range workloads {
		b.Run(l.String(), func(b *testing.B) {
			totals := make([]measurement, len(implementations))
			for range b.N {
				for i, e := range implementations {
					totals[i].add(measure(b, e, l))
				}
			}
			b.ReportMetric(0, "ns/op")
			for i, e := range implementations[1:] {
				ours, theirs := totals[i+1], totals[0]
				b.ReportMetric(ours.perSecond(ours.entries)/theirs.perSecond(theirs.entries), e.name+"-entries/etcd")
				b.ReportMetric(ours.perSecond(ours.messages)/theirs.perSecond(theirs.messages), e.name+"-msgs/etcd")
			}
		})
	}
}

// measurement accumulates the time, work and allocations of workload runs.
type measurement struct {
	elapsed           time.Duration
	entries, messages int
	bytes, allocs     uint64
}

func measure(tb testing.TB, e implementation, l workload) measurement {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	begin := time.Now()
	c := runWorkload(tb, e, l)
	took := time.Since(begin)
	runtime.ReadMemStats(&after)
	return measurement{took, c.committed(), c.messages(), after.TotalAlloc - before.TotalAlloc, after.Mallocs - before.Mallocs}
}

func (c *measurement) add(d measurement) {
	c.elapsed += d.elapsed
	c.entries += d.entries
	c.messages += d.messages
	c.bytes += d.bytes
	c.allocs += d.allocs
}

func (c *measurement) perSecond(n int) float64 { return float64(n) / c.elapsed.Seconds() }

func (c *measurement) report(b *testing.B) {
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(c.perSecond(c.entries), "entries/s")
	b.ReportMetric(c.perSecond(c.messages), "msgs/s")
	b.ReportMetric(float64(c.bytes)/float64(c.messages), "B/msg")
	b.ReportMetric(float64(c.allocs)/float64(c.messages), "allocs/msg")
}
