package process

import "syscall"

// On Linux, a descendant must end even if it has a process group of its own.
func init() { descendantAttributes = &syscall.SysProcAttr{Setpgid: true} }
