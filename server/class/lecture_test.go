package class

import (
	"flag"
	"fmt"
	"runtime/metrics"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/session"
	"raftplay/server/storage/sqlite"
	"raftplay/tests/testenv"
)

var lectureStudents = flag.Int("lecture-students", 0, "simulate this many students for 90 minutes with the limits in compose.yaml, instead of a short lecture")

// These constants mirror playback of five nodes at normal speed in static/js/app/playback/live-run.js. The
// page saves the moves that it has shown, and requests a lookahead when a quarter of the last one remains.
const (
	lectureNodes    = 5
	lookaheadMoves  = 5 * lectureNodes
	moveInterval    = 432 * time.Millisecond // average time between two moves
	watchedMoves    = 1                      // moves per save while the run changes or the class watches it
	quietMoves      = lookaheadMoves * 3 / 4 // moves per save otherwise
	changeDuration  = 10 * time.Second       // time that an election or a commit takes
	arrivalInterval = 600 * time.Millisecond // time between two students' arrivals
	commandInterval = 10 * time.Minute       // time between a member's commands
)

const (
	lectureCachedEvents = 1_500_000 // less than a tenth of the events of 500 students
	maxLectureHeap      = 910 << 20 // bytes
	// concurrentReloads stands in for the front, which paces the replays of long runs. A hub alone would
	// restore every run at once. The lecture in tests/load measures the memory with the real front.
	concurrentReloads = 8
)

// The teacher and every student play a cluster with timers on for a whole lecture, and no request
// is rejected. Each page is reloaded twice, which needs the whole run: first at a time of its own, and
// then at the end, together with all other pages.
func TestLectureWithTimersRunning(t *testing.T) {
	testenv.SkipIfSample(t)
	limits, storageBytes := api.DefaultLimits(), int64(256<<20) // A server without --data has the least storage.
	limits.CachedEvents = lectureCachedEvents
	students, duration := *lectureStudents, 90*time.Minute
	if students == 0 { // The runs together are much larger than this cache, so the hub releases their histories.
		students, duration = 12, 12*time.Minute
		limits.CachedEvents = 10_000
	}
	synctest.Test(t, func(t *testing.T) {
		store, err := sqlite.Open("", storageBytes)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { store.Close() })
		reg := newRegistry(t, limits, store)
		hub := newHub(t, reg)
		code, teacherKey, err := reg.Create(Header{Title: "Week 5"})
		if err != nil {
			t.Fatal(err)
		}
		var members sync.WaitGroup
		reloadSlots := make(chan struct{}, concurrentReloads)
		end := time.Now().Add(duration + time.Duration(students)*arrivalInterval)
		for i := range students + 1 {
			members.Go(func() {
				time.Sleep(time.Duration(i) * arrivalInterval)
				key := ""
				if i == 0 {
					key = teacherKey
				}
				firstReload := time.Now().Add(duration * time.Duration(i+1) / time.Duration(students+2))
				if err := attendLecture(t, reg, hub, code, key, reloadSlots, firstReload, end); err != nil {
					t.Errorf("member %d: %v", i, err)
				}
			})
		}
		heap, peak := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}, uint64(0)
		for ; time.Since(end) < time.Minute || len(reloadSlots) > 0; time.Sleep(time.Second) {
			metrics.Read(heap)
			peak = max(peak, heap[0].Value.Uint64())
		}
		members.Wait()
		if testenv.IsLong && peak > maxLectureHeap {
			t.Errorf("the live heap reached %d MB", peak>>20)
		}
		stats, err := store.Stats()
		if err != nil || stats.Sessions != students+2 {
			t.Errorf("the store has %d records, want the class and %d runs (error: %v)", stats.Sessions, students+1, err)
		}
		t.Logf("%d students for %v: peak live heap %d MB, stored %d MB", students, duration, peak>>20, stats.Bytes>>20)
	})
}

// lectureHall is the client IP that the whole class shares.
const lectureHall = "192.0.2.1"

// attendLecture connects to the class with key, or joins it as a student if key is empty. It then
// plays a run until the last of the times at which it reloads the page, and returns the first error.
// Each reload occupies one of reloadSlots.
func attendLecture(t *testing.T, reg *Registry, hub *session.Hub, code, key string, reloadSlots chan struct{}, reloads ...time.Time) error {
	isStudent := key == ""
	if isStudent {
		err := reg.WithClass(lectureHall, code, func(c *Class) error {
			joined, err := c.Join(lectureHall, Applicant{Name: "Lynx"})
			key = joined.Key
			return err
		})
		if err != nil {
			return err
		}
	}
	member, _, err := reg.Connect(lectureHall, code, key)
	if err != nil {
		return err
	}
	defer member.Leave()
	config := sim.DefaultConfig()
	config.Nodes, config.Timers.Running = lectureNodes, true
	var s *session.Session
	err = hub.RunJob(t.Context(), member.Owner(), func(job *session.Job) (err error) {
		s, err = hub.Start(job, config)
		return err
	})
	if err == nil && isStudent {
		_, err = member.ExecuteRequest(t.Context(), SetOwnRun{Session: s.ID, ViewKey: s.ViewKey})
	}
	if err != nil {
		return err
	}
	page, _, err := s.Join(t.Context(), member.Owner(), s.Key, nil)
	if err != nil {
		return err
	}
	length := config.Nodes
	for _, reload := range reloads {
		if err := playRun(page, &length, time.Until(reload), !isStudent); err != nil {
			return err
		}
		page.Leave()
		reloadSlots <- struct{}{}
		page, err = loadPage(t, hub, member.Owner(), s.ID)
		<-reloadSlots
		if err != nil {
			return fmt.Errorf("reloading the page: %w", err)
		}
	}
	page.Leave()
	return nil
}

// loadPage joins the session with the given ID and downloads its whole run.
func loadPage(t *testing.T, hub *session.Hub, owner fairshare.Owner, id string) (*session.Participant, error) {
	s, err := hub.Session(t.Context(), owner, id)
	if err != nil {
		return nil, err
	}
	page, _, err := s.Join(t.Context(), owner, s.Key, nil)
	if err != nil {
		return nil, err
	}
	time.Sleep(time.Second) // The download takes time, during which the server must keep the run's history.
	readFrames(page)
	return page, nil
}

// playRun sends the requests of a page that plays a run of the given length for duration.
func playRun(page *session.Participant, length *int, duration time.Duration, isWatched bool) error {
	act := func(action sim.Action) error {
		done, err := page.ExecuteRequest(session.ApplyAction{Branch: 1, At: length, Action: &action})
		*length = done.Length
		readFrames(page)
		return err
	}
	start, movesLeft := time.Now(), 0
	for lastCommand := start; time.Since(start) < duration; {
		var err error
		switch {
		case time.Since(lastCommand) >= commandInterval:
			err = act(sim.Action{Do: sim.Request, Node: 1, Command: "set x 1"})
			lastCommand, movesLeft = time.Now(), 0
		case movesLeft <= 0:
			_, err = page.Lookahead(session.LookaheadRequest{Branch: 1, At: *length, Moves: lookaheadMoves})
			movesLeft = quietMoves
		default:
			moves := movesLeft
			if isWatched || time.Since(lastCommand) < changeDuration {
				moves = watchedMoves
			}
			time.Sleep(time.Duration(moves) * moveInterval)
			err = act(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: moves})
			movesLeft -= moves
		}
		if err != nil {
			return fmt.Errorf("after %v: %w", time.Since(start), err)
		}
	}
	return nil
}

func readFrames(page *session.Participant) {
	for page.Refresh(); page.Next() != nil; {
	}
}
