package runapi_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"raftplay/web/webtest"
)

func TestExportedSetStartsWithTheRandomPuzzle(t *testing.T) {
	s := webtest.NewServer(t, nil)
	var random struct{ Puzzle string }
	s.MustDecode(http.MethodPost, "/api/puzzle/random", "", `{"seed":7,"nodes":4}`, http.StatusOK, &random)
	for _, format := range []string{"markdown", "html"} {
		status, file := s.Request(http.MethodPost, "/api/puzzle/export", "", `{"seed":7,"nodes":4,"count":3,"key":true,"format":"`+format+`"}`)
		_, key, _ := strings.Cut(file, "Answer key")
		if status != http.StatusOK || strings.Count(random.Puzzle, " ") != 4 || !strings.Contains(key, random.Puzzle) || !strings.Contains(key, "puzzle 3") {
			t.Errorf("%s: status %d, want a key with three puzzles, including %q:\n%s", format, status, random.Puzzle, file)
		}
		_, exam := s.Request(http.MethodPost, "/api/puzzle/export", "", `{"seed":7,"nodes":4,"count":3,"format":"`+format+`"}`)
		if !strings.Contains(exam, "Puzzle 3 (10 points)") || strings.Contains(exam, "Answers to") {
			t.Errorf("%s: want an exam without answers:\n%s", format, exam)
		}
	}
}

func TestInvalidPuzzleTeachingRequestsAreRejected(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for _, c := range [][3]string{
		{"random", `{}`, "seed is required"},
		{"random", `{"seed":1,"nodes":2}`, "3 to 9 nodes"},
		{"export", `{"seed":1,"count":31,"format":"html"}`, "1 to 30 puzzles"},
		{"export", `{"seed":1,"puzzle":"1","format":"html"}`, "either puzzle"},
		{"export", `{"puzzle":"1","format":"pdf"}`, "html, markdown"},
		{"export", `{"puzzle":"1,x","format":"html"}`, "entry 2"},
		{"question", `{"puzzle":"1"}`, "unknown question"},
	} {
		if status, body := s.Request(http.MethodPost, "/api/puzzle/"+c[0], "", c[1]); status != http.StatusBadRequest || !strings.Contains(body, c[2]) {
			t.Errorf("%s %s: got %d %s, want %q", c[0], c[1], status, body, c[2])
		}
	}
}

func TestClassAcceptsPuzzleQuestions(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"A"}`)
	teacher := s.ConnectToClass(keys.Class, keys.Key)
	var question map[string]any
	s.MustDecode(http.MethodPost, "/api/puzzle/question", "", `{"puzzle":"figure-7","ask":"election"}`, http.StatusOK, &question)
	question["do"] = "ask"
	frame, err := json.Marshal(question)
	if err != nil {
		t.Fatal(err)
	}
	teacher.MustCall(string(frame))
}
