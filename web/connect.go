package web

import (
	"context"
	"net/http"
	"runtime/debug"
	"sync"
	"time"

	"github.com/go-chi/chi/v5"
	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/session"
)

// sendBuffer is how many bytes the system may hold for a connection, about: a
// slow reader is noticed soon, and holds little.
const sendBuffer = 64 << 10

// upgrader leaves origins to the guard, which has seen the request. Frames are
// not compressed: that would cost each connection far more memory than it saves.
var upgrader = websocket.Upgrader{
	ReadBufferSize:  1024,
	WriteBufferSize: 4096,
	WriteBufferPool: &sync.Pool{},
	CheckOrigin:     func(*http.Request) bool { return true },
}

// participant is one who takes part in a session or a class by a connection: it is told
// what comes of it, and asks for more.
type participant interface {
	MayAct() bool
	Wake() <-chan struct{}  // receives when there may be something new
	Refresh()               // looks at what is so now
	Next() []byte           // returns the next frame that is lacking at the last Refresh
	Published() time.Time   // when that was so
	Ending() *api.Ending    // why it is over
	Leave()                 // ends the taking part
	handle(text []byte) any // does what a frame asks for, and returns the answer
}

// entrance lets in who holds a key and has so many events of each branch, and returns them with the first frame.
type entrance func(key string, have map[int]int) (participant, []byte, error)

// connect opens a live connection to a session.
func (s *Server) connect(w http.ResponseWriter, r *http.Request) {
	id := chi.URLParam(r, "id")
	s.upgrade(w, r, id, func(c *conn) {
		session, err := s.Hub.Session(c.who, id)
		if err != nil {
			c.run(err, nil)
			return
		}
		s.withClassOf(session, c.who, func(share string) {
			c.run(nil, func(key string, have map[int]int) (participant, []byte, error) {
				if _, err := session.Rights(key); err == nil && share != "" {
					c.countFor(share)
				}
				p, welcome, err := session.Join(c.who, key, have)
				return inSession{p, s, c.who}, welcome, err
			})
		})
	})
}

// withClassOf does something while the class is in memory in which a session began, and gives it the visitor as whom its members
// count: so a teacher at another server hears how the session stands. Without a class, there is none.
func (s *Server) withClassOf(session *session.Session, who string, do func(share string)) {
	if session.Class != "" && s.classes.Use(who, session.Class, func(c *class.Class) error { do(c.Share()); return nil }) == nil {
		return
	}
	do("")
}

// inSession is who takes part in a session.
type inSession struct {
	*session.Participant
	server *Server
	who    string
}

func (p inSession) handle(text []byte) any { return p.server.handleFrame(p.Participant, p.who, text) }

// upgrade opens a live connection to what has an id in the log, and has it run. What is wrong is said in frames, because a
// page cannot see why a connection was not opened.
func (s *Server) upgrade(w http.ResponseWriter, r *http.Request, id string, run func(*conn)) {
	who := visitor(r.Context())
	if s.connections.Take(who, 1) != nil {
		writeError(w, api.Errorf(api.Limit, "your address has as many connections as are left for all others: close some, or try again later"))
		return
	}
	if !s.begins() {
		s.connections.Add(who, -1)
		writeError(w, api.Errorf(api.Limit, "the server restarts: try again in a moment"))
		return
	}
	ws, err := upgrader.Upgrade(throttling{w, func(bytes int) {
		_ = s.frames.Wait(context.Background(), who, bytes) // it has come already
	}}, r, nil)
	if err != nil {
		s.connections.Add(who, -1)
		s.live.Done()
		return // it has answered
	}
	if tcp, is := ws.NetConn().(interface{ SetWriteBuffer(bytes int) error }); is {
		_ = tcp.SetWriteBuffer(sendBuffer) // the system's own choice works, too
	}
	// A goroutine of its own lets go of what the HTTP server holds for a request.
	go func() {
		c := &conn{Conn: ws, server: s, id: id, who: who, answers: make(chan []byte, answersWaiting),
			read: make(chan struct{}), written: make(chan struct{})}
		defer s.live.Done()
		defer func() { s.connections.Add(c.who, -1) }()
		defer ws.Close()
		defer s.recoverPanic(id)
		run(c)
	}()
}

// countFor has the connection count for another visitor from now on, if that one has room.
func (c *conn) countFor(who string) {
	if c.server.connections.Take(who, 1) == nil {
		c.server.connections.Add(c.who, -1)
		c.who = who
	}
}

// begins counts one more live connection, unless the server waits for the last to end.
func (s *Server) begins() bool {
	s.ending.Lock()
	defer s.ending.Unlock()
	if !s.ends {
		s.live.Add(1)
	}
	return !s.ends
}

// recoverPanic keeps a panic in one connection from ending the others.
func (s *Server) recoverPanic(id string) {
	if cause := recover(); cause != nil {
		s.Log.Error("connection broke", "session", id, "cause", cause, "stack", string(debug.Stack()))
	}
}
