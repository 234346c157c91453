package modelcheck

import "testing"

// If the trials use up the time, the result is that of the first search, and not of one that could not start.
func TestWideningKeepsItsDeepestResult(t *testing.T) {
	results := []Result{{Depth: 9, StopReason: "memory"}, {Depth: 3, StopReason: "time"}, {StopReason: "time"}}
	var w Widening
	opts := Options{Start: newRun(t, nil), Goals: transitionGoal(t, "a leader is elected"), Budget: Budget{Timeouts: 2}}
	last, result, err := w.Search(opts, func(Options) (next Result, err error) {
		next, results = results[0], results[1:]
		return next, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if result.Depth != 9 || result.StopReason != "time" || last.Budget.Timeouts != 2 {
		t.Errorf("got %+v with the budget %v", result, last.Budget)
	}
}
