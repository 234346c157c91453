package process

import "syscall"

// On Linux, a descendant must end even if it has a process group or a session of its own.
func init() {
	descendants["process group"] = descendant{attributes: &syscall.SysProcAttr{Setpgid: true}}
	descendants["daemon"] = descendant{attributes: &syscall.SysProcAttr{Setsid: true}, keepsEnvironment: true, forksTwice: true}
	untraceable["daemon without an environment"] = descendant{attributes: &syscall.SysProcAttr{Setsid: true}, forksTwice: true}
}
