package session

import (
	"errors"
	"fmt"
	"testing"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// A session with invalid stored data fails to load with a specific error, and its data is left
// untouched.
func TestInvalidStoredSessionFailsToLoad(t *testing.T) {
	skipOnPostgres(t, "decoding does not depend on the store, and each case would need its own database")
	const head = `{"version":3,"behaviorVersion":"1.0","key":"k","viewKey":"w","config":{}}`
	for _, c := range []struct{ head, change, wantErr string }{
		{`{"v":1,"engine":"1","key":"k","viewKey":"w","config":{}}`, `{"v":1,"branch":1,"name":"x"}`, "because it has an unsupported version"},
		{`{"version":1,"behaviorVersion":"6","key":"k","viewKey":"w","config":{}}`, `{}`, "because it has an unsupported version"},
		{`{"version":4,"key":"k","viewKey":"w","config":[]}`, `{}`, "because it has an unsupported version"},
		{head, `{"version":4,"branch":1,"name":"x"}`, "because it has an unsupported version"},
		{head, `{"version":3,"branch":1,"action":{"do":"partition","groups":[2,4]}}`,
			"unsupported version (in a stored action, groups is [2,4]"},
		{head, `{"version":3,"branch":1,"whatIf":{"actions":[{"do":"run","until":{"when":"sent","type":5}}]}}`,
			"unsupported version (in a stored action, until.type is 5"},
		{`{"version":3,"key":"k","viewKey":"w","run":{"actions":[{"do":"force","nodes":6}]}}`, `{}`,
			"unsupported version (in a stored action, nodes is 6"},
		{`{"version":3,"config":{}}`, `{}`, "keys are missing"},
		{`{"version":3,"behaviorVersion":"7.0","key":"k","viewKey":"w"}`, `{}`,
			"created with behavior version 7.0 and cannot be restored with version 1.0: the configuration is missing"},
		{`{"version":3,"behaviorVersion":"7.0","key":"k","viewKey":"w","config":{"rules":{"magic":true}}}`, `{}`,
			`version 7.0 and cannot be restored with version 1.0: unknown rule "magic"`},
		{head, `{"version":3,"branch":2,"name":"x"}`, "branch 2 does not exist (the session has 1)"},
		{head, `{"version":3,"branch":1}`, "has no action, steps or name"},
		{head, `{"version":3,"branch":1,"fork":9,"action":{"do":"campaign","node":1}}`, "cannot branch at event 9"},
		{head, `{"version":3,"branch":1,"fork":-1,"action":{"do":"campaign","node":1}}`, "cannot branch at event -1"},
		{`{"version":3,"key":"k","config":{}}`, `{}`, "keys are missing"},
		{`{"version":3,"viewKey":"w","config":{}}`, `{}`, "keys are missing"},
		{`{"version":3,"key":"k","viewKey":"w","config":{"nodes":99}}`, `{}`, "from 1 to 15"},
		{`{"version":3,"key":"k","viewKey":"w","run":{"behaviorVersion":"1.0","config":{"nodes":99}}}`, `{}`, "from 1 to 15"},
		{`not JSON`, `{}`, "header is invalid"},
		{`{"version":3,"key":"k","viewKey":"w","source":"title: ["}`, `{}`, "header is invalid"},
	} {
		h := newHub(func(l *api.Limits) { l.Nodes = 9 })
		if err := errors.Join(h.Store.Create("a", "", []byte(c.head)), h.Store.Append("a", storage.At(0), []byte(c.change))); err != nil {
			t.Fatal(err)
		}
		if _, err := h.Session(t.Context(), "", "a"); api.CodeOf(err) != api.Refused || !errorContains(err, c.wantErr) {
			t.Errorf("%s: unexpected error: %v", c.head, err)
		}
		if stored, changes, err := h.Store.Read("a", storage.At(0)); err != nil || string(stored) != c.head || len(changes) != 1 {
			t.Errorf("%s: the store has %d changes, want 1 (error: %v)", c.head, len(changes), err)
		} else if string(changes[0]) != c.change {
			t.Errorf("the stored change %s became %s", c.change, changes[0])
		}
		reopen(t, h, startEmptyScenario(t, h)) // Other sessions in the store still open.
		closeHub(h)
	}
}

// FuzzEntry checks that loading a session does not panic or produce inconsistent branches, whatever
// the store contains.
func FuzzEntry(f *testing.F) {
	head := `{"version":3,"behaviorVersion":"1.0","key":"k","viewKey":"w","config":{}}`
	source := `{"version":3,"key":"k","viewKey":"w","file":"a.yaml","source":` + fmt.Sprintf("%q", endlessStepSource) + `}`
	for _, change := range []string{
		`{"version":3,"branch":1,"action":{"do":"campaign","node":1},"length":5}`,
		`{"version":3,"branch":1,"fork":-1,"action":{"do":"campaign","node":1}}`,
		`{"version":3,"branch":1,"fork":99,"action":{"do":"campaign","node":200}}`,
		`{"version":3,"branch":1,"fork":0,"action":{"do":"run","policy":"timed","count":-5}}`,
		`{"version":3,"branch":1,"steps":1000000000}`,
		`{"version":3,"branch":1,"action":{"do":"campaign","node":1},"length":5,"digest":"Av____________"}`,
		`{"version":3,"branch":1,"whatIf":{"forkPoint":99}}`,
		`{"version":3,"branch":0,"name":"x"}`, `{"version":3,"branch":1,"name":"x","length":3}`, `{"version":3,"branch":1}`, `null`, ``, `[]`,
	} {
		f.Add([]byte(head), []byte(change))
		f.Add([]byte(source), []byte(change))
	}
	f.Add([]byte(`{"version":3,"key":"k","viewKey":"w","run":{"behaviorVersion":"1.0","config":{"nodes":3},"actions":[{"do":"campaign","node":1}],"cursor":-4}}`),
		[]byte(`{}`))
	f.Add([]byte(`{"version":3,"key":"k","viewKey":"w","config":{"nodes":2000000}}`), []byte(`{}`))
	h := newHub(func(l *api.Limits) { l.Events = 2000 })
	f.Cleanup(func() { closeHub(h) })
	f.Fuzz(func(t *testing.T, head, change []byte) {
		decoded, err := decodeHeader(head)
		if err != nil {
			return
		}
		s, err := newSession(h, nil, "a", decoded)
		if err != nil {
			return
		}
		for range 2 {
			if s.applyChange(nil, change) != nil {
				return
			}
		}
		for i, b := range s.branches {
			if b.id != i+1 || b.length() != b.run.Journal().Len() {
				t.Fatalf("branch %d has ID %d and %d encoded events, but its journal has %d", i+1, b.id, b.length(), b.run.Journal().Len())
			}
		}
	})
}
