package pool

import "golang.org/x/sys/windows"

// lowerPriority makes the operating system prefer the server to this process. It ignores errors, because
// the limits hold without it.
func lowerPriority(priority Priority) {
	switch priority {
	case High:
	case Normal:
		_ = windows.SetPriorityClass(windows.CurrentProcess(), windows.BELOW_NORMAL_PRIORITY_CLASS)
	case Low:
		_ = windows.SetPriorityClass(windows.CurrentProcess(), windows.IDLE_PRIORITY_CLASS)
	}
}
