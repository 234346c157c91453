package process

import (
	"os"
	"os/exec"
	"slices"
	"sync"

	"golang.org/x/sys/unix"
)

// reaper makes Raftplay a child subreaper (see prctl(2)) while any group is running. A daemon that has
// left its session and cleared its environment then still becomes Raftplay's child. Its group is unknown,
// so it is killed when the last group has ended.
var reaper struct {
	sync.Mutex
	started    []int // started holds the children that startProcess has started and waitForProcess has not reaped.
	inherited  []int // inherited holds the children that existed before those.
	isDisabled bool
}

// KeepOrphans lets every later daemon that belongs to no node outlive Raftplay. Call it before starting a
// program that must keep running, such as a browser.
func KeepOrphans() {
	reaper.Lock()
	defer reaper.Unlock()
	reaper.isDisabled = true
	unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 0, 0, 0, 0)
}

// startProcess starts cmd, which the caller must pass to waitForProcess.
func startProcess(cmd *exec.Cmd) error {
	reaper.Lock()
	defer reaper.Unlock()
	if len(reaper.started) == 0 && !reaper.isDisabled {
		// Adopt orphaned descendants from now on, so that they can be killed. The existing children are exempt.
		reaper.inherited = listChildren(os.Getpid())
		unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
		// An unprivileged child cannot write to Raftplay's output or memory through /proc.
		unix.Prctl(unix.PR_SET_DUMPABLE, 0, 0, 0, 0)
	}

	err := cmd.Start()
	if err == nil {
		reaper.started = append(reaper.started, cmd.Process.Pid)
	}
	return err
}

// waitForProcess waits for cmd, and reaps the orphans that have exited. After the last process, it kills the others.
func waitForProcess(cmd *exec.Cmd) error {
	err := cmd.Wait()

	reaper.Lock()
	defer reaper.Unlock()
	reaper.started = slices.DeleteFunc(reaper.started, func(pid int) bool { return pid == cmd.Process.Pid })
	if !reaper.isDisabled {
		for reapOrphans() {
			// Killing an orphan makes orphans of its children, so look again.
		}
	}
	if len(reaper.started) == 0 {
		unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 0, 0, 0, 0)
	}
	return err
}

// reapOrphans reaps the adopted children that have exited. If no started process remains, it kills and reaps the
// others too. It reports whether it killed any. The caller must hold reaper's lock.
func reapOrphans() (killedAny bool) {
	ownSession, _ := unix.Getsid(0) // No descendant of a group can join this session.
	for _, pid := range listChildren(os.Getpid()) {
		session, _ := unix.Getsid(pid)
		isKnownChild := slices.Contains(reaper.started, pid) || slices.Contains(reaper.inherited, pid)
		if session == ownSession || isKnownChild {
			continue
		}

		waitOptions := unix.WNOHANG
		if len(reaper.started) == 0 {
			if err := unix.Kill(pid, unix.SIGKILL); err == nil {
				waitOptions = 0 // Block until the orphan has exited.
				killedAny = true
			}
		}
		unix.Wait4(pid, nil, waitOptions, nil)
	}
	return killedAny
}
