package sessionapi

import (
	"context"
	"net/http"

	"github.com/go-chi/chi/v5"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/web/auth"
	"raftplay/web/backend"
	"raftplay/web/guard"
	"raftplay/web/socket"
)

// connect upgrades the request to a WebSocket connection to a session.
func (a *API) connect(w http.ResponseWriter, r *http.Request) {
	id := chi.URLParam(r, "id")
	query := r.URL.Query()
	client := context.WithoutCancel(r.Context()) // The connection outlives this handler.
	mayBeMember := a.Classes.HasLoadedClasses()

	a.Sockets.Upgrade(w, r, id, mayBeMember, func(c *socket.Conn) {
		sess, err := a.sessions.get(id)
		if err != nil {
			c.Refuse(backend.LoadFailure(err))
			return
		}

		join := func(ctx context.Context, token string, have map[int]int) (socket.Participant, []byte, error) {
			g, err := a.admit(client, c, sess, auth.ParseCredentials(token))
			if err != nil {
				return nil, nil, err
			}
			return a.join(ctx, g, backend.NewHello(query, have))
		}
		a.withClassLoaded(client, sess, func() { c.Serve(join) })
	})
}

// withClassLoaded calls do. If the session belongs to a class, the class stays loaded while do
// runs, so that it can revoke the connection's access, and so that a teacher on another replica
// receives updates about the session.
func (a *API) withClassLoaded(client context.Context, sess access.Session, do func()) {
	if sess.Class == "" {
		do()
		return
	}

	err := a.Classes.WithClass(guard.IPOwner(client), sess.Class, func(*class.Class) error {
		do()
		return nil
	})
	if err != nil {
		// The class could not be loaded, so do has not run yet. [API.authorize] decides whether the client may use the
		// session without its class.
		do()
	}
}

// admit checks the credentials in a hello frame, and charges the connection to the owner that they identify.
func (a *API) admit(client context.Context, c *socket.Conn, sess access.Session, keys auth.Credentials) (grant, error) {
	// Ignore membership in another class, because that class could not close the connection if it removed the member.
	if keys.Class != sess.Class {
		keys.Class = ""
	}
	client, err := a.Members.WithMember(client, keys)
	if err != nil {
		return grant{}, err
	}

	g, err := a.authorize(client, sess, keys.Key)
	if err != nil {
		return grant{}, err
	}
	return g, c.ChargeTo(g.call.Owner)
}

// join connects an admitted client to its session. ctx ends when the client disconnects.
func (a *API) join(ctx context.Context, g grant, hello backend.Hello) (socket.Participant, []byte, error) {
	conn, welcome, err := a.Backend.Join(ctx, g.call, hello)
	if err != nil {
		return nil, nil, err
	}
	if err := context.Cause(g.valid); err != nil { // Joining can take long enough for the client to lose its access.
		conn.Leave()
		return nil, nil, err
	}

	// When the client loses its access, wake the connection so that it closes.
	stopWatching := context.AfterFunc(g.valid, conn.Notify)
	return participant{Connection: conn, grant: g, stopWatching: stopWatching}, welcome, nil
}

// participant is a connection to a session that obeys the session's class.
type participant struct {
	backend.Connection
	grant        grant
	stopWatching func() bool // stops watching grant.valid
}

func (p participant) Next() []byte {
	if p.grant.valid.Err() != nil {
		return nil
	}
	return p.Connection.Next()
}

func (p participant) CloseReason() *api.CloseReason {
	if err := context.Cause(p.grant.valid); err != nil {
		return new(backend.CloseReasonFor(err))
	}
	return p.Connection.CloseReason()
}

func (p participant) Leave() {
	p.stopWatching()
	p.Connection.Leave()
}

func (p participant) Handle(frame []byte) backend.Response {
	if p.grant.valid.Err() != nil {
		return backend.Response{} // The goodbye frame gives the reason.
	}
	return p.Execute(frame, lockReason(p.grant.lockedBy))
}
