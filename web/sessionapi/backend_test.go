package sessionapi_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/api"
	"raftplay/web/backend"
	"raftplay/web/webtest"
)

// A worker process trusts the front, so a request without a valid key must never reach the backend.
func TestFrontChecksTheKeyOfEverySessionRoute(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, other := s.Start(`{}`), s.Start(`{}`)
	s.Intercept(webtest.Interceptor{
		OnServe: func(_ backend.Backend, _ http.ResponseWriter, r *http.Request, _ backend.Call) {
			t.Errorf("%s %s reached the backend", r.Method, r.URL.Path)
		},
		OnJoin: func(context.Context, backend.Backend, backend.Call) (backend.Connection, []byte, error) {
			return nil, nil, api.Errorf(api.Internal, "the connection reached the backend")
		},
	})
	for _, key := range []string{"", "wrong", other.Key} {
		for _, route := range backend.Routes {
			path := "/api" + strings.Replace(route.Pattern, "{id}", keys.Session, 1)
			if !strings.Contains(path, keys.Session) {
				continue
			}
			if status, text := s.Request(route.Method, path, key, `{}`); status != http.StatusForbidden {
				t.Errorf("%v with the key %q: status %d, %s", route, key, status, text)
			}
		}
		p := &webtest.SessionClient{Conn: s.Dial(keys.Session), T: t}
		p.Write(map[string]any{"do": "hello", "version": api.Version, "key": key})
		if message, code := p.WaitClosed(); code != api.CloseNotAllowed {
			t.Errorf("the key %q: closed with %d, %q", key, code, message)
		}
	}
}

func TestFrontForgetsDeletedSession(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	s.Request(http.MethodDelete, "/api/sessions/"+keys.Session, keys.Key, nil)
	if status, text := s.Request(http.MethodGet, "/api/sessions/"+keys.Session, "wrong", nil); status != http.StatusNotFound {
		t.Errorf("status %d, %s", status, text)
	}
}

// A client's second search waits for its first one, and is preceded by its position. The first one is
// preempted after its turn, and an error then arrives as a line.
func TestSecondSearchIsQueued(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		s.InterceptServe(func(inner backend.Backend, w http.ResponseWriter, r *http.Request, call backend.Call) {
			if r.ContentLength != int64(len(webtest.EndlessSearch)) {
				inner.Serve(w, r, call)
				return
			}
			w.Header().Set("Content-Type", backend.SearchContentType)
			fmt.Fprintln(w, `{"progress":{}}`)
			<-call.Preempted
		})
		_, endFirst := s.StartSearch(t.Context(), keys, webtest.EndlessSearch)
		defer endFirst()
		enqueue := func() (*json.Decoder, func()) {
			lines, end := s.StartSearch(t.Context(), keys, `{"branch":7}`)
			var line backend.SearchLine
			if err := lines.Decode(&line); err != nil || line.Progress == nil || line.Progress.Position != 1 {
				t.Fatalf("got %+v and the error %v, want position 1", line, err)
			}
			return lines, end
		}
		_, abandon := enqueue()
		abandon()
		synctest.Wait()
		lines, end := enqueue() // It is first in line only if the abandoned search has left the queue.
		defer end()
		var last backend.SearchLine
		waited := webtest.Measure(func() {
			// The front repeats the position at the ping interval, which is as long as a turn.
			for last.Error == nil && last.Result == nil {
				last = backend.SearchLine{}
				if err := lines.Decode(&last); err != nil {
					t.Fatal(err)
				}
			}
		})
		if waited != 10*time.Second || last.Error == nil || last.Error.Code != api.NotFound {
			t.Errorf("got %+v after %v, want an error about the branch after one turn", last, waited)
		}
	})
}

// A join can wait for a long time, and must not hold its place for a client that has left.
func TestJoinIsCanceledWhenClientDisconnects(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys, cause := s.Start(`{}`), make(chan error, 1)
		s.Intercept(webtest.Interceptor{OnJoin: func(ctx context.Context, _ backend.Backend, _ backend.Call) (backend.Connection, []byte, error) {
			ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
			defer cancel()
			<-ctx.Done()
			cause <- ctx.Err()
			return nil, nil, ctx.Err()
		}})
		p := &webtest.SessionClient{Conn: s.Dial(keys.Session), T: t}
		p.Write(map[string]any{"do": "hello", "version": api.Version, "key": keys.Key})
		p.Close()
		if err := <-cause; err != context.Canceled {
			t.Errorf("the join ended with %v", err)
		}
	})
}

// forgetfulConnection is a connection that does not know the outcome of the request with the ID 1.
type forgetfulConnection struct{ backend.Connection }

func (c forgetfulConnection) Execute(frame []byte, lockReason string) backend.Response {
	if bytes.Contains(frame, []byte(`"id":1`)) {
		return backend.Response{}
	}
	return c.Connection.Execute(frame, lockReason)
}

func TestResponseWithoutFrameIsNotSent(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	s.Intercept(webtest.Interceptor{OnJoin: func(ctx context.Context, inner backend.Backend, call backend.Call) (backend.Connection, []byte, error) {
		conn, welcome, err := inner.Join(ctx, call, backend.Hello{})
		return forgetfulConnection{conn}, welcome, err
	}})
	p := s.Open(keys.Session, keys.Key, nil)
	for id := range 2 {
		p.Write(map[string]any{"do": "name", "id": id + 1, "branch": 1, "name": "mine"})
	}
	if f := p.ReadUntil("done"); f.ID != 2 { // An empty frame would fail the test.
		t.Errorf("got %+v", f)
	}
}
