//go:build unix

package web

import (
	"math"
	"syscall"
)

// mostFiles returns how many the system lets the program have open, 0 if it does not tell.
func mostFiles() int {
	var limit syscall.Rlimit
	_ = syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit) // then it stays 0
	return int(min(limit.Cur, math.MaxInt32))
}
