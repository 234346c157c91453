//go:build unix

package process

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// group is a session that consists of a child and its descendants.
type group struct {
	pid  int
	kill func() // kill ends every process in the group. Only the first call has an effect.
}

// watchdogScript reads the ID of a session, and kills the session when its input ends. The kernel
// closes that input however Raftplay ends, even by SIGKILL. The loop does the work of killSession on
// Linux, where the fields that follow a process's name are its state, parent, group and session.
const watchdogScript = `
read session || exit
read rest
kill -s KILL -- "-$session"
for file in /proc/[0-9]*/stat; do
	read -r line <"$file" || continue
	set -- ${line##*) }
	if [ "$4" = "$session" ]; then kill -s KILL -- "-$3"; fi
done`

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
		killSession(pid)
		stopWatchdog()
	})}, nil
}

// killSession kills the process group of a session's leader. If /proc lists the processes, it also
// kills the session's other groups, which shells and programs such as timeout create.
func killSession(session int) {
	syscall.Kill(-session, syscall.SIGKILL)
	entries, _ := os.ReadDir("/proc")
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		if sid, err := unix.Getsid(pid); err == nil && sid == session {
			if pgid, err := unix.Getpgid(pid); err == nil {
				syscall.Kill(-pgid, syscall.SIGKILL)
			}
		}
	}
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
