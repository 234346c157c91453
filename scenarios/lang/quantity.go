package lang

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"raftplay/scenarios/lang/yaml"
)

// quantity is an expected number or an inclusive range of numbers.
type quantity struct {
	min, max uint64
	text     string // source text, such as "at least 2"
}

func (q quantity) String() string { return q.text }

func (q quantity) contains(n uint64) bool { return q.min <= n && n <= q.max }

// quantityFromText parses "2", "at least 2", "at most 5" or "2-5". It reports false if text is
// malformed or a number is outside the range from low to high.
func quantityFromText(text string, low, high uint64) (q quantity, ok bool) {
	parseBound := func(number string) (uint64, bool) {
		n, err := strconv.ParseUint(strings.TrimSpace(number), 10, 64)
		return n, err == nil && low <= n && n <= high
	}

	q = quantity{max: math.MaxUint64, text: text}
	if lower, found := strings.CutPrefix(text, "at least "); found {
		q.min, ok = parseBound(lower)
		return q, ok
	}
	if upper, found := strings.CutPrefix(text, "at most "); found {
		q.max, ok = parseBound(upper)
		return q, ok
	}
	if lower, upper, isRange := strings.Cut(text, "-"); isRange {
		q.min, ok = parseBound(lower)
		if !ok {
			return q, false
		}
		q.max, ok = parseBound(upper)
		return q, ok && q.min <= q.max
	}

	q.min, ok = parseBound(text)
	q.max = q.min
	return q, ok
}

// parseQuantity parses a quantity whose numbers are in the range from low to high.
func (r *yamlReader) parseQuantity(v yaml.Value, low, high uint64) quantity {
	expected := fmt.Sprintf("an integer from %d to %d or a range (such as 2, at least 2, at most 5 or 2-5)", low, high)
	if !r.requireScalar(v, expected) || reportSchema(v, numberSchema(low, high, quantityPattern)) {
		return quantity{}
	}
	q, ok := quantityFromText(v.Text, low, high)
	if !ok {
		r.addError(v.At, "expected %s, got %q", expected, v.Text)
	}
	return q
}
