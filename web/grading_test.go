package web

import (
	"encoding/csv"
	"net/http"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/server/link"
)

// mustUnpack decodes a link payload.
func mustUnpack(t *testing.T, payload string) link.Run {
	t.Helper()
	run, err := link.Unpack(payload)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func TestLocalChallengeIsPrivate(t *testing.T) {
	s := newTestServer(t, nil)
	source := strings.Replace(localChallenge, "[timeout: N-2, drain]", "[timeout: N-2, drain, expect: {log: [1 set SECRET 1]}]", 1)
	s.addLocalScenarios(map[string]string{"task.yaml": source})
	byName := s.start(`{"scenario":"task","section":9}`)
	payload := s.share(byName, byName.Key, 1, 0, false).Link
	for _, path := range []string{"/api/scenarios", "/api/shelf", "/api/scenarios/task", "/api/scenarios/task/run"} {
		if status, text := s.request(http.MethodGet, path, "", nil); status != http.StatusOK || strings.Contains(text, "SECRET") {
			t.Errorf("%s: status %d, %.300s", path, status, text)
		}
	}
	if status, text := s.request(http.MethodGet, "/api/scenarios/task/solution", "", nil); status != http.StatusForbidden || !strings.Contains(text, "publishSolution") {
		t.Errorf("solution: status %d, %s", status, text)
	}
	s.LocalOnly = true
	if _, text := s.request(http.MethodGet, "/api/scenarios/task", "", nil); !strings.Contains(text, "SECRET") {
		t.Errorf("a local-only server does not give the source to the editor: %s", text)
	}
	s.LocalOnly = false
	sessions := []sessionKeys{byName, s.start(`{"scenario":"task"}`), s.start(`{"link":"` + payload + `"}`)}
	s.addLocalScenarios(map[string]string{"task.yaml": source + "# edited\n"})
	for _, keys := range sessions {
		if text := s.readExports(keys.Session, keys.Key); strings.Contains(text, "SECRET") {
			t.Errorf("an export or a link has the solution: %.300s", text)
		}
	}
}

// readExports returns everything that a session's key gives access to over HTTP, including the
// content of its share link and the result of playing that link.
func (s *testServer) readExports(session, key string) string {
	s.t.Helper()
	payload := s.share(sessionKeys{Session: session}, key, 1, 0, false).Link
	run, err := link.Unpack(payload)
	if err != nil {
		s.t.Fatal(err)
	}
	_, all := s.request(http.MethodPost, "/api/play", "", map[string]string{"link": payload})
	paths := []string{"", "/violations", "/export?format=html", "/export?format=scenario"}
	for format := range export.Extensions {
		paths = append(paths, "/export?format="+format)
	}
	for _, path := range paths {
		status, text := s.request(http.MethodGet, "/api/sessions/"+session+path, key, nil)
		if status != http.StatusOK {
			s.t.Errorf("%s: status %d, %s", path, status, text)
		}
		all += text
	}
	return run.Source + all
}

func TestIdenticalSubmissionsAreFlagged(t *testing.T) {
	s := newTestServer(t, nil)
	s.addLocalScenarios(map[string]string{"task.yaml": strings.Replace(localChallenge, "difficulty:", "publishSolution: true, difficulty:", 1)})
	keys := s.createClass(`{"title":"Week 5","challenges":["task"]}`)
	var solution linkResponse
	s.requestJSON(http.StatusOK, http.MethodGet, "/api/scenarios/task/solution", "", nil, &solution)
	actions := mustUnpack(t, solution.Link).Actions
	setup, timeout, drain := actions[:2], actions[2], actions[3]
	cases := []struct {
		actions []sim.Action
		note    string
	}{
		{[]sim.Action{timeout, drain}, "same steps as the published solution and 1 other student (group 1)"},
		{[]sim.Action{{Do: sim.BeginSection, Title: "Mine"}, timeout, drain, timeout}, "same steps as the published solution and 1 other student (group 1)"},
		{[]sim.Action{timeout, timeout, drain}, "same steps as 1 other student (group 2)"},
		{[]sim.Action{timeout, timeout, drain}, "same steps as 1 other student (group 2)"},
		{[]sim.Action{timeout, timeout, timeout, drain}, ""},
		{nil, ""}, {nil, ""},
	}
	for _, c := range cases {
		run := mustUnpack(t, solution.Link)
		run.Actions = slices.Concat(setup, c.actions)
		payload, err := run.Pack()
		if err != nil {
			t.Fatal(err)
		}
		student := s.connectToClass(keys.Class, s.joinClassAs(keys.Class, "Lynx").Key)
		student.mustCall(`{"do":"hand-in","challenge":"task","link":"` + payload + `"}`)
		if strings.Contains(student.lastFrame["class"], "same steps") {
			t.Errorf("a student sees the note: %s", student.lastFrame["class"])
		}
	}
	_, table := s.request(http.MethodGet, "/api/classes/"+keys.Class+"/hand-ins", keys.Key, nil)
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	teacher := s.connectToClass(keys.Class, keys.Key)
	teacher.readUntil(func() bool { return len(teacher.students) > 0 })
	for i, c := range cases {
		if got := rows[i+1][6]; got != c.note || !strings.Contains(teacher.lastFrame["people"], c.note) {
			t.Errorf("student %d: the note in the CSV is %q, want %q there and in %s", i+1, got, c.note, teacher.lastFrame["people"])
		}
	}
}

func TestRequestThatClosesConnectionGetsResponse(t *testing.T) {
	s := newTestServer(t, nil)
	for range 10 {
		keys := s.createClass(`{"title":"Week 5"}`)
		s.connectToClass(keys.Class, s.joinClassAs(keys.Class, "Lynx").Key).mustCall(`{"do":"leave"}`)
		s.connectToClass(keys.Class, keys.Key).mustCall(`{"do":"close"}`)
	}
}
