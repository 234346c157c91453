package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/tests/testenv"
)

// student is one who joined a class and answers its question again and again.
type student struct {
	Key, Name string

	answer int // the last that was answered for
	asked  int // the last that was sent
}

// enterClass connects to a class.
func enterClass(address, code, key string) (*websocket.Conn, error) {
	return connect(address+"/api/classes/"+code, key, nil)
}

// classFrame is what is read of a class's frames.
type classFrame struct {
	Is, Why  string
	ID       int
	Me       struct{ Name string }
	Question json.RawMessage
}

// until reads up to a frame of this kind.
func until(live *websocket.Conn, kind string) (f classFrame, err error) {
	for f.Is != kind && err == nil {
		f = classFrame{}
		if err = live.ReadJSON(&f); f.Is == "rejected" || f.Is == "goodbye" {
			err = fmt.Errorf("%w: %s", errNo, f.Why)
		}
	}
	return f, err
}

// attend comes back to the class, looks whether the last answer is there, and goes on until the server
// is gone.
func (s *student) attend(address, code string, answered func()) error {
	if s.Key == "" {
		if err := post(address+"/api/classes/"+code+"/people", `{"name":"Lynx"}`, s); err != nil {
			return err
		}
	}
	live, err := enterClass(address, code, s.Key)
	if err != nil {
		return err
	}
	defer live.Close()
	f, err := until(live, "class")
	if err != nil {
		return err
	}
	var question struct{ Mine int }
	if err := json.Unmarshal(f.Question, &question); err != nil {
		return fmt.Errorf("%w: the question is lost: %v", errNo, err)
	}
	if f.Me.Name != s.Name || question.Mine != s.answer && question.Mine != s.asked {
		return fmt.Errorf("%w: %s has answered %d: it was %s, and %d", errNo, f.Me.Name, question.Mine, s.Name, s.answer)
	}
	for {
		s.asked = s.asked%9 + 1
		if err := live.WriteJSON(map[string]any{"do": "answer", "id": 1, "question": 1, "answer": s.asked}); err != nil {
			return err
		}
		if _, err := until(live, "done"); err != nil {
			return err
		}
		s.answer = s.asked
		answered()
	}
}

// A server that is killed at any moment has lost nobody who joined a class, and no answer.
func TestKilledServersLoseNoAnswers(t *testing.T) {
	testenv.SkipIfShort(t)
	program, dir := executable(t), filepath.Join(t.TempDir(), "data")
	chance := rand.New(rand.NewPCG(1, 5))
	students := make([]student, 20)
	var class struct{ Class, Key string }
	total := atomic.Int64{}
	for round := range *kills {
		server := launch(t, program, "-data", dir)
		if class.Key == "" {
			if err := post(server.address+"/api/classes", `{"title":"Week 5"}`, &class); err != nil {
				t.Fatal(err)
			}
			teacher, err := enterClass(server.address, class.Class, class.Key)
			if err == nil {
				err = teacher.WriteJSON(map[string]any{"do": "ask", "words": "Who wins?", "find": "node"})
			}
			if err == nil {
				_, err = until(teacher, "done")
			}
			if err != nil {
				t.Fatal(err)
			}
			teacher.Close()
		}
		left := atomic.Int64{}
		left.Store(int64(40 + chance.IntN(100)))
		kill := sync.OnceFunc(func() { server.kill(t) })
		var wait sync.WaitGroup
		for i := range students {
			wait.Go(func() {
				err := students[i].attend(server.address, class.Class, func() {
					total.Add(1)
					if left.Add(-1) < 0 {
						kill()
					}
				})
				if strings.Contains(err.Error(), errNo.Error()) {
					t.Errorf("round %d, student %d: %v", round, i, err)
					kill()
				}
			})
		}
		wait.Wait()
		kill()
		if t.Failed() {
			return
		}
	}
	if total.Load() < 100 {
		t.Errorf("only %d answers were answered for: the test says little", total.Load())
	}
}
