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
	"raftplay/web/webtest"
)

// student is a test client that joins a class and keeps changing its answer to the open question.
type student struct {
	Key, Name string

	acknowledged int // The last answer that the server acknowledged.
	sent         int // The last answer that the student sent.
}

// connectToClass opens the WebSocket of the class with the given code.
func connectToClass(address, code, key string) (*websocket.Conn, error) {
	return dialWebSocket(address+"/api/classes/"+code, key, nil)
}

// classFrame holds the fields of a class WebSocket frame that the test reads.
type classFrame struct {
	Type, Message string
	ID            int
	Self          struct{ Name string }
	Question      json.RawMessage
}

// readClassFrame reads frames until one of the given kind arrives. It returns an error that wraps
// errRejected if the server rejects a request or says goodbye.
func readClassFrame(conn *websocket.Conn, kind string) (f classFrame, err error) {
	for f.Type != kind && err == nil {
		f = classFrame{}
		if err = conn.ReadJSON(&f); f.Type == "rejected" || f.Type == "goodbye" {
			err = fmt.Errorf("%w: %s", errRejected, f.Message)
		}
	}
	return f, err
}

// answerUntilDisconnected joins or rejoins the class and checks that the server still has the
// student's last answer. It then submits answers until the connection fails, calling onAck after
// each acknowledgment.
func (s *student) answerUntilDisconnected(address, code string, onAck func()) error {
	if s.Key == "" {
		if err := postJSON(address+"/api/classes/"+code+"/students", `{"name":"Lynx"}`, s); err != nil {
			return err
		}
	}
	conn, err := connectToClass(address, code, s.Key)
	if err != nil {
		return err
	}
	defer conn.Close()
	f, err := readClassFrame(conn, "class")
	if err != nil {
		return err
	}
	var question struct{ OwnAnswer int }
	if err := json.Unmarshal(f.Question, &question); err != nil {
		return fmt.Errorf("%w: the question was lost: %v", errRejected, err)
	}
	if f.Self.Name != s.Name || question.OwnAnswer != s.acknowledged && question.OwnAnswer != s.sent {
		return fmt.Errorf("%w: got student %s with answer %d, want %s with answer %d", errRejected, f.Self.Name, question.OwnAnswer, s.Name, s.acknowledged)
	}
	for {
		s.sent = s.sent%9 + 1
		if err := conn.WriteJSON(map[string]any{"do": "answer", "id": 1, "question": 1, "answer": s.sent}); err != nil {
			return err
		}
		if _, err := readClassFrame(conn, "done"); err != nil {
			return err
		}
		s.acknowledged = s.sent
		onAck()
	}
}

// A server that is killed at a random moment must not lose any student or acknowledged answer.
func TestKilledServerKeepsClassAnswers(t *testing.T) {
	testenv.SkipIfShort(t)
	program, dir := executable(t), filepath.Join(t.TempDir(), "data")
	rng := rand.New(rand.NewPCG(1, 5))
	students := make([]student, 20)
	var class struct{ Class, Key string }
	total := atomic.Int64{}
	for round := range *kills {
		server := webtest.StartProcess(t, program, "--data", dir)
		if class.Key == "" {
			if err := postJSON(server.URL+"/api/classes", `{"title":"Week 5"}`, &class); err != nil {
				t.Fatal(err)
			}
			teacher, err := connectToClass(server.URL, class.Class, class.Key)
			if err == nil {
				err = teacher.WriteJSON(map[string]any{"do": "ask", "prompt": "Which node wins the election?", "answerKind": "node"})
			}
			if err == nil {
				_, err = readClassFrame(teacher, "done")
			}
			if err != nil {
				t.Fatal(err)
			}
			teacher.Close()
		}
		acksUntilKill := atomic.Int64{}
		acksUntilKill.Store(int64(40 + rng.IntN(100)))
		kill := sync.OnceFunc(server.Kill)
		var wait sync.WaitGroup
		for i := range students {
			wait.Go(func() {
				err := students[i].answerUntilDisconnected(server.URL, class.Class, func() {
					total.Add(1)
					if acksUntilKill.Add(-1) < 0 {
						kill()
					}
				})
				if strings.Contains(err.Error(), errRejected.Error()) {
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
		t.Errorf("only %d answers were acknowledged, want at least 100 for a meaningful test", total.Load())
	}
}
