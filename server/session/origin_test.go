package session

import (
	"errors"
	"fmt"
	"testing"

	"raftplay/server/api"
)

// What is kept and cannot be read does not open, and says why. It stays as it is.
func TestUnreadableSessions(t *testing.T) {
	const head = `{"v":1,"engine":"1","key":"k","viewKey":"w","config":{}}`
	for _, c := range []struct{ head, change, why string }{
		{`{"v":2,"key":"k","viewKey":"w","config":{}}`, `{}`, "version 2, and this program knows 1"},
		{`{"v":1,"config":{}}`, `{}`, "no keys"},
		{`{"v":1,"engine":"7","key":"k","viewKey":"w"}`, `{}`, "cannot begin again as it did with engine 7; this is engine 3: it has no configuration"},
		{`{"v":1,"engine":"7","key":"k","viewKey":"w","config":{"rules":{"magic":true}}}`, `{}`, `engine 7; this is engine 3: unknown rule "magic"`},
		{head, `{"v":9}`, "change 1 of the session cannot be read: it has version 9, and this program knows those up to 2"},
		{head, `{"v":1,"branch":2,"name":"x"}`, "there is no branch 2: the session has 1"},
		{head, `{"v":1,"branch":1}`, "it says nothing that can be done"},
		{head, `{"v":1,"branch":1,"fork":9,"action":{"do":"campaign","node":1}}`, "there is no event 9 to start a branch at"},
		{head, `{"v":1,"branch":1,"fork":-1,"action":{"do":"campaign","node":1}}`, "there is no event -1 to start a branch at"},
		{head, `{"v":3,"branch":1,"name":"x"}`, "version 3, and this program knows those up to 2"},
		{head, `{"branch":1,"name":"x"}`, "version 0, and this program knows those up to 2"},
		{`{"v":1,"key":"k","config":{}}`, `{}`, "no keys"},
		{`{"v":1,"viewKey":"w","config":{}}`, `{}`, "no keys"},
		{`{"v":1,"key":"k","viewKey":"w","config":{"nodes":99}}`, `{}`, "from 1 to 15"},
		{`{"v":1,"key":"k","viewKey":"w","run":{"engine":"1","config":{"nodes":99}}}`, `{}`, "from 1 to 15"},
		{`no JSON`, `{}`, "cannot be read"},
		{`{"v":1,"key":"k","viewKey":"w","source":"title: ["}`, `{}`, "cannot be read"},
	} {
		h := newHub(func(l *api.Limits) { l.Nodes = 9 })
		if err := errors.Join(h.Store.Create("a", "", []byte(c.head)), h.Store.Append("a", 0, []byte(c.change))); err != nil {
			t.Fatal(err)
		}
		if _, err := h.Session("", "a"); api.CodeOf(err) != api.Impossible || !errorSays(err, c.why) {
			t.Errorf("%s: %v", c.head, err)
		}
		if _, changes, err := h.Store.Read("a", 0); err != nil || len(changes) != 1 {
			t.Errorf("%s: %d changes are left: %v", c.head, len(changes), err)
		}
		if places, _ := h.places.Used(""); places != 0 {
			t.Errorf("%s: %d places are taken", c.head, places)
		}
		h.Close()
	}
}

// Whatever is found in the store, taking up a session does not break the server.
func FuzzEntry(f *testing.F) {
	head := `{"v":1,"engine":"1","key":"k","viewKey":"w","config":{}}`
	source := `{"v":1,"key":"k","viewKey":"w","file":"a.yaml","source":` + fmt.Sprintf("%q", failing) + `}`
	for _, change := range []string{
		`{"v":1,"branch":1,"action":{"do":"campaign","node":1},"length":5}`,
		`{"v":1,"branch":1,"fork":-1,"action":{"do":"campaign","node":1}}`,
		`{"v":1,"branch":1,"fork":99,"action":{"do":"campaign","node":200}}`,
		`{"v":1,"branch":1,"fork":0,"action":{"do":"run","policy":"timed","count":-5}}`,
		`{"v":1,"branch":1,"steps":1000000000}`,
		`{"v":2,"branch":1,"action":{"do":"campaign","node":1},"length":5,"digest":"Av____________"}`,
		`{"v":2,"found":[{"was":1,"length":3},{"was":1,"length":9},{"was":-7,"length":-1}]}`,
		`{"v":1,"branch":0,"name":"x"}`, `{"v":1,"branch":1,"name":"x","length":3}`, `{"v":1,"branch":1}`, `null`, ``, `[]`,
	} {
		f.Add([]byte(head), []byte(change))
		f.Add([]byte(source), []byte(change))
	}
	f.Add([]byte(`{"v":1,"key":"k","viewKey":"w","run":{"engine":"1","config":{"nodes":3},"actions":[{"do":"campaign","node":1}],"at":-4,"hash":"x"}}`), []byte(`{}`))
	f.Add([]byte(`{"v":1,"key":"k","viewKey":"w","config":{"nodes":2000000}}`), []byte(`{}`))
	h := newHub(func(l *api.Limits) { l.Events = 2000 })
	f.Cleanup(h.Close)
	f.Fuzz(func(t *testing.T, head, change []byte) {
		began, err := readOrigin(head)
		if err != nil {
			return
		}
		s, err := newSession(h, nil, "a", began)
		if err != nil {
			return
		}
		again := newRepetition(s, nil)
		for range 2 {
			if again.take(change) != nil {
				return
			}
		}
		again.settle()
		for i, b := range s.branches {
			if b.id != i+1 || b.length() != b.run.Journal().Len() {
				t.Fatalf("branch %d has the id %d and %d events of %d", i+1, b.id, b.length(), b.run.Journal().Len())
			}
		}
	})
}
