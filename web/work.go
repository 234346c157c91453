package web

import (
	"context"
	"net/http"
	"time"

	"raftplay/server/class"
	"raftplay/server/session"
)

// workWait is how long a request waits for its turn.
const workWait = 20 * time.Second

// work has something done for who asks for it that may take long, when it is their turn.
func (s *Server) work(ctx context.Context, do func(context.Context, *session.Work) error) error {
	ctx, cancel := context.WithTimeout(ctx, workWait)
	defer cancel()
	return s.Hub.Work(ctx, visitor(ctx), func(w *session.Work) error {
		if c, is := ctx.Value(inClassKey{}).(*class.Class); is {
			w.ForClass(c.Code)
		}
		return do(ctx, w)
	})
}

// workIn is work with the session that a request names.
func (s *Server) workIn(r *http.Request, do func(work *session.Work, sess *session.Session, key string) error) error {
	return s.in(r, func(sess *session.Session, key string) error {
		return s.work(r.Context(), func(_ context.Context, work *session.Work) error { return do(work, sess, key) })
	})
}

// answer answers with what is made when it is the visitor's turn.
func (s *Server) answer(w http.ResponseWriter, r *http.Request, make func(context.Context, *session.Work) (*asset, error)) {
	var made *asset
	err := s.work(r.Context(), func(ctx context.Context, work *session.Work) (err error) {
		if made, err = make(ctx, work); err == nil {
			made.packed() // which takes time, too
		}
		return err
	})
	if err != nil {
		writeError(w, err)
		return
	}
	made.ServeHTTP(w, r)
}
