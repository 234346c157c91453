package fairshare

import (
	"runtime"

	"golang.org/x/sys/unix"
)

// yieldCPU yields to other goroutines and then to other processes. Without sched_yield, Linux lets
// a busy thread run for milliseconds while other threads are runnable.
func yieldCPU() {
	runtime.Gosched()
	_, _, _ = unix.Syscall(unix.SYS_SCHED_YIELD, 0, 0, 0) // sched_yield always succeeds on Linux
}
