package api

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
)

func numberBuffer(from, to int) (t EventBuffer) {
	for i := from; i < to; i++ {
		t.add([]byte(fmt.Sprint(i)))
	}
	return t
}

// expectRange fails the test unless got holds the numbers in [from, to), in order.
func expectRange(t *testing.T, name string, got EventBuffer, from, to int) {
	t.Helper()
	var want, have []string
	for i := from; i < to; i++ {
		want = append(want, fmt.Sprint(i))
	}
	for _, text := range got.All() {
		have = append(have, string(text))
	}
	if got.Len() != to-from || !slices.Equal(have, want) {
		t.Errorf("%s: got %d elements, want the numbers from %d up to %d", name, got.Len(), from, to)
	}
}

func TestAppendingDoesNotAffectACopy(t *testing.T) {
	for _, n := range []int{1, eventsPerPage - 1, eventsPerPage, eventsPerPage + 1, 3*eventsPerPage + 5} {
		all := numberBuffer(0, n)
		copied := all
		for i := range 2 * eventsPerPage {
			all.add([]byte(fmt.Sprint(n + i)))
		}
		expectRange(t, "buffer", all, 0, n+2*eventsPerPage)
		expectRange(t, "earlier copy", copied, 0, n)
	}
}

func TestEventBufferSurvivesJSONRoundTrip(t *testing.T) {
	for _, n := range []int{0, 1, eventsPerPage + 1} {
		var read EventBuffer
		if err := json.Unmarshal(Encode(numberBuffer(0, n)), &read); err != nil {
			t.Error(err)
		}
		expectRange(t, "after a JSON round trip", read, 0, n)
	}
}
