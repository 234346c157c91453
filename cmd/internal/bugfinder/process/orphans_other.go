//go:build !linux

package process

import "os/exec"

// KeepOrphans has an effect only on Linux, where Raftplay otherwise adopts and kills daemons.
func KeepOrphans() {}

var startProcess, waitForProcess = (*exec.Cmd).Start, (*exec.Cmd).Wait
