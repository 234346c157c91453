// Package process runs a child process as a [nodeproto.Node]. Requests and replies are JSON lines on
// the child's standard input and output, and its standard error becomes debug output.
//
// The package limits the child's output, memory and time, so that a broken program cannot disable
// Raftplay, and it ends the child and the child's own children even if Raftplay is killed. It is
// not a sandbox, because the child has all of the user's permissions.
package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	"raftplay/raft/nodeproto"
)

// Command describes how to start a node's process.
type Command struct {
	Path   string   // Path is the program. A name without a directory is looked up in PATH.
	Args   []string // Args holds the arguments, without the program's name.
	Dir    string   // Dir is the working directory, or empty for the current one.
	Env    []string // Env holds KEY=VALUE pairs that are added to the current environment.
	Limits Limits
	// Strict rejects replies with fields that the protocol does not define. By default, they are ignored.
	Strict bool
	// Done, if not nil, is closed to end the process at once, even during a request.
	Done <-chan struct{}
}

// Limits bounds the resources of a process and its children. A zero field selects the default.
type Limits struct {
	// CPUTime limits the CPU time for one request. The default is 10 s.
	CPUTime time.Duration
	// WallTime limits the wait for one reply. The default is 60 s, which is generous so that a busy
	// machine does not look like a hung process.
	WallTime time.Duration
	// MemoryBytes limits the resident memory, which is sampled periodically. The default is 2 GiB.
	MemoryBytes int64
}

// These limits apply to the output for one request.
const (
	maxLineBytes      = 8 << 20
	maxMessages       = 4096
	maxStderrBytes    = 32 << 20
	maxDebugBytes     = 64 << 10 // Earlier debug output is omitted, which is not an error.
	maxDebugLines     = 1000
	maxVariables      = 1000
	maxStackFrames    = 200
	maxTextBytes      = 4096 // The limit applies to each line of text that is displayed.
	maxShortNameBytes = 64
)

// These are the ways in which a process can fail, besides [nodeproto.ErrHung]. Use [errors.Is] to tell them apart.
var (
	ErrExited  = errors.New("the program exited")
	ErrFlood   = errors.New("the program wrote too much output")
	ErrGarbage = errors.New("the program wrote something other than a valid reply")
	ErrMemory  = errors.New("the program used too much memory")
)

// Error describes the failure of a process, which is no longer running.
type Error struct {
	Kind   error  // Kind is ErrExited, ErrFlood, ErrGarbage, ErrMemory, [nodeproto.ErrHung] or [context.Canceled].
	Detail string // Detail gives the exit status, the limit or the mistake.
	// Debug holds the last lines that the process printed, such as a stack trace or an invalid reply.
	// They are private to the node's author, so the error's text does not include them.
	Debug []string
}

func (e *Error) Error() string { return fmt.Sprintf("%v: %s", e.Kind, e.Detail) }
func (e *Error) Unwrap() error { return e.Kind }

func failuref(kind error, format string, args ...any) *Error {
	return &Error{Kind: kind, Detail: fmt.Sprintf(format, args...)}
}

// Start starts a process and returns it as a node, which the caller must close. If the process
// fails, Handle returns an [*Error] for every request until a [nodeproto.Start] request, which
// starts a new process.
func Start(command Command) (nodeproto.Node, error) {
	defaults := Limits{CPUTime: 10 * time.Second, WallTime: time.Minute, MemoryBytes: 2 << 30}
	command.Limits = Limits{
		CPUTime:     cmp.Or(command.Limits.CPUTime, defaults.CPUTime),
		WallTime:    cmp.Or(command.Limits.WallTime, defaults.WallTime),
		MemoryBytes: cmp.Or(command.Limits.MemoryBytes, defaults.MemoryBytes),
	}

	child, err := startChild(command)
	if err != nil {
		return nil, err
	}
	return &node{command: command, child: child}, nil
}

// Run runs cmd like [exec.Cmd.Run], but ends it and its descendants as soon as ctx is done or Raftplay is killed.
func Run(ctx context.Context, cmd *exec.Cmd) error {
	group, err := startGroup(cmd)
	if err != nil {
		return err
	}
	defer group.kill()

	stopWatching := context.AfterFunc(ctx, group.kill)
	defer stopWatching()
	return waitForProcess(cmd)
}

// node is a sequence of processes, of which at most one is running.
type node struct {
	command Command
	child   *child // child is nil after Close.
	err     error  // err is the error that the current child failed with.
}

// Handle passes request to the process and returns its reply. After a failure, it returns the same error until a
// Start request replaces the process.
func (n *node) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if n.child == nil {
		return nil, os.ErrClosed
	}

	if request.Op == nodeproto.Start && (n.err != nil || n.child.needsReplacement()) {
		n.child.close()
		child, err := startChild(n.command)
		n.err = err
		if err != nil {
			return nil, err
		}
		n.child = child
	}

	if n.err != nil {
		return nil, n.err
	}
	reply, err := n.child.roundTrip(request)
	n.err = err
	return reply, err
}

func (n *node) Close() error {
	if n.child != nil {
		n.child.close()
		n.child = nil
	}
	return nil
}
