package fairshare

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

// However many connections a visitor has, as much goes on in them together as may; others do not wait.
func TestPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := NewPace(100, 50, 10*time.Second)
		began := time.Now()
		done := make(chan error)
		for range 10 {
			go func() { done <- p.Wait(t.Context(), "greedy", 40) }()
		}
		for range 10 {
			if err := <-done; err != nil {
				t.Error(err)
			}
		}
		if took := time.Since(began); took < 3400*time.Millisecond || took > 3600*time.Millisecond {
			t.Errorf("400 of 100 a second, and 50 at once, took %v", took)
		}
		before := time.Now()
		for _, who := range []string{"other", "", "", ""} {
			if err := p.Wait(t.Context(), who, 50); err != nil || time.Since(before) > 0 {
				t.Errorf("%q waits for %v: %v", who, time.Since(before), err)
			}
		}
	})
}

// Nobody waits for longer than one may, nor when nobody wants it any more.
func TestPaceIsNotEndless(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := NewPace(1, 10, 5*time.Second)
		if err := p.Wait(t.Context(), "a", 10); err != nil {
			t.Error(err)
		}
		ctx, stop := context.WithTimeout(t.Context(), time.Second)
		defer stop()
		if err := p.Wait(ctx, "a", 4); err != context.DeadlineExceeded {
			t.Errorf("whoever has gone: %v", err)
		}
		if err := p.Wait(t.Context(), "a", 7); err != ErrPace {
			t.Errorf("7 seconds: %v", err)
		}
		if err := p.Wait(t.Context(), "a", 4); err != nil {
			t.Errorf("what was not wanted is not counted: %v", err)
		}
	})
}

// Who has had nothing for a while is forgotten.
func TestPaceForgets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := NewPace(10, 10, time.Second)
		for i := range 5000 {
			_ = p.Wait(t.Context(), fmt.Sprint(i), 10)
			time.Sleep(10 * time.Millisecond)
		}
		if n := len(p.by); n > 400 {
			t.Errorf("%d visitors are remembered", n)
		}
	})
}
