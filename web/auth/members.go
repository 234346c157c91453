package auth

import (
	"context"
	"net/http"
	"strings"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/fairshare"
	"raftplay/web/guard"
	"raftplay/web/httpio"
)

// These constants limit how often one client IP may look up a class code or try an invalid class
// key. The burst lets 500 students behind one IP address join at once, while the low rate makes
// guessing a code take months.
const (
	classLookupsPerSecond = 5
	classLookupBurst      = 1500
)

// Members looks up classes and their members, and limits how fast a client can guess codes and keys.
type Members struct {
	classes    *class.Registry
	lookupRate *fairshare.RateLimiter
}

// NewMembers returns the Members of classes.
func NewMembers(classes *class.Registry) *Members {
	return &Members{classes, fairshare.NewRateLimiter(classLookupsPerSecond, classLookupBurst, guard.MaxHTTPDelay)}
}

// WaitForLookup blocks until the client may try another class code or key. Callers must not
// reveal whether the class exists until it returns.
func (m *Members) WaitForLookup(ctx context.Context) error {
	if m.lookupRate.Wait(ctx, guard.Owner(ctx), 1) != nil {
		return api.Errorf(api.RateLimited,
			"too many class codes have been tried from your IP address: try again in a moment")
	}
	return nil
}

// WithClassByCode calls do with the class that has the given code. It requires no key, so every
// call counts toward the lookup rate limit.
func (m *Members) WithClassByCode(ctx context.Context, code string, do func(*class.Class) error) error {
	if err := m.WaitForLookup(ctx); err != nil {
		return err
	}
	return m.classes.WithClass(guard.Owner(ctx), class.NormalizeCode(code), do)
}

// WithClassByKey looks up a class by its code and passes it to do, which must check the client's
// key. Failed attempts count toward the class lookup rate limit, so that a client cannot use these
// routes to guess codes.
func (m *Members) WithClassByKey(ctx context.Context, code string, do func(*class.Class) error) error {
	err := m.classes.WithClass(guard.Owner(ctx), class.NormalizeCode(code), do)
	if failure := api.CodeOf(err); failure == api.NotFound || failure == api.Forbidden {
		if limitErr := m.WaitForLookup(ctx); limitErr != nil {
			return limitErr
		}
	}
	return err
}

// WithMember returns a context whose owner is the class member that c identifies. It returns ctx if
// c names no class, and an error if the member's key is invalid.
func (m *Members) WithMember(ctx context.Context, c Credentials) (context.Context, error) {
	if c.Class == "" {
		return ctx, nil
	}

	var member fairshare.Owner
	err := m.WithClassByKey(ctx, c.Class, func(joined *class.Class) error {
		var isMember bool
		member, isMember = joined.MemberOwner(c.MemberKey)
		if !isMember {
			return api.Errorf(api.Forbidden, "invalid class key: you may have been removed, so join the class again")
		}
		return nil
	})

	owned := guard.WithOwner(ctx, member)
	return context.WithValue(owned, memberKeyContextKey{}, c.MemberKey), err
}

type memberKeyContextKey struct{}

// MemberKey returns the key that [Members.WithMember] checked for ctx, or "" if there is none.
func MemberKey(ctx context.Context) string {
	key, _ := ctx.Value(memberKeyContextKey{}).(string)
	return key
}

// Identify is middleware that charges a request with a class member's key to that member
// instead of the client IP. The routes for classes and for the operator are excluded, because their rate
// limits on guessing apply to each IP address, and because the operator's secret may contain a period.
func (m *Members) Identify(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := RequestCredentials(r)
		isExcluded := strings.HasPrefix(r.URL.Path, "/api/classes") || strings.HasPrefix(r.URL.Path, guard.OperatorPath)
		if c.Class == "" || isExcluded {
			next.ServeHTTP(w, r)
			return
		}

		ctx, err := m.WithMember(r.Context(), c)
		if err != nil {
			httpio.WriteError(w, err)
			return
		}
		next.ServeHTTP(w, r.WithContext(ctx))
	})
}
