//go:build !js

package socket

import (
	"errors"
	"net/http"
	"sync"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/web/guard"
	"raftplay/web/httpio"
)

// sendBufferBytes is the kernel send buffer size of a WebSocket connection. A small buffer exposes
// slow clients early and limits the memory that they use.
const sendBufferBytes = 64 << 10

// upgrader accepts any origin because guard.Hosts.CheckOrigin has already validated the request.
// The permessage-deflate extension is off, because Safari has a history of faults with it.
// [Conn.encodeMessage] compresses frames instead.
var upgrader = websocket.Upgrader{
	ReadBufferSize:  1024,
	WriteBufferSize: 4096,
	WriteBufferPool: &sync.Pool{},
	CheckOrigin:     func(*http.Request) bool { return true },
}

// Upgrade upgrades the request to a WebSocket connection and calls serve in a new
// goroutine. The id identifies the connection in logs. Errors after the upgrade are reported in
// frames, because browsers do not let scripts see why a handshake failed.
//
// If mayBeMember is true, a client that has used up its connections is admitted until its hello frame
// shows whether it is a member of a class.
func (s *Server) Upgrade(w http.ResponseWriter, r *http.Request, id string, mayBeMember bool, serve func(*Conn)) {
	client := guard.Owner(r.Context())
	quota, err := s.acquireSlot(client, mayBeMember)
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	if isRegistered := s.register(); !isRegistered {
		quota.Add(client, -1)
		httpio.WriteError(w, api.Errorf(api.LimitReached, "the server is restarting: try again in a moment"))
		return
	}

	c := s.newConn(id, client, quota)
	// Even a loopback client may ask for gzip, because a tunnel or a forwarded port can hide a slow network.
	c.acceptsGzip = r.URL.Query().Get("gzip") == "1"
	ws, err := upgrader.Upgrade(s.guard.ThrottleWebSocket(w, c.Owner), r, nil)
	if err != nil {
		quota.Add(client, -1)
		s.open.Done() // Undo register.
		return        // Upgrade has already sent an error response
	}
	if tcp, ok := ws.NetConn().(interface{ SetWriteBuffer(bytes int) error }); ok {
		_ = tcp.SetWriteBuffer(sendBufferBytes) // on failure, the default buffer size is acceptable
	}

	// Continue in a new goroutine so that the handler returns and the HTTP server can free its
	// per-request memory.
	go func() {
		c.transport = ws
		defer s.open.Done()
		defer func() { c.quota.Add(c.client, -1) }() // ChargeTo may have changed both the quota and the client.
		defer ws.Close()
		c.run(serve)
	}()
}

// acquireSlot reserves a slot for a new connection from client, and returns the quota that the
// slot belongs to. If mayBeMember is true, a client that has used up its share can get a provisional slot.
func (s *Server) acquireSlot(client fairshare.Owner, mayBeMember bool) (*fairshare.Quota, error) {
	err := s.guard.WebSockets.Acquire(client, 1)
	if err == nil {
		return s.guard.WebSockets, nil
	}

	if errors.Is(err, fairshare.ErrOverShare) && mayBeMember {
		if err := s.provisionalQuota.Acquire(client, 1); err == nil {
			return s.provisionalQuota, nil
		}
	}
	return nil, errTooManyConnections(client)
}

// register adds a connection to the set that Shutdown waits for. It returns false if the
// server is already closing.
func (s *Server) register() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closing {
		s.open.Add(1)
	}
	return !s.closing
}
