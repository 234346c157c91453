package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// lecture is a class whose students all come from one address.
type lecture struct {
	place
	students int
	during   time.Duration // of each of its parts
}

// How often something happens in it.
const (
	stageEvery  = 250 * time.Millisecond
	playEvery   = 3 * time.Second
	answersTake = 5 * time.Second
)

// classroom is a lecture that is under way.
type classroom struct {
	lecture
	*visitor
	Class, Key string // of its teacher
	stage      *stage
	desk       *live
	students   []*student

	steps *figures // of the stage, from the teacher to the students
	due   []time.Time
	mu    sync.Mutex // of due
	told  atomic.Int64

	counted atomic.Int64 // answers that the teacher sees
}

// student is one who joined.
type student struct {
	Key  string
	live *live
	done chan frame
	own  *live
}

// classFrame is what is read of the frames of a class.
type classFrame struct {
	frame
	At       int             `json:"at"`
	Question json.RawMessage `json:"question"`
}

// measure gives the lecture, and tells line by line how long everything took.
func (l lecture) measure(ctx context.Context, line func(what, came string)) error {
	ctx, end := context.WithCancel(ctx)
	defer end()
	room := &classroom{lecture: l, visitor: l.visitor(hallAddress), students: make([]*student, l.students), steps: newFigures()}
	events, joined, played := newFigures(), newFigures(), newFigures()
	if err := room.open(ctx, events); err != nil {
		return err
	}
	began := time.Now()
	if err := room.all(func(i int) error { return room.join(ctx, i, began, events, joined) }); err != nil {
		return fmt.Errorf("to join: %w", err)
	}
	line("students", strconv.Itoa(l.students))
	line("all join at once, each with the class and the stage open", joined.String())
	if err := room.lead(ctx); err != nil {
		return fmt.Errorf("to lead: %w", err)
	}
	line(fmt.Sprintf("a step on the stage, every %v for %v, reaches them", stageEvery, l.during), room.steps.String())
	line("its events reach them", events.String())
	answers, counted, err := room.question(ctx)
	if err != nil {
		return fmt.Errorf("to answer: %w", err)
	}
	line(fmt.Sprintf("all answer a question within %v", answersTake), answers.String())
	line("answers that the teacher sees", strconv.FormatInt(counted, 10))
	if err := room.all(func(i int) error { return room.play(ctx, i, played) }); err != nil {
		return fmt.Errorf("to play: %w", err)
	}
	line(fmt.Sprintf("all play for themselves, each every %v for %v", playEvery, l.during), fmt.Sprintf("%s, turned away: %d", played, played.away))
	bytes, err := l.memory()
	line("memory", fmt.Sprintf("%.0f MB", mega(bytes)))
	return err
}

// all has all students do something at once.
func (c *classroom) all(do func(i int) error) error {
	var group errgroup.Group
	for i := range c.students {
		group.Go(func() error { return do(i) })
	}
	return group.Wait()
}

// enter connects to the class.
func (c *classroom) enter(ctx context.Context, key string) (*live, error) {
	l, err := c.dial(ctx, "/api/classes/"+c.Class+"/live")
	if err == nil {
		err = l.hello(key, 0)
	}
	return l, err
}

// open opens the class, with a run on its stage.
func (c *classroom) open(ctx context.Context, events *figures) (err error) {
	if err := c.ask(ctx, http.MethodPost, "/api/classes", "", map[string]any{"title": "A lecture"}, c); err != nil {
		return err
	}
	if c.stage, err = newStage(ctx, c.of(c.Class, c.Key)); err != nil {
		return err
	}
	if err := c.stage.join(ctx, c.visitor, true, events); err != nil {
		return err
	}
	if c.desk, err = c.enter(ctx, c.Key); err != nil {
		return err
	}
	_ = c.desk.SetReadDeadline(time.Time{}) // it reads until the end
	go func() { _ = c.watch() }()           // whoever waits for an answer notices
	return c.show(0)
}

// watch reads what the teacher is told.
func (c *classroom) watch() error {
	for {
		text, err := c.desk.next()
		if err != nil {
			return err
		}
		var f classFrame
		if err := json.Unmarshal(text, &f); err != nil || f.Is != "class" || f.Question == nil {
			continue
		}
		var q struct{ Counts map[string]int64 }
		if err := json.Unmarshal(f.Question, &q); err != nil {
			return err
		}
		counted := int64(0)
		for _, n := range q.Counts {
			counted += n
		}
		c.counted.Store(counted)
	}
}

// show shows all students a step of the stage.
func (c *classroom) show(at int) error {
	return c.desk.WriteJSON(map[string]any{"do": "stage", "session": c.stage.ID, "viewKey": c.stage.ViewKey, "branch": 1, "at": at})
}

// join has a student join, and watch the stage.
func (c *classroom) join(ctx context.Context, i int, began time.Time, events, joined *figures) error {
	s := &student{done: make(chan frame, 1)}
	err := c.ask(ctx, http.MethodPost, "/api/classes/"+c.Class+"/people", "", map[string]any{"name": "Lynx"}, s)
	if err == nil {
		s.live, err = c.enter(ctx, s.Key)
	}
	if err == nil {
		err = c.stage.join(ctx, c.visitor, false, events)
	}
	if err != nil {
		return err
	}
	joined.note(began, "", nil)
	c.students[i] = s
	_ = s.live.SetReadDeadline(time.Time{}) // it reads until the end
	go func() { _ = c.listen(s) }()         // whoever waits for an answer notices
	return nil
}

// listen reads what a student is told.
func (c *classroom) listen(s *student) error {
	for seen := 0; ; {
		text, err := s.live.next()
		if err != nil {
			return err
		}
		var f classFrame
		if err := json.Unmarshal(text, &f); err != nil {
			return err
		}
		switch f.Is {
		case "stage":
			for ; seen < f.At; seen++ {
				c.mu.Lock()
				due := c.due[seen]
				c.mu.Unlock()
				c.steps.note(due, "", nil)
				c.told.Add(1)
			}
		case "done", "rejected":
			s.done <- f.frame
		}
	}
}

// lead has the teacher act on the stage, and show each step.
func (c *classroom) lead(ctx context.Context) error {
	end := time.Now().Add(c.during)
	var leading errgroup.Group
	leading.Go(func() error { return c.stage.act(time.Now(), end, stageEvery) })
	steps := int64(0)
	for due := time.Now(); due.Before(end); due = due.Add(stageEvery) {
		time.Sleep(time.Until(due))
		c.mu.Lock()
		c.due = append(c.due, due)
		c.mu.Unlock()
		steps++
		if err := c.show(int(steps)); err != nil {
			return err
		}
	}
	if err := leading.Wait(); err != nil {
		return err
	}
	if all := steps * int64(len(c.students)); !soon(ctx, func() bool { return c.told.Load() >= all }) {
		return fmt.Errorf("of %d steps, %d came", all, c.told.Load())
	}
	return nil
}

// request has the class do what a student asks for.
func (s *student) request(request map[string]any) error {
	request["id"] = 1
	if err := s.live.WriteJSON(request); err != nil {
		return err
	}
	select {
	case f := <-s.done:
		if f.Is != "done" {
			return f.rejection
		}
		return nil
	case <-time.After(patience):
		return errors.New("no answer came")
	}
}

// question has all students answer a question, and returns how many answers the teacher sees.
func (c *classroom) question(ctx context.Context) (answers *figures, counted int64, err error) {
	if err := c.desk.WriteJSON(map[string]any{"do": "ask", "words": "Who wins?", "find": "node"}); err != nil {
		return nil, 0, err
	}
	answers = newFigures()
	begin := time.Now().Add(time.Second)
	err = c.all(func(i int) error {
		due := begin.Add(rand.N(answersTake))
		time.Sleep(time.Until(due))
		err := c.students[i].request(map[string]any{"do": "answer", "question": 1, "answer": 1 + i%5})
		answers.note(due, "", nil)
		return err
	})
	if err == nil {
		soon(ctx, func() bool { return c.counted.Load() >= int64(len(c.students)) })
	}
	return answers, c.counted.Load(), err
}

// play has a student go on from the stage in a run of their own.
func (c *classroom) play(ctx context.Context, i int, played *figures) error {
	own, err := c.of(c.Class, c.students[i].Key).start(ctx, running(nil))
	if err != nil {
		return err
	}
	s := c.students[i]
	if s.own, err = c.connect(ctx, own, own.Key, 0); err != nil {
		return err
	}
	if err := s.request(map[string]any{"do": "work", "session": own.ID, "viewKey": own.ViewKey}); err != nil {
		return err
	}
	begin := time.Now().Add(2 * playEvery)
	for due := begin.Add(rand.N(playEvery)); due.Before(begin.Add(c.during)); due = due.Add(playEvery) {
		time.Sleep(time.Until(due))
		err := s.own.act(timed(3))
		played.note(due, "to play", err)
		if lost(err) {
			return err
		}
	}
	return nil
}
