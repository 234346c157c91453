package api

import (
	"fmt"
	"strconv"
	"time"
)

// Duration is a time span that is shown to users. It is encoded in JSON as a whole number of
// seconds.
type Duration time.Duration

// MarshalJSON encodes the duration as a whole number of seconds.
func (s Duration) MarshalJSON() ([]byte, error) {
	return strconv.AppendInt(nil, int64(time.Duration(s)/time.Second), 10), nil
}

// String formats the duration for display. Durations of two hours or more are rounded down to hours
// or days.
func (s Duration) String() string {
	const day = 24 * time.Hour
	switch d := time.Duration(s); {
	case d >= 2*day:
		return fmt.Sprintf("%d days", d/day)
	case d >= 2*time.Hour:
		return fmt.Sprintf("%d hours", d/time.Hour)
	default:
		return d.String()
	}
}
