package postgres

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/storage"
)

// notSent is the error of what PostgreSQL cannot have got.
type notSent struct{ error }

func (notSent) SafeToRetry() bool { return true }

// While PostgreSQL is away, what is asked for is asked for again, for as long as it takes to restart. Then it is known not to be done only if
// it was never sent.
func TestWhatIsAskedForAgain(t *testing.T) {
	away := notSent{io.EOF}
	for name, c := range map[string]struct {
		errs []error // one after the other; the last one stays
		want error
		took time.Duration
	}{
		"it is back":                {[]error{away, io.EOF, nil}, nil, 2 * between},
		"it stays away":             {[]error{away}, storage.ErrAway, patience + between},
		"it goes away in the midst": {[]error{io.EOF, away}, storage.ErrUnsure, patience + between},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, began, asked := &store{}, time.Now(), 0
			err := s.again(t.Context(), func(context.Context) error {
				asked++
				return c.errs[min(asked, len(c.errs))-1]
			})
			if took := time.Since(began); !errors.Is(err, c.want) || took != c.took {
				t.Errorf("%s: %v after %v", name, err, took)
			}
			if (s.Away() == nil) != (c.want == nil) {
				t.Errorf("%s: it is away: %v", name, s.Away())
			}
		})
	}
}
