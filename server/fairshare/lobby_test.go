package fairshare

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// guestBook notes what becomes of guests, and when.
type guestBook struct {
	began time.Time
	mu    sync.Mutex
	lines []string
}

func (b *guestBook) note(what string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.lines = append(b.lines, fmt.Sprint(what, " after ", time.Since(b.began).Round(time.Millisecond)))
}

// later returns what was noted when all is over.
func (b *guestBook) later() []string {
	time.Sleep(time.Hour)
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.lines
}

// caller is a guest who stays for a while, and says goodbye twice.
type caller struct {
	*guestBook
	name  string
	stays time.Duration
}

func (c caller) Enter(inside int, leave func()) {
	c.note(fmt.Sprint(c.name, " is one of ", inside))
	time.AfterFunc(c.stays, func() { leave(); leave() })
}

func (c caller) TurnAway() { c.note(c.name + " is turned away") }

// Guests wait for their own visitor's places alone, in their order, and not for ever. Nothing is kept of those who have gone.
func TestGuestsWaitForAPlace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, book := NewLobby(2, 100, 10*time.Second), &guestBook{began: time.Now()}
		l.Come("greedy", caller{book, "a", time.Second})
		for _, name := range []string{"b", "c", "d"} {
			l.Come("greedy", caller{book, name, time.Minute})
		}
		synctest.Wait()
		l.Come("other", caller{book, "e", time.Minute})
		want := []string{"a is one of 1 after 0s", "b is one of 2 after 0s", "e is one of 1 after 0s", "c is one of 2 after 1s", "d is turned away after 10s"}
		if got := book.later(); !slices.Equal(got, want) {
			t.Errorf("%q", got)
		}
		l.mu.Lock()
		defer l.mu.Unlock()
		if len(l.by) > 0 {
			t.Errorf("%d visitors are remembered", len(l.by))
		}
	})
}

// Many guests come in one after the other, but for those of who sits at the machine.
func TestGuestsComeInAtAPace(t *testing.T) {
	for who, want := range map[string]string{"hall": "it is one of 108 after 1s", "": "it is one of 1 after 0s"} {
		synctest.Test(t, func(t *testing.T) {
			l, book := NewLobby(1000, 100, time.Minute), &guestBook{began: time.Now()}
			for range abreast + 100 {
				l.Come(who, caller{book, "it", time.Minute})
			}
			if last := book.later()[abreast+99]; last != want {
				t.Errorf("the last of %q: %s", who, last)
			}
		})
	}
}
