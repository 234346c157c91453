//go:build unix

package process

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"io"
	"iter"
	"os"
	"os/exec"
	"strconv"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// group is a session that consists of a child and its descendants. On Linux, it also includes the
// descendants that have left the session, as daemons do. They are recognized by a marker in the
// environment that they inherit. Unlike adopting them as orphans, that works even if Raftplay is killed.
type group struct {
	pid  int
	kill func() // kill ends every process in the group. Only the first call has an effect.
}

// watchdogScript reads the ID of a session, and kills the session when its input ends. The kernel
// closes that input however Raftplay ends, even by SIGKILL. On Linux, the loops do the work of
// killSession and killMarked, and the argument is the marker. The fields that follow a process's name
// in /proc are its state, parent, group and session.
const watchdogScript = `
marker=$1
read session || exit
read rest
kill -s KILL -- "-$session"
for file in /proc/[0-9]*/stat; do
	read -r line <"$file" || continue
	set -- ${line##*) }
	if [ "$4" = "$session" ]; then kill -s KILL -- "-$3"; fi
done
killed= finished=
until [ "$finished" ]; do
	finished=yes
	for file in $(grep -lsF "$marker" /proc/[0-9]*/environ); do
		pid=${file#/proc/}
		pid=${pid%/*}
		case "$killed " in *" $pid "*) continue ;; esac
		kill -s KILL "$pid"
		killed="$killed $pid" finished=
	done
done`

// startGroup starts cmd in a session of its own, which also keeps it away from the terminal.
func startGroup(cmd *exec.Cmd) (*group, error) {
	// Descendants inherit the marker, which identifies them even if they leave the session.
	marker := "RAFTPLAY_GROUP_" + rand.Text() + "=1"
	cmd.Env = append(cmd.Environ(), marker)

	// The watchdog kills the group when its input closes, which happens however Raftplay ends.
	watchdog := exec.Command("/bin/sh", "-c", watchdogScript, "watchdog", marker)
	watchdog.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // Ctrl-C must not end the watchdog.
	input, err := watchdog.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err := startProcess(watchdog); err != nil {
		return nil, err
	}
	stopWatchdog := func() {
		watchdog.Process.Kill()
		waitForProcess(watchdog)
	}

	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := startProcess(cmd); err != nil {
		stopWatchdog()
		return nil, err
	}
	pid := cmd.Process.Pid
	fmt.Fprintln(input, pid) // Tell the watchdog the session's ID, which is that of its leader.

	kill := sync.OnceFunc(func() {
		killSession(pid)
		killMarked(marker)
		stopWatchdog()
	})
	return &group{pid: pid, kill: kill}, nil
}

// killSession kills the process group of a session's leader. If /proc lists the processes, it also
// kills the session's other groups, which shells and programs such as timeout create.
func killSession(session int) {
	syscall.Kill(-session, syscall.SIGKILL)
	for pid := range listProcesses() {
		if sid, err := unix.Getsid(pid); err == nil && sid == session {
			if pgid, err := unix.Getpgid(pid); err == nil {
				syscall.Kill(-pgid, syscall.SIGKILL)
			}
		}
	}
}

// killMarked kills the processes that /proc lists with marker in their environment. It repeats the
// search until it finds no new process, because a process can fork before it is killed.
func killMarked(marker string) {
	killed := map[int]bool{}
	for {
		killedBefore := len(killed)
		for pid := range listProcesses() {
			environment, _ := os.ReadFile(fmt.Sprintf("/proc/%d/environ", pid))
			if bytes.Contains(environment, []byte(marker)) {
				syscall.Kill(pid, syscall.SIGKILL)
				killed[pid] = true
			}
		}
		if len(killed) == killedBefore {
			return
		}
	}
}

// listProcesses returns the IDs of the processes in /proc. It returns none on a system without /proc.
func listProcesses() iter.Seq[int] {
	return func(yield func(int) bool) {
		entries, _ := os.ReadDir("/proc")
		for _, entry := range entries {
			if pid, err := strconv.Atoi(entry.Name()); err == nil && !yield(pid) {
				return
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
	controlErr := conn.Control(func(fd uintptr) { n, err = syscall.Read(int(fd), p) })
	if controlErr != nil {
		return 0, controlErr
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
