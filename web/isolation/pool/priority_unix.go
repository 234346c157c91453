//go:build unix

package pool

import (
	"os"
	"syscall"
)

// lowerPriority makes the operating system prefer the server to this process, for both CPU time and
// memory. It ignores errors, because the limits hold without it.
func lowerPriority(priority Priority) {
	// Linux has a priority for each thread, and only a process group names all of them.
	if err := syscall.Setpgid(0, 0); err == nil {
		_ = syscall.Setpriority(syscall.PRIO_PGRP, 0, int(priority))
	}
	_ = os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0)
}
