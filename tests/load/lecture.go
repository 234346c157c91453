package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// lectureConfig describes the heaviest honest use of a server. The students follow their teacher, build long runs
// of their own, and then all reload their pages at once.
//
// The lecture is compressed in time. A run has as many events as after 90 minutes, but they come from a few large
// actions instead of thousands of small ones. The store therefore holds fewer changes than after a real lecture.
type lectureConfig struct {
	students int
	events   int // The length of each student's run.
}

const (
	followedEvents = 300  // The length of the teacher's run.
	movesPerAction = 1000 // The size of a student's actions.
	// concurrentActions is the number of students who act at once. In a real lecture, the actions are small and
	// spread out, so the compression must not add a peak of its own.
	concurrentActions = 4
	lectureTimeout    = time.Hour
)

// lecture is the state of a simulated lecture.
type lecture struct {
	lectureConfig
	classroom
	students []*lectureStudent
	retries  atomic.Int64 // The number of times that a page had to reconnect.
}

// measure runs the lecture on a new server, and calls emit with the results. It returns an error if a student
// cannot continue, the server kills a worker process, or it exceeds its memory limit.
func (c lectureConfig) measure(ctx context.Context, binary string, settings serverSettings, emit func(label, value string)) error {
	server, err := launchServer(binary, settings, nil)
	if err != nil {
		return err
	}
	defer server.stop()
	ctx, cancel := context.WithTimeout(ctx, lectureTimeout)
	defer cancel()
	var received atomic.Int64
	school := newAPIClientWithDialer(newCountingDialer(&received), server.base, lectureHallIP)
	school.frameTimeout = lectureTimeout // A page waits for as long as its connection is open.

	l := &lecture{lectureConfig: c, students: make([]*lectureStudent, c.students)}
	loads := newLatencyStats()
	emit("students, events in each run", fmt.Sprintf("%d, %d (compressed into actions of up to %d moves)", c.students, c.events, movesPerAction))
	var kills killCounts
	for _, phase := range []struct {
		name string
		run  func() error
	}{
		{"following the teacher", func() error { return l.follow(ctx, school) }},
		{"playing their own runs", func() error { return l.play(ctx) }},
		{"reloading until everyone has all events", func() error { return l.reload(ctx, loads) }},
	} {
		start, peakMemory := time.Now(), server.watchMemory(settings.memoryLimit)
		err := phase.run()
		took, peak := time.Since(start), peakMemory()
		receivedBytes := received.Swap(0)
		if peak > settings.memoryLimit {
			return fmt.Errorf("%s: the server exceeded its memory limit with %.0f MB", phase.name, megabytes(float64(peak)))
		}
		var killsErr error
		kills, killsErr = scrapeKills(server.base)
		emit(phase.name, fmt.Sprintf("%s, %.1f MB on the wire, peak memory %.0f MB; so far, kills %s and reconnects %d",
			formatDuration(took), megabytes(float64(receivedBytes)), megabytes(float64(peak)), kills, l.retries.Load()))
		if err := errors.Join(err, killsErr); err != nil {
			return fmt.Errorf("%s: %w", phase.name, err)
		}
	}
	emit("time for one page to reload (p50 / p99 / max)", loads.String())
	if len(kills) > 0 {
		return fmt.Errorf("the server killed worker processes during honest use (%s)", kills)
	}
	return nil
}

// forEachStudent calls do for every student, with at most limit calls running at once. It stops at the first error.
func (l *lecture) forEachStudent(limit int, do func(*lectureStudent) error) error {
	group, failed := errgroup.WithContext(context.Background())
	group.SetLimit(limit)
	for _, s := range l.students {
		if failed.Err() == nil {
			group.Go(func() error { return do(s) })
		}
	}
	return group.Wait()
}

// follow creates the class, has the students join it, and plays the teacher's run until all of them have received it.
func (l *lecture) follow(ctx context.Context, school *apiClient) (err error) {
	if l.classroom, err = school.createClassroom(ctx); err != nil {
		return err
	}
	teacher, err := openOwnPage(ctx, l.teacher)
	if err != nil {
		return err
	}
	if err := l.present(ctx, teacher.session); err != nil {
		return err
	}
	var followers errgroup.Group
	if err := forEachParallel(len(l.students), func(i int) error {
		member, err := school.enroll(ctx, l.Class)
		if err != nil {
			return err
		}
		s := &lectureStudent{classmate: member, lecture: l}
		l.students[i] = s
		if err := s.openPage(ctx); err != nil {
			return err
		}
		stage, err := s.connectToSession(teacher.session, teacher.session.ViewKey)
		if err == nil {
			followers.Go(func() error { return stage.receiveEvents(followedEvents) })
		}
		return err
	}); err != nil {
		return err
	}
	for ; len(teacher.events) < followedEvents; sleep(ctx, teacherStepInterval) {
		if err := teacher.extendRun(len(teacher.events)+1, 10); err != nil {
			return err
		}
	}
	go teacher.conn.discardFrames()
	return followers.Wait()
}

// play extends all runs in rounds, so that they grow together as in a real lecture.
func (l *lecture) play(ctx context.Context) error {
	if err := l.forEachStudent(concurrentActions, func(s *lectureStudent) error { return s.startOwnRun(ctx) }); err != nil {
		return err
	}
	var isUnfinished atomic.Bool
	for isUnfinished.Store(true); isUnfinished.Swap(false); {
		if err := l.forEachStudent(concurrentActions, func(s *lectureStudent) error {
			if s.length >= l.events {
				return nil
			}
			isUnfinished.Store(true)
			return s.playMoves(min(movesPerAction, (l.events-s.length+1)/2)) // A move causes about two events.
		}); err != nil {
			return err
		}
	}
	return nil
}

// reload has all students reload their pages at once, and records in loads when each one has all of its events again.
func (l *lecture) reload(ctx context.Context, loads *latencyStats) error {
	start := time.Now()
	return l.forEachStudent(len(l.students), func(s *lectureStudent) error {
		err := s.reload(ctx)
		loads.record(start, "reload", err)
		return err
	})
}

// newCountingDialer returns a dialer whose connections add the number of bytes that they read to received.
func newCountingDialer(received *atomic.Int64) dialFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return countingConn{conn, received}, nil
	}
}

// countingConn is a connection that counts the bytes that it reads.
type countingConn struct {
	net.Conn
	received *atomic.Int64
}

func (c countingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.received.Add(int64(n))
	return n, err
}
