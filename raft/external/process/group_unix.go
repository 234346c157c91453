//go:build unix

package process

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"
)

// group is a process group that consists of a child and its descendants.
type group struct {
	pid  int
	kill func() // kill ends every process in the group. Only the first call has an effect.
}

// watchdogScript reads the ID of a process group, and kills the group when its input ends. The
// kernel closes that input however Raftplay ends, even by SIGKILL.
const watchdogScript = `read group || exit; read rest; kill -s KILL -- "-$group"`

// startGroup starts cmd in a session of its own, which also keeps it away from the terminal.
func startGroup(cmd *exec.Cmd) (*group, error) {
	watchdog := exec.Command("/bin/sh", "-c", watchdogScript)
	watchdog.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // Ctrl-C must not end the watchdog.
	input, err := watchdog.StdinPipe()
	if err == nil {
		err = watchdog.Start()
	}
	if err != nil {
		return nil, err
	}
	stopWatchdog := func() {
		watchdog.Process.Kill()
		watchdog.Wait()
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := cmd.Start(); err != nil {
		stopWatchdog()
		return nil, err
	}
	pid := cmd.Process.Pid
	fmt.Fprintln(input, pid)
	return &group{pid: pid, kill: sync.OnceFunc(func() {
		syscall.Kill(-pid, syscall.SIGKILL)
		stopWatchdog()
	})}, nil
}

// readAvailable reads from a pipe without blocking. It returns 0 and no error if the pipe is empty.
func readAvailable(pipe *os.File, p []byte) (int, error) {
	conn, err := pipe.SyscallConn()
	if err != nil {
		return 0, err
	}
	var n int
	if closed := conn.Control(func(fd uintptr) { n, err = syscall.Read(int(fd), p) }); closed != nil {
		return 0, closed
	}
	switch {
	case n > 0:
		return n, nil
	case err == syscall.EAGAIN || err == syscall.EINTR:
		return 0, nil
	}
	return 0, io.EOF
}

// whenReadable calls read whenever pipe may have data, until read returns false or pipe is closed.
func whenReadable(pipe *os.File, read func() bool) {
	if conn, err := pipe.SyscallConn(); err == nil {
		conn.Read(func(uintptr) bool { return !read() })
	}
}
