//go:build long

package testenv

import "testing"

func TestLongTagIsDetected(t *testing.T) {
	if !IsLong {
		t.Error("IsLong is false, so ./check -long would skip the limits on CPU time and heap size")
	}
}
