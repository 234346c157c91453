package fairshare

import (
	"runtime"

	"golang.org/x/sys/unix"
)

// breathe lets others have the processor: what else this program does, and then other programs. Linux lets who has a processor
// keep it for milliseconds otherwise, while others are ready to go on.
func breathe() {
	runtime.Gosched()
	_, _, _ = unix.Syscall(unix.SYS_SCHED_YIELD, 0, 0, 0) // it never fails
}
