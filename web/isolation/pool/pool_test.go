package pool

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/api"
	"raftplay/server/metrics"
)

const (
	megabyte   = 1 << 20
	testCPU    = 3 * time.Second
	testMemory = 1000 * megabyte
)

var testGroup = Group{Kind: "students", ID: "SECRET", Seats: 3, MaxWorkers: 3, Priority: Normal, RequestCPU: testCPU}

// fakeProcess is a worker that accepts streams and reports the usage that a test sets.
type fakeProcess struct {
	net.Conn
	priority  Priority
	isStopped atomic.Bool // whether the output is discarded

	mu    sync.Mutex
	usage Usage
}

func (f *fakeProcess) Read(to []byte) (int, error) {
	for {
		if n, err := f.Conn.Read(to); err != nil || !f.isStopped.Load() {
			return n, err
		}
	}
}

func (f *fakeProcess) Measure() (Usage, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.usage, nil
}

// fixture is a pool of fake processes.
type fixture struct {
	*Pool
	t   *testing.T
	log bytes.Buffer

	mu        sync.Mutex
	launchErr error
	totals    map[metrics.Metric]float64
	kills     []string
}

// emptyChannelPool clears the sync.Pool in which smux keeps channels, because a channel must not enter or leave a bubble.
func emptyChannelPool() {
	runtime.GC()
	runtime.GC()
}

func testPool(t *testing.T, test func(*testing.T, *fixture)) {
	emptyChannelPool()
	defer emptyChannelPool()
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{t: t, totals: map[metrics.Metric]float64{}}
		f.Pool = New(Options{Launch: f.launch, Host: func(*Worker) {}, MemoryBytes: testMemory, Log: slog.New(slog.NewTextHandler(&f.log, nil)), Metrics: f.record})
		defer f.Close()
		test(t, f)
	})
}

func (f *fixture) launch(priority Priority) (Process, error) {
	if f.launchErr != nil {
		return nil, f.launchErr
	}
	front, back := net.Pipe()
	mux := Connect(back)
	go func() {
		defer mux.Close()
		for _, err := mux.Accept(); err == nil; _, err = mux.Accept() {
		}
	}()
	return &fakeProcess{Conn: front, priority: priority}, nil
}

func (f *fixture) record(sample metrics.Sample) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.totals[sample.Metric] += sample.Value
	if sample.Metric == metrics.WorkerKills {
		f.kills = append(f.kills, sample.Label)
	}
}

// begin opens a stream for the named tenant of testGroup, with a request in progress.
func (f *fixture) begin(name string) *Stream {
	f.t.Helper()
	tenant := Tenant{name, testGroup}
	s, err := f.Open(f.t.Context(), tenant, tenant)
	if err != nil {
		f.t.Fatal(err)
	}
	return s
}

// connect is like begin, but it ends the request.
func (f *fixture) connect(name string) *Stream {
	s := f.begin(name)
	s.EndRequest()
	return s
}

func processOf(s *Stream) *fakeProcess { return s.home.worker.process.(*fakeProcess) }

// use adds to the usage of the worker of s, and waits until the pool has measured it.
func (f *fixture) use(s *Stream, cpu time.Duration, bytes int64) {
	process := processOf(s)
	process.mu.Lock()
	process.usage.CPU += cpu
	process.usage.Bytes += bytes
	process.mu.Unlock()
	time.Sleep(quietRounds * measureInterval)
	synctest.Wait()
}

func (f *fixture) wantKills(want ...string) {
	f.t.Helper()
	synctest.Wait()
	f.mu.Lock()
	defer f.mu.Unlock()
	if fmt.Sprint(f.kills) != fmt.Sprint(want) {
		f.t.Fatalf("kills: got %v, want %v", f.kills, want)
	}
}

func (f *fixture) isQuarantined(name string) bool {
	s := f.connect(name)
	defer s.Close()
	return processOf(s).priority == Low
}

func TestNewcomersJoinTheYoungestWorker(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		counts := map[*fakeProcess]int{}
		var order []*fakeProcess
		for i := range 12 {
			process := processOf(f.connect(fmt.Sprint(i)))
			counts[process]++
			order = append(order, process)
		}
		if order[0] != order[2] || order[2] == order[3] {
			t.Error("the first worker should have exactly the first three tenants")
		}
		for _, count := range counts {
			if count != 4 {
				t.Errorf("a worker has %d tenants, but 12 tenants should be spread evenly over 3 workers", count)
			}
		}
		if processOf(f.connect("0")) != order[0] {
			t.Error("a tenant's second stream went to another worker")
		}
	})
}

func TestGroupsDoNotShareWorkers(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		stranger := Tenant{"stranger", testGroup}
		stranger.Group.ID = "OTHER"
		s, err := f.Open(t.Context(), stranger, stranger)
		if err != nil || processOf(s) == processOf(f.connect("student")) {
			t.Errorf("two groups share a worker, or opening failed: %v", err)
		}
	})
}

func TestEndlessRequestKillsItsWorkerAndIsQuarantined(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		bystander, attacker := f.connect("bystander"), f.begin("attacker")
		f.use(attacker, testCPU, 0)
		f.wantKills()
		f.use(attacker, time.Millisecond, 0)
		f.wantKills("cpu")

		if _, err := bystander.Read(make([]byte, 1)); err == nil {
			t.Error("the bystander's stream is still open")
		}
		if got := bystander.Failure().Err; got != errRestarted {
			t.Errorf("the bystander was told %q", got)
		}
		if got := attacker.Failure(); !strings.Contains(got.Err.Message, "too much CPU time") || got.IsRepeated {
			t.Errorf("the attacker was told %+v", got)
		}
		if !f.isQuarantined("attacker") || f.isQuarantined("bystander") {
			t.Error("only the attacker should be in quarantine")
		}
		if processOf(f.connect("attacker's second name")) == processOf(f.connect("bystander")) {
			t.Error("a newcomer joined the tenants of a killed worker")
		}
		if log := f.log.String(); !strings.Contains(log, `reason="one request used too much CPU time" kind=students`) || strings.Contains(log, "SECRET") {
			t.Errorf("the log should give the reason and the kind, but not the group's ID:\n%s", log)
		}
	})
}

func TestShortRequestsAreNotKilledForTheirSum(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		s := f.connect("student")
		for range 5 {
			if err := s.BeginRequest(t.Context()); err != nil {
				t.Fatal(err)
			}
			f.use(s, testCPU/2, 0)
			s.EndRequest()
		}
		f.wantKills()
	})
}

func TestMoreRequestsOfOneTenantDoNotDelayAKill(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		f.begin("attacker")
		f.use(f.begin("attacker"), testCPU+time.Millisecond, 0)
		f.wantKills("cpu")
	})
}

func TestSuspensionCoversOnlyTheRequestThatWaits(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		looping := f.begin("attacker")
		for range 3 {
			waiting := f.begin("attacker")
			resume := waiting.home.worker.Suspend(waiting.conn.ID())
			f.use(looping, testCPU/2, 0)
			resume()
			waiting.Close()
		}
		f.wantKills("cpu")
	})
}

func TestSuspendedRequestIsNotCharged(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		waiting, running := f.begin("waiting"), f.connect("running")
		resume := waiting.home.worker.Suspend(waiting.conn.ID())
		for range 5 {
			if err := running.BeginRequest(t.Context()); err != nil {
				t.Fatal(err)
			}
			f.use(running, testCPU, 0)
			running.EndRequest()
		}
		f.wantKills()
		resume()
		f.use(waiting, 2*testCPU, 0)
		f.wantKills("cpu")
	})
}

func TestSlowlyAccumulatedMemoryIsBlamedOnItsCause(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		f.connect("bystander")
		for range 10 {
			s := f.begin("hoarder")
			f.use(s, 0, 50*megabyte)
			s.Close()
		}
		f.wantKills()
		f.use(f.begin("bystander"), time.Second, 20*megabyte)
		f.wantKills("memory")
		if !f.isQuarantined("hoarder") || f.isQuarantined("bystander") {
			t.Error("only the hoarder should be in quarantine")
		}
	})
}

func TestLargestWorkerIsKilledForTheTotal(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		var streams []*Stream
		for i := range 3 * testGroup.Seats {
			if s := f.connect(fmt.Sprint(i)); i%testGroup.Seats == 0 {
				streams = append(streams, f.begin(s.sender))
			}
		}
		f.use(streams[0], 0, 300*megabyte)
		f.use(streams[1], 0, 450*megabyte)
		f.wantKills()
		f.use(streams[2], 0, 300*megabyte)
		f.wantKills("total-memory")
		if !f.isQuarantined(streams[1].sender) || f.totals[metrics.WorkerBytes] != 600*megabyte {
			t.Errorf("the largest worker was not the one that was killed: %v bytes remain", f.totals[metrics.WorkerBytes])
		}
	})
}

func TestCrashIsBlamedOnTheRequestInProgress(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		f.connect("bystander")
		processOf(f.begin("attacker")).Close()
		f.wantKills("crash")
		if !f.isQuarantined("attacker") || f.isQuarantined("bystander") {
			t.Error("only the attacker should be in quarantine")
		}
	})
}

func TestSilentWorkerIsReplacedWithinTwentySeconds(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		idle := f.connect("user")
		time.Sleep(time.Minute)
		f.wantKills()
		processOf(idle).isStopped.Store(true)
		time.Sleep(20*time.Second + time.Millisecond)
		f.wantKills("crash")
		if f.connect("user").home.worker == idle.home.worker {
			t.Error("the user still has the silent worker")
		}
	})
}

func TestSecondKillIsReportedAsRepeatedAndQuarantineEnds(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		var s *Stream
		for range 2 {
			s = f.begin("attacker")
			f.use(s, 2*testCPU, 0)
			s.Close()
		}
		if !s.Failure().IsRepeated {
			t.Error("the second kill is not reported as repeated")
		}
		time.Sleep(quarantineTime + time.Second)
		if f.isQuarantined("attacker") {
			t.Error("the quarantine has not ended")
		}
	})
}

func TestTenantWithItsOwnWorkerIsNeverQuarantined(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		teacher := Tenant{"teacher", Group{Kind: "teacher", Seats: 1, MaxWorkers: 1, Priority: High, RequestCPU: testCPU}}
		for range 2 {
			s, err := f.Open(t.Context(), teacher, teacher)
			if err != nil || processOf(s).priority != High {
				t.Fatalf("the teacher lost their own worker: %v", err)
			}
			f.use(s, 2*testCPU, 0)
			s.Close()
		}
		f.wantKills("cpu", "cpu")
	})
}

func TestTenantWaitsForATurnWithoutDelayingOthers(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		var last *Stream
		for range turnsPerTenant {
			last = f.begin("greedy")
		}
		greedy, start := Tenant{"greedy", testGroup}, time.Now()
		if f.begin("other"); time.Since(start) > 0 {
			t.Error("another tenant had to wait")
		}
		if _, err := f.Open(t.Context(), greedy, greedy); api.CodeOf(err) != api.RateLimited {
			t.Errorf("a request beyond the tenant's turns returned %v", err)
		}
		last.EndRequest()
		f.begin("greedy")
	})
}

func TestWorkerStopsOnlyWhenAllSeatsAreIdle(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		s := f.connect("student")
		time.Sleep(2 * idleTime)
		if s.home.worker.ctx.Err() != nil {
			t.Fatal("a worker with an open stream was stopped")
		}
		s.Close()
		time.Sleep(2 * idleTime)
		f.wantKills()
		if f.totals[metrics.Workers] != 0 || len(f.seats)+len(f.turns) > 0 {
			t.Errorf("%v workers, %d seats and %d turns remain", f.totals[metrics.Workers], len(f.seats), len(f.turns))
		}
	})
}

func TestWaitForMemoryEndsWhenMemoryIsFreed(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		s := f.begin("student")
		f.use(s, 0, 400*megabyte)
		ctx, finish := context.WithCancel(t.Context())
		go func() {
			f.WaitForMemory(t.Context(), 30)
			finish()
		}()
		if f.use(s, 0, -50*megabyte); ctx.Err() != nil {
			t.Error("the wait ended at 35%")
		}
		if f.use(s, 0, -100*megabyte); ctx.Err() == nil {
			t.Error("the wait continues at 25%")
		}
	})
}

func TestPoolRecoversFromAFailedLaunch(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		f.launchErr = errors.New("too many processes")
		student := Tenant{"student", testGroup}
		for range 2 * turnsPerTenant {
			if _, err := f.Open(t.Context(), student, student); api.CodeOf(err) != api.LimitReached {
				t.Fatalf("got %v, want a temporary error", err)
			}
		}
		f.launchErr = nil
		if _, err := io.WriteString(f.begin("student"), "hello"); err != nil {
			t.Error(err)
		}
	})
}

func TestRepeatedKillsDoNotLetNewcomersReachEarlierTenants(t *testing.T) {
	testPool(t, func(t *testing.T, f *fixture) {
		var victims []string
		for i := range testGroup.MaxWorkers + 1 {
			victims = append(victims, fmt.Sprint("victim ", i))
			f.connect(victims[i])
			f.use(f.begin(fmt.Sprint("attacker ", i)), 2*testCPU, 0)
		}
		newcomer := processOf(f.connect("newcomer"))
		for _, victim := range victims {
			if processOf(f.connect(victim)) == newcomer {
				t.Errorf("a newcomer reached %s", victim)
			}
		}
	})
}
