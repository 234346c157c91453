package web

import (
	"context"
	"net/http"
	"strings"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/fairshare"
	"raftplay/server/session"
)

// credentials are the keys that a client sends as a bearer token or in the hello frame of a session.
type credentials struct {
	class, memberKey string // empty unless the client identifies itself as a class member
	key              string // key of the session or class that the request is for
}

// parseCredentials parses a token of the form KEY, CODE.MEMBERKEY or CODE.MEMBERKEY.KEY.
func parseCredentials(token string) credentials {
	code, rest, found := strings.Cut(token, ".")
	if !found {
		return credentials{key: token}
	}
	memberKey, key, _ := strings.Cut(rest, ".")
	return credentials{code, memberKey, key}
}

// memberHeader is the HTTP header in which older clients identify a class member. Its value is the
// class code, a space and the member's key.
const memberHeader = "Raftplay-Class"

// requestCredentials returns the credentials in the headers of r.
func requestCredentials(r *http.Request) (c credentials) {
	if scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " "); strings.EqualFold(scheme, "Bearer") {
		c = parseCredentials(token)
	}
	if code, key, found := strings.Cut(r.Header.Get(memberHeader), " "); found {
		c.class, c.memberKey = code, key
	}
	return c
}

// withMember returns a context whose owner is the class member that c identifies. It returns ctx if
// c names no class, and an error if the member's key is invalid.
func (s *Server) withMember(ctx context.Context, c credentials) (context.Context, error) {
	if c.class == "" {
		return ctx, nil
	}
	var member fairshare.Owner
	err := s.withClassByKey(ctx, c.class, func(joined *class.Class) error {
		var ok bool
		if member, ok = joined.MemberOwner(c.memberKey); !ok {
			return api.Errorf(api.Forbidden, "invalid class key: you may have been removed, so join the class again")
		}
		return nil
	})
	return withOwner(ctx, member), err
}

// identifyMember is middleware that charges a request with a class member's key to that member
// instead of the client IP. The routes for classes are excluded, because a member could otherwise
// create or load other classes at the expense of the teacher's IP address.
func (s *Server) identifyMember(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := requestCredentials(r)
		if c.class == "" || strings.HasPrefix(r.URL.Path, "/api/classes") {
			next.ServeHTTP(w, r)
			return
		}
		ctx, err := s.withMember(r.Context(), c)
		if err != nil {
			writeError(w, err)
			return
		}
		next.ServeHTTP(w, r.WithContext(ctx))
	})
}

// sessionAccess describes a client's use of a session.
type sessionAccess struct {
	owner   fairshare.Owner // owner that is charged
	granted context.Context // canceled when the client loses access
	guard   func() error    // rejects changes while the session is locked; nil if it cannot be locked
}

// run calls do with a context that belongs to a.owner and is canceled when the client loses access.
func (a sessionAccess) run(ctx context.Context, do func(context.Context) error) error {
	ctx, cancel := context.WithCancelCause(withOwner(ctx, a.owner))
	defer cancel(nil)
	defer context.AfterFunc(a.granted, func() { cancel(context.Cause(a.granted)) })()
	return do(ctx)
}

// checkSessionAccess returns the access that key gives the owner of ctx to sess. It returns an
// error if key is invalid or the session's class does not admit the client.
func (s *Server) checkSessionAccess(ctx context.Context, sess *session.Session, key string) (sessionAccess, error) {
	access := sessionAccess{owner: requestOwner(ctx), granted: context.Background()}
	permission, err := sess.Authorize(key)
	if err != nil || sess.Class == "" {
		return access, err
	}
	err = s.classes.WithClass(ipOwner(ctx), sess.Class, func(c *class.Class) (err error) {
		if sess.BelongsToStudent() {
			access.guard = c.RequireUnlocked
		}
		access.owner, access.granted, err = c.SessionAccess(sess, access.owner, permission == api.MayAct)
		return err
	})
	if code := api.CodeOf(err); code == api.NotFound || code == api.Internal { // A session outlives a class that has ended or is corrupted.
		err = nil
	}
	return access, err
}
