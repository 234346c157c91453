package webtest

import (
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/class"
)

// CreateClass creates a class from the given JSON body.
func (s *Server) CreateClass(body string) ClassKeys {
	s.T.Helper()
	var keys ClassKeys
	s.MustDecode(http.MethodPost, "/api/classes", s.Config.OperatorSecret, body, http.StatusCreated, &keys)
	return keys
}

// CreateClassWithAssignment creates a class in which the teacher has assigned the named scenario.
func (s *Server) CreateClassWithAssignment(body, name string) ClassKeys {
	s.T.Helper()
	keys := s.CreateClass(body)
	teacher := s.ConnectToClass(keys.Class, keys.Key)
	defer teacher.Close()
	teacher.MustCall(string(api.Encode(map[string]any{"do": "assign", "name": name})))
	return keys
}

// JoinClassAs joins a class as a student with the given name.
func (s *Server) JoinClassAs(code, name string) class.JoinResult {
	s.T.Helper()
	var joined class.JoinResult
	body := map[string]string{"name": name}
	s.MustDecode(http.MethodPost, "/api/classes/"+code+"/students", "", body, http.StatusCreated, &joined)
	return joined
}

// Gradebook is the response to a gradebook request.
type Gradebook struct {
	MaxPoints int
	Columns   []struct{ ID, Title string }
	Rows      []struct {
		Points int
		Scores []struct {
			Points     int
			Submission class.Submission
		}
	}
}

// FetchGradebook returns the gradebook of a class. The query is empty or starts with a question mark.
func (s *Server) FetchGradebook(code, key, query string) (g Gradebook) {
	s.T.Helper()
	s.MustDecode(http.MethodGet, "/api/classes/"+code+"/gradebook"+query, key, nil, http.StatusOK, &g)
	return g
}

// ClassFrame holds the fields of any frame that the server sends on a class connection.
type ClassFrame struct {
	Frame
	Class       string                  `json:"class"`
	Title       string                  `json:"title"`
	Role        string                  `json:"role"`
	JoinPolicy  string                  `json:"joinPolicy"`
	Locked      bool                    `json:"locked"`
	Students    json.RawMessage         `json:"students"`
	Online      int                     `json:"online"`
	Assignments []struct{ Name string } `json:"assignments"`
	Key         string                  `json:"key"`
	Self        *struct {
		StudentID   int
		Name        string
		HandRaised  bool
		Waiting     bool
		OwnRun      *class.RunRef
		Submissions []class.Verdict
	} `json:"self"`
	Question json.RawMessage `json:"question"` // an object in a class frame, or the question ID in a done frame
	Session  string          `json:"session"`
	At       *int            `json:"at"`
	Owner    string          `json:"owner"`
	ViewName string          `json:"viewName"`
	Scenario json.RawMessage `json:"scenario"`
	Removed  []int           `json:"removed"`
	Solved   bool            `json:"solved"`
	Stars    int             `json:"stars"`
}

// Question is the current question of a class frame.
type Question struct {
	ID         int
	AnswerKind string
	Choices    []api.Choice
	Answered   int
	OwnAnswer  *int
	Revealed   bool
	Counts     map[int]int
	Correct    *int
}

// CurrentQuestion returns the question of a class frame, or the zero value if it has none.
func (f ClassFrame) CurrentQuestion() (q Question) {
	_ = json.Unmarshal(f.Question, &q)
	return q
}

// Student is one entry of the teacher's people frame.
type Student struct {
	StudentID   int
	Name        string
	Online      bool
	HandRaised  bool
	Waiting     bool
	Location    string
	Session     string
	Cluster     *api.ClusterSummary
	Status      string
	Answer      *int
	Submissions []class.Verdict
}

// ClassClient is a WebSocket client for a class that records the latest state that it received.
type ClassClient struct {
	*websocket.Conn
	T             testing.TB
	Class         ClassFrame
	Stage         ClassFrame
	Students      map[int]Student
	lastRequestID int64
	LastFrame     map[string]string // latest raw frame of each kind
}

// ConnectToClass connects to a class with key and waits for the first class frame.
func (s *Server) ConnectToClass(code, key string) *ClassClient {
	s.T.Helper()
	m := &ClassClient{
		Conn:      s.DialAt("/api/classes/" + code + "/live"),
		T:         s.T,
		Students:  map[int]Student{},
		LastFrame: map[string]string{},
	}
	m.Write(map[string]any{"do": "hello", "version": api.Version, "key": key})
	m.ReadUntil(func() bool { return m.Class.Type != "" })
	return m
}

// Write sends frame as JSON.
func (m *ClassClient) Write(frame any) {
	m.T.Helper()
	if err := m.WriteJSON(frame); err != nil {
		m.T.Fatal(err)
	}
}

// Read reads the next frame and updates the client's state.
func (m *ClassClient) Read() ClassFrame {
	m.T.Helper()
	SetReadTimeout(m.Conn)
	_, text, err := ReadSkippingKeepalives(m.Conn)
	if err != nil {
		m.T.Fatalf("reading frame: %v", err)
	}
	var f ClassFrame
	if err := json.Unmarshal(text, &f); err != nil {
		m.T.Fatalf("%v: %s", err, text)
	}

	m.LastFrame[f.Type] = string(text)
	switch f.Type {
	case "class":
		m.Class = f
	case "teacher-view":
		m.Stage = f
	case "students":
		var changed []Student
		if err := json.Unmarshal(f.Students, &changed); err != nil {
			m.T.Fatalf("%v: %s", err, text)
		}
		for _, student := range changed {
			m.Students[student.StudentID] = student
		}
		for _, id := range f.Removed {
			delete(m.Students, id)
		}
	}
	return f
}

// ReadUntil reads frames until cond returns true.
func (m *ClassClient) ReadUntil(cond func() bool) {
	m.T.Helper()
	for !cond() {
		m.Read()
	}
}

// Call sends a request and returns its done or rejected frame.
// The request is a JSON object without an ID, which Call inserts as its first key.
func (m *ClassClient) Call(request string) ClassFrame {
	m.T.Helper()
	m.lastRequestID++
	text := strings.Replace(request, "{", `{"id":`+strconv.Itoa(int(m.lastRequestID))+`,`, 1)
	if err := m.WriteMessage(websocket.TextMessage, []byte(text)); err != nil {
		m.T.Fatal(err)
	}

	for {
		f := m.Read()
		if f.isResponseTo(m.lastRequestID) {
			return f
		}
	}
}

// MustCall is like Call but fails the test if the request is rejected.
func (m *ClassClient) MustCall(request string) ClassFrame {
	m.T.Helper()
	f := m.Call(request)
	if f.Type != "done" {
		m.T.Fatalf("%s: %s (%s)", request, f.Message, f.Code)
	}
	return f
}

// WaitClosed reads until the connection closes and returns the goodbye message and the close code.
func (m *ClassClient) WaitClosed() (why string, code int) {
	m.T.Helper()
	return (&SessionClient{Conn: m.Conn, T: m.T}).WaitClosed()
}

// StartAsMember creates a session with a token of the form CODE.MEMBERKEY.
func (s *Server) StartAsMember(token string) (keys SessionKeys) {
	s.T.Helper()
	s.MustDecode(http.MethodPost, "/api/sessions", token, "{}", http.StatusCreated, &keys)
	return keys
}

// SendHello connects to a session and sends a hello frame without waiting for the response.
func (s *Server) SendHello(id, token string) *SessionClient {
	p := &SessionClient{Conn: s.Dial(id), T: s.T}
	p.Write(map[string]any{"do": "hello", "version": api.Version, "key": token})
	return p
}

// StartInClass creates a session as the class member who has key.
func (s *Server) StartInClass(code, key string, body any) (keys SessionKeys) {
	s.T.Helper()
	status, text := s.Request(http.MethodPost, "/api/sessions", code+"."+key, body)
	if err := json.Unmarshal([]byte(text), &keys); err != nil || status != http.StatusCreated {
		s.T.Fatalf("creating a session: status %d, %s", status, text)
	}
	return keys
}
