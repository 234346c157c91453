package lang

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"raftplay/scenarios/lang/yaml"
)

// decimalScale converts between a decimal number in a scenario file and the integer in
// thousandths that the simulator uses. The conversion is exact in both directions.
type decimalScale struct {
	noun      string // name of the quantity in error messages, such as "a percentage"
	digits    int    // number of decimal places in the file
	low, high uint64 // allowed range, in thousandths
}

var (
	percentScale    = decimalScale{noun: "a percentage", digits: 1, low: 0, high: 1000}
	clockSpeedScale = decimalScale{noun: "a speed factor", digits: 3, low: 100, high: 10_000}
)

var decimalPattern = regexp.MustCompile(`^[0-9]+(\.[0-9]+)?$`)

// format returns the decimal text for n thousandths, without trailing zeros.
func (s decimalScale) format(n int64) string {
	text := fmt.Sprintf("%0*d", s.digits+1, n)
	point := len(text) - s.digits
	return strings.TrimSuffix(text[:point]+"."+strings.TrimRight(text[point:], "0"), ".")
}

// parse converts decimal text to thousandths. It reports false if the text is malformed, out of
// range, or more precise than the simulator.
func (s decimalScale) parse(text string) (int64, bool) {
	whole, fraction, _ := strings.Cut(text, ".")
	fraction = strings.TrimRight(fraction, "0")
	if !decimalPattern.MatchString(text) || len(fraction) > s.digits {
		return 0, false
	}

	padding := strings.Repeat("0", s.digits-len(fraction))
	n, err := strconv.ParseUint(whole+fraction+padding, 10, 63)
	return int64(n), err == nil && s.low <= n && n <= s.high
}

// parseDecimal parses a decimal number on the given scale and returns it in thousandths.
func (r *yamlReader) parseDecimal(v yaml.Value, s decimalScale) int64 {
	low, high := s.format(int64(s.low)), s.format(int64(s.high))
	expected := fmt.Sprintf("%s from %s to %s in steps of %s", s.noun, low, high, s.format(1))
	if !r.requireScalar(v, expected) || reportSchema(v, decimalSchema(low, high)) {
		return int64(s.low)
	}
	n, ok := s.parse(v.Text)
	if !ok {
		r.addError(v.At, "expected %s, got %q", expected, v.Text)
		return int64(s.low)
	}
	return n
}
