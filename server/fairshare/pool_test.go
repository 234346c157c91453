package fairshare

import (
	"fmt"
	"testing"
)

// fill has a visitor take one by one until there is no more.
func fill(p *Pool, who string) (n int) {
	for p.Take(who, 1) == nil {
		n++
	}
	return n
}

// Who is alone gets half, and the next half of what is left: there is always some for others.
func TestOneTakesNoMoreThanIsLeft(t *testing.T) {
	p := NewPool(1000)
	for i, want := range []int{500, 250, 125} {
		if got := fill(p, fmt.Sprint(i)); got != want {
			t.Errorf("visitor %d got %d, not %d", i, got, want)
		}
	}
	if who := p.Largest(); who != "0" {
		t.Errorf("%q has most", who)
	}
	p.Add("0", -500)
	if all, own := p.Used("0"); all != 375 || own != 0 || len(p.by) != 2 {
		t.Errorf("%d in all, %d of the first: %v", all, own, p.by)
	}
}

// Two who take in turn get a third each.
func TestTwoWhoWantAll(t *testing.T) {
	p := NewPool(999)
	for range 999 {
		_, _ = p.Take("a", 1), p.Take("b", 1) // until there is no more
	}
	if p.by["a"] != 333 || p.by["b"] != 333 {
		t.Errorf("%v", p.by)
	}
}

// The machine's own visitor may have all of it; then nobody gets more, and is told the difference.
func TestRoomAndShare(t *testing.T) {
	p := NewPool(10)
	if err := p.Take("a", 6); err != ErrShare {
		t.Errorf("more than half: %v", err)
	}
	if err := p.Take("", 10); err != nil {
		t.Errorf("all of it: %v", err)
	}
	if err := p.Take("", 1); err != ErrRoom {
		t.Errorf("more than all: %v", err)
	}
	if err := p.Take("a", 1); err != ErrRoom {
		t.Errorf("nothing is left: %v", err)
	}
}

// A pool of one place has that for whoever comes first.
func TestOnePlace(t *testing.T) {
	if err := NewPool(1).Take("a", 1); err != nil {
		t.Error(err)
	}
}
