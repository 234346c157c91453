package webtest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/raft/why/violation"
	"raftplay/server/api"
)

// Start creates a session from the given JSON body.
func (s *Server) Start(body string) SessionKeys {
	s.T.Helper()
	status, text := s.Request(http.MethodPost, "/api/sessions", "", body)
	var keys SessionKeys
	if err := json.Unmarshal([]byte(text), &keys); err != nil || status != http.StatusCreated {
		s.T.Fatalf("creating a session: status %d, %s", status, text)
	}
	return keys
}

// Frame holds the fields of any frame that the server sends on a session connection.
type Frame struct {
	Type       string            `json:"type"`
	ID         int64             `json:"id"`
	Permission api.Permission    `json:"permission"`
	Code       api.Code          `json:"code"`
	Message    string            `json:"message"`
	From       int               `json:"from"`
	Events     []json.RawMessage `json:"events"`
	Branches   []api.BranchInfo  `json:"branches"`
	Branch     json.RawMessage   `json:"branch"` // an object in a branch frame, and a branch ID in other frames
	Length     int               `json:"length"`
	Count      int               `json:"count"`
	Viewers    int               `json:"viewers"`
	Scenario   *api.Scenario     `json:"scenario"`

	Explanations []violation.Explanation `json:"explanations"`
}

// BranchID returns the branch that the frame refers to. It is not for branch frames.
func (f Frame) BranchID() int {
	var n int
	_ = json.Unmarshal(f.Branch, &n)
	return n
}

// isResponseTo reports whether f is the done or rejected frame of the request with the given ID.
func (f Frame) isResponseTo(id int64) bool {
	return (f.Type == "done" || f.Type == "rejected") && f.ID == id
}

// SessionClient is a WebSocket client that tracks journals the way the front end does. It fails the
// test if an event is missing or duplicated.
type SessionClient struct {
	*websocket.Conn
	T             testing.TB
	Welcome       Frame
	Branches      map[int]api.BranchInfo
	Journal       map[int][]string // events by branch ID, including those shared with the parent
	viewers       int
	lastRequestID int64
}

// Open connects to a session and completes the handshake. If before is not nil, it resumes from
// that client's events.
func (s *Server) Open(id, key string, before *SessionClient) *SessionClient {
	s.T.Helper()
	conn := s.Dial(id)
	p := &SessionClient{Conn: conn, T: s.T, Branches: map[int]api.BranchInfo{}, Journal: map[int][]string{}}

	have := map[string]int{}
	if before != nil {
		for branch, events := range before.Journal {
			p.Journal[branch] = events
			have[fmt.Sprint(branch)] = len(events)
		}
	}

	p.Write(map[string]any{"do": "hello", "version": api.Version, "key": key, "have": have, "id": 0})
	p.Welcome = p.ReadUntil("welcome")
	p.viewers = p.Welcome.Viewers
	for _, b := range p.Welcome.Branches {
		p.recordBranch(b)
	}
	return p
}

// Dial connects to a session without sending a hello frame.
func (s *Server) Dial(id string) *websocket.Conn {
	s.T.Helper()
	return s.DialAt("/api/sessions/" + id + "/live")
}

// DialAt opens a WebSocket connection to path, which closes when the test ends.
func (s *Server) DialAt(path string) *websocket.Conn {
	s.T.Helper()
	dialer := websocket.Dialer{NetDialContext: s.client.Transport.(*http.Transport).DialContext}
	conn, _, err := dialer.Dial("ws"+strings.TrimPrefix(s.HTTP.URL, "http")+path, nil)
	if err != nil {
		s.T.Fatal(err)
	}
	s.T.Cleanup(func() { conn.Close() })
	SetReadTimeout(conn)
	return conn
}

// SetReadTimeout limits the wait for the next frame to Timeout.
func SetReadTimeout(conn *websocket.Conn) {
	_ = conn.SetReadDeadline(time.Now().Add(Timeout)) // if this fails, so does the next read
}

// ReadSkippingKeepalives returns the next message that is not a keepalive frame. It does not extend the read
// deadline, so that a test that waits for a missing frame still fails.
func ReadSkippingKeepalives(conn *websocket.Conn) (kind int, text []byte, err error) {
	for {
		kind, text, err = conn.ReadMessage()
		if err != nil || string(text) != `{"type":"keepalive"}` {
			return kind, text, err
		}
	}
}

// Write sends frame as JSON.
func (p *SessionClient) Write(frame any) {
	p.T.Helper()
	if err := p.WriteJSON(frame); err != nil {
		p.T.Fatal(err)
	}
}

func (p *SessionClient) recordBranch(b api.BranchInfo) {
	p.Branches[b.ID] = b
	if _, known := p.Journal[b.ID]; !known {
		p.Journal[b.ID] = append([]string{}, p.Journal[b.Parent][:b.ForkPoint]...)
	}
}

// recordEvents adds the events of f to their branch. It fails the test if f is empty or does not start where the
// client's journal ends.
func (p *SessionClient) recordEvents(f Frame) {
	p.T.Helper()
	branch := f.BranchID()
	if have := len(p.Journal[branch]); f.From != have || len(f.Events) == 0 {
		p.T.Fatalf("branch %d: received %d events after event %d, but the client has %d",
			branch, len(f.Events), f.From, have)
	}
	for _, e := range f.Events {
		p.Journal[branch] = append(p.Journal[branch], string(e))
	}
}

// Read reads the next frame and updates the client's state.
func (p *SessionClient) Read() Frame {
	p.T.Helper()
	SetReadTimeout(p.Conn)
	kind, text, err := ReadSkippingKeepalives(p.Conn)
	if err != nil {
		p.T.Fatalf("reading frame: %v", err)
	}
	var f Frame
	if err := json.Unmarshal(text, &f); err != nil || kind != websocket.TextMessage {
		p.T.Fatalf("invalid frame of message type %d: %v: %s", kind, err, text)
	}

	switch f.Type {
	case "events":
		p.recordEvents(f)
	case "viewers":
		p.viewers = f.Count
	case "branch":
		var b api.BranchInfo
		if err := json.Unmarshal(f.Branch, &b); err != nil {
			p.T.Fatal(err)
		}
		p.recordBranch(b)
	}
	return f
}

// ReadUntil reads frames until it finds one of the given kind, and returns it.
func (p *SessionClient) ReadUntil(kind string) Frame {
	p.T.Helper()
	for {
		if f := p.Read(); f.Type == kind {
			return f
		}
	}
}

// Call sends a request and returns its done or rejected frame.
func (p *SessionClient) Call(request map[string]any) Frame {
	p.T.Helper()
	p.lastRequestID++
	request["id"] = p.lastRequestID
	p.Write(request)
	for {
		f := p.Read()
		if f.isResponseTo(p.lastRequestID) {
			return f
		}
	}
}

// Act performs an action at the last event of branch that the client has received.
func (p *SessionClient) Act(branch int, action map[string]any) Frame {
	p.T.Helper()
	return p.Call(map[string]any{"do": "act", "branch": branch, "at": len(p.Journal[branch]), "action": action})
}

// RequireDone fails the test unless f is a done frame.
func (p *SessionClient) RequireDone(f Frame) Frame {
	p.T.Helper()
	if f.Type != "done" {
		p.T.Fatalf("rejected: %s (%s)", f.Message, f.Code)
	}
	return f
}

// WaitForEvents reads until the client has at least length events of branch.
func (p *SessionClient) WaitForEvents(branch, length int) {
	p.T.Helper()
	for len(p.Journal[branch]) < length {
		p.Read()
	}
}

// WaitForViewers reads until the session reports the given number of viewers.
func (p *SessionClient) WaitForViewers(viewers int) {
	p.T.Helper()
	for p.viewers != viewers {
		p.Read()
	}
}

// WaitClosed reads until the connection closes and returns the goodbye message and the close code.
func (p *SessionClient) WaitClosed() (why string, code int) {
	p.T.Helper()
	for {
		SetReadTimeout(p.Conn)
		_, text, err := ReadSkippingKeepalives(p.Conn)
		if closed, ok := err.(*websocket.CloseError); ok {
			return why, closed.Code
		}
		if err != nil {
			p.T.Fatalf("the connection ended without a close code: %v", err)
		}

		var f Frame
		if json.Unmarshal(text, &f) == nil && f.Type == "goodbye" {
			why = f.Message
		}
	}
}

// RequireSameEvents fails the test unless p and q have the same events on branch.
func (p *SessionClient) RequireSameEvents(q *SessionClient, branch int) {
	p.T.Helper()
	if a, b := strings.Join(p.Journal[branch], "\n"), strings.Join(q.Journal[branch], "\n"); a != b {
		p.T.Fatalf("branch %d differs:\n%s\n--- and\n%s", branch, a, b)
	}
}

// Campaign returns the action that makes node start an election.
func Campaign(node int) map[string]any { return map[string]any{"do": "campaign", "node": node} }

// Heartbeat returns the action that makes node send heartbeats.
func Heartbeat(node int) map[string]any { return map[string]any{"do": "heartbeat", "node": node} }

// Drain is the action that delivers every message in flight.
var Drain = map[string]any{"do": "run", "policy": "drain"}
