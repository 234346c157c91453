package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"
)

// The attacks in this file use inputs that are small, but take a worker process very long to compute.

// scenarioSource returns a scenario with the given top-level settings and steps, which are YAML.
func scenarioSource(settings string, steps ...string) string {
	return "title: Attack\n" + settings + "\nsteps:\n  - " + strings.Join(steps, "\n  - ") + "\n"
}

// repeatSteps returns a step that repeats a comma-separated list of steps.
func repeatSteps(count int, steps string) string {
	return fmt.Sprintf("repeat: {count: %d, steps: [%s]}", count, steps)
}

// fillLogs returns steps that give each of the first nodes a log of 1,900 entries, which is just below the
// limit of a live run.
func fillLogs(nodes int) (steps []string) {
	for node := 1; node <= nodes; node++ {
		half := fmt.Sprintf("edit: {node: N-%d, append: [{term: 1, count: 950}]}", node)
		steps = append(steps, fmt.Sprintf("edit: {node: N-%d, term: 1}", node), half, half)
	}
	return steps
}

// playScenario creates a session from source, connects to it and plays the scenario to its end.
func (v *apiClient) playScenario(ctx context.Context, source string) (*liveSession, *liveConn, error) {
	s, err := v.createSession(ctx, map[string]any{"source": source})
	if err != nil {
		return nil, nil, err
	}
	l, err := v.connect(ctx, s, s.Key, 0)
	if err != nil {
		return nil, nil, err
	}
	if err := l.call(map[string]any{"do": "script", "branch": 1, "to": "end"}); err != nil {
		l.disconnect()
		return nil, nil, err
	}
	return s, l, nil
}

// slowChallenge is quick to set up. Its goal is never reached, and each check of it compares the long logs
// of all triples of nine nodes.
var slowChallenge = scenarioSource("nodes: 9\ntimers: {mode: running}\nnetwork: {lossPercent: 100}", fillLogs(9)...) + `challenge:
  difficulty: 1
  goal: Reach a very high term.
  allowed: {timeout: any}
  stars: [1, 2, 3]
  successMessage: Done.
  solution: [timeout: N-1]
  conditions:
` + strings.Repeat(`    - description: The logs match.
      expect: {term: {some: at least 2}, every: [A, B, C], log: {A: same as C, B: same as C, C: same as A}}
`, 9) + `    - description: The term is very high.
      expect: {term: {N-1: 99999}}
`

// playSlowChallenge has client play 20,000 moves of slowChallenge, whose goal is checked after every event. It
// disconnects when the request has ended, or after patience.
func (a *attacker) playSlowChallenge(ctx context.Context, client *apiClient, patience time.Duration) (*liveSession, error) {
	s, l, err := client.playScenario(ctx, slowChallenge)
	if a.record(ctx, "goals", err) != nil {
		return nil, err
	}
	return s, playSlowMoves(l, patience)
}

// playSlowMoves requests the moves of [attacker.playSlowChallenge] on l, and then disconnects.
func playSlowMoves(l *liveConn, patience time.Duration) error {
	defer l.disconnect()
	l.timeout = patience
	return l.act(timedAction(20_000))
}

func (a *attacker) checkSlowGoals(ctx context.Context) {
	runWorkers(ctx, 3, func(int) error {
		_, err := a.playSlowChallenge(ctx, a.apiClient, time.Hour)
		return err
	})
}

func (a *attacker) abandonSlowGoals(ctx context.Context) {
	students := a.enrollStudents(ctx, 4)
	runWorkers(ctx, len(students), func(i int) error {
		_, err := a.playSlowChallenge(ctx, students[i], time.Second)
		return err
	})
}

func (a *attacker) swarmClass(ctx context.Context) {
	students := a.enrollStudents(ctx, 64)
	runWorkers(ctx, len(students), func(i int) error {
		_, err := a.playSlowChallenge(ctx, students[i], time.Hour)
		return err
	})
}

// poisonClassmates simulates the attacker's victims. They press Play three seconds apart, and their pages reconnect
// after a kill. The counter "victims back" reports how many could open the run again.
func (a *attacker) poisonClassmates(ctx context.Context) {
	var victims sync.WaitGroup
	defer victims.Wait()
	for _, victim := range a.enrollStudents(ctx, 10) {
		victims.Go(func() {
			s, err := a.playSlowChallenge(ctx, victim, time.Hour)
			if s == nil || !isConnLost(err) {
				return
			}
			l, err := victim.reconnectAfter(ctx, err, s.path("/live"), victim.accessToken(s.Key), 0)
			if a.record(ctx, "victims back", err) == nil {
				l.discardFrames()
			}
		})
		sleep(ctx, 3*time.Second)
	}
}

// pileUpLinks sends requests that each need much memory once they are decoded, and that have to wait.
func (a *attacker) pileUpLinks(ctx context.Context) {
	s, l, err := a.playScenario(ctx, scenarioSource("nodes: 1", repeatSteps(24_000, "pause: N-1, resume: N-1")))
	var link string
	if err == nil {
		l.disconnect()
		link, err = a.createLink(ctx, s)
	}
	// The first challenge opens before the links, because they use up the attacker's rate limit.
	var firstChallenge *liveConn
	if err == nil {
		_, firstChallenge, err = a.playScenario(ctx, slowChallenge)
	}
	if err != nil {
		a.count("setup failed: "+err.Error(), 1)
		return
	}
	a.count("goals", 1)
	runWorkers(ctx, 1+300, func(worker int) error {
		if worker == 0 && firstChallenge != nil {
			defer func() { firstChallenge = nil }()
			return playSlowMoves(firstChallenge, time.Hour)
		}
		if worker == 0 {
			_, err := a.playSlowChallenge(ctx, a.apiClient, time.Hour)
			return err
		}
		_, err := a.createSession(ctx, map[string]any{"link": link})
		return a.record(ctx, "links", err)
	})
}

// A run for a "Why not?" attack writes keyBatches times keysPerBatch different keys.
const keyBatches, keysPerBatch = 6, 250

// keyCommands returns the commands of the given batch.
func keyCommands(batch int) (commands []string) {
	for key := range keysPerBatch {
		commands = append(commands, fmt.Sprintf("set %x 1", batch*keysPerBatch+key))
	}
	return commands
}

func (a *attacker) askAboutScenarios(ctx context.Context) {
	steps := []string{"edit: {node: N-1, term: 1}"}
	for batch := range keyBatches {
		steps = append(steps, "edit: {node: N-1, append: [1 "+strings.Join(keyCommands(batch), ", 1 ")+"]}")
	}
	runWorkers(ctx, 40, func(int) error {
		_, l, err := a.playScenario(ctx, scenarioSource("nodes: 1", steps...))
		if a.record(ctx, "sessions", err) != nil {
			return err
		}
		defer l.disconnect()
		return a.askAfterRestarts(ctx, l)
	})
}

func (a *attacker) askAboutLiveRuns(ctx context.Context) {
	edits := []map[string]any{{"term": 1}}
	for batch := range keyBatches {
		var entries []map[string]any
		for _, command := range keyCommands(batch) {
			entries = append(entries, map[string]any{"term": 1, "command": command})
		}
		edits = append(edits, map[string]any{"append": entries})
	}
	runWorkers(ctx, 40, func(int) error {
		_, l, err := a.openSession(ctx, map[string]any{"nodes": 1})
		if a.record(ctx, "sessions", err) != nil {
			return err
		}
		defer l.disconnect()
		for _, edit := range edits {
			if err := l.act(map[string]any{"do": "edit", "node": 1, "edit": edit}); err != nil {
				return a.record(ctx, "edits", err)
			}
		}
		return a.askAfterRestarts(ctx, l)
	})
}

// askAfterRestarts makes the only node apply its log three times. It then asks "Why not?" until the connection
// is lost. Each answer needs a copy of the run.
func (a *attacker) askAfterRestarts(ctx context.Context, l *liveConn) error {
	for range 3 {
		for _, action := range []string{"timeout", "crash", "restart"} {
			if err := l.act(map[string]any{"do": action, "node": 1}); err != nil {
				return a.record(ctx, "restarts", err)
			}
		}
	}
	at := l.length
	return a.repeat(ctx, "questions", func() error {
		return l.call(map[string]any{"do": "explain", "branch": 1, "at": at, "question": map[string]any{"topic": "leader"}})
	})
}
