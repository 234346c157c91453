package serversim

import (
	"bytes"
	"context"
	"encoding/json"
	"net"
	"net/http"
	"sync"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
)

// direct is somebody who talks to one server, past the balancer.
type direct struct {
	*testing.T
	*network
}

func (d direct) dial(context.Context, string, string) (net.Conn, error) { return d.network.dial() }

// post sends a request, for a member of a class if it is not "", and reads the answer.
func (d direct) post(path, member, body string, to any) {
	d.Helper()
	r, err := http.NewRequest(http.MethodPost, "http://"+host+path, bytes.NewBufferString(body))
	if err != nil {
		d.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	if member != "" {
		r.Header.Set("Raftplay-Class", member)
	}
	client := http.Client{Transport: &http.Transport{DialContext: d.dial, DisableKeepAlives: true}}
	answer, err := client.Do(r)
	if err != nil {
		d.Fatal(err)
	}
	defer answer.Body.Close()
	if err := json.NewDecoder(answer.Body).Decode(to); err != nil || answer.StatusCode != http.StatusCreated {
		d.Fatalf("%s: %s: %v", path, answer.Status, err)
	}
}

// seen is what a connection to a class or a session says.
type seen struct {
	Is, Why string
	People  json.RawMessage
}

// live is a connection that is read all the time: this network holds nothing back.
type live struct {
	*websocket.Conn
	told chan seen
}

// enter opens a live connection, which ends with the test.
func (d direct) enter(path, key string) live {
	d.Helper()
	dialer := websocket.Dialer{NetDialContext: d.dial}
	conn, _, err := dialer.Dial("ws://"+host+path+"/live", nil)
	if err != nil {
		d.Fatal(err)
	}
	l := live{conn, make(chan seen, 1000)}
	var reading sync.WaitGroup
	reading.Go(func() {
		defer close(l.told)
		for f := (seen{}); conn.ReadJSON(&f) == nil; f = (seen{}) {
			l.told <- f
		}
	})
	d.Cleanup(func() { conn.Close(); reading.Wait() })
	l.say(d.T, map[string]any{"do": "hello", "v": api.Version, "key": key})
	return l
}

func (l live) say(t *testing.T, frame map[string]any) {
	t.Helper()
	if err := l.WriteJSON(frame); err != nil {
		t.Fatal(err)
	}
}

// until reads until a frame of a kind, and what it says of people, is as wanted.
func (l live) until(t *testing.T, is string, wanted func(people string) bool) {
	t.Helper()
	for f := range l.told {
		if f.Is == is && wanted(string(f.People)) {
			return
		}
		if f.Is == "rejected" || f.Is == "goodbye" {
			t.Fatalf("%+v", f)
		}
	}
	t.Fatalf("the connection ends, and no frame %s has come", is)
}

// A teacher is connected to the first server, a student to the second, and their own run is opened at the third: the teacher sees that they
// are here, and how their run stands.
func theDesk(t *testing.T, address string) {
	at := make([]direct, 3)
	for i := range at {
		store, err := postgres.Open(address, postgrestest.Password, 64<<20)
		if err != nil {
			t.Fatal(err)
		}
		at[i] = direct{t, &network{}}
		s, err := begin(store, at[i].network)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.stop)
	}
	var class struct{ Class, Key string }
	at[0].post("/api/classes", "", `{"title":"Week 5"}`, &class)
	path := "/api/classes/" + class.Class
	var student struct{ Key string }
	at[1].post(path+"/people", "", `{"name":"Lynx"}`, &student)
	var run struct{ Session, Key, ViewKey string }
	at[1].post("/api/sessions", class.Class+" "+student.Key, `{}`, &run)

	whatever := func(string) bool { return true }
	teacher, learns, own := at[0].enter(path, class.Key), at[1].enter(path, student.Key), at[2].enter("/api/sessions/"+run.Session, run.Key)
	learns.say(t, map[string]any{"do": "work", "id": 1, "session": run.Session, "viewKey": run.ViewKey})
	learns.until(t, "done", whatever)
	own.until(t, "welcome", whatever)
	own.say(t, map[string]any{"do": "act", "id": 1, "branch": 1, "at": 3, "action": map[string]any{"do": "campaign", "node": 2}})
	own.until(t, "done", whatever)
	teacher.until(t, "people", func(people string) bool {
		var all []struct {
			Here bool
			Says string
		}
		if err := json.Unmarshal([]byte(people), &all); err != nil {
			t.Fatal(err)
		}
		return len(all) == 1 && all[0].Here && all[0].Says == "N-2 asks for votes in term 1"
	})
}
