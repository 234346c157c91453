package host

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftplay/raft/nodeproto"
)

// maxPositions limits the length of a fault's stack.
const maxPositions = 20

// position formats a stack frame as "raft.go:312 (*Raft).AppendEntries". It returns false for a
// frame of the host, labrpc, a logger or the standard library, which the student has not written.
func position(function, file string, line int) (string, bool) {
	if !isStudentFrame(function, file) {
		return "", false
	}
	_, name, _ := strings.Cut(path.Base(function), ".")
	return fmt.Sprintf("%s:%d %s", path.Base(file), line, name), true
}

// isStudentFrame reports whether the student has written the function, which is declared in file.
func isStudentFrame(function, file string) bool {
	_, self, _, _ := runtime.Caller(0)
	switch {
	case !strings.HasSuffix(file, ".go") || isStandardLibrary(file):
		return false
	case path.Dir(file) == path.Dir(self) && !strings.HasSuffix(file, "_test.go"):
		// This is the host itself. Its tests are exempt, because they stand in for a solution.
		return false
	case path.Base(path.Dir(file)) == "labrpc":
		return false
	case strings.HasPrefix(function, "main."): // The node for TinyKV is in package main.
		return false
	case strings.HasSuffix(file, "/log/log.go"): // TinyKV's logger panics on behalf of its caller.
		return false
	}
	return true
}

// isStandardLibrary reports whether file, which comes from a stack frame, belongs to the standard library.
func isStandardLibrary(file string) bool {
	// The file of any standard function shows where the library is.
	pc := reflect.ValueOf(strings.Cut).Pointer()
	knownFile, _ := runtime.FuncForPC(pc).FileLine(pc)
	if root := strings.TrimSuffix(knownFile, "strings/strings.go"); root != "" {
		return strings.HasPrefix(file, root)
	}

	// With -trimpath, the standard library's files have no common prefix.
	standardDirs := []string{
		"runtime", "internal", "reflect", "sync", "time", "testing", "log", "fmt", "encoding", "math", "sort", "slices",
	}
	top, _, _ := strings.Cut(file, "/")
	return slices.Contains(standardDirs, top)
}

// positions formats the solution's frames among pcs.
func positions(pcs []uintptr) []string {
	var found []string
	frames := runtime.CallersFrames(pcs)
	for more := len(pcs) > 0; more && len(found) < maxPositions; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if p, ok := position(frame.Function, frame.File, frame.Line); ok {
			found = append(found, p)
			continue
		}

		// A goroutine that [Go] starts begins in a function literal that the instrumentation has wrapped around the
		// call. The student did not write that literal, so leave it out, unless it is the only position.
		isStartOfGoroutine := strings.HasSuffix(frame.Function, "/host.Go.func1")
		if isStartOfGoroutine && len(found) > 1 {
			return found[:len(found)-1]
		}
	}
	return found
}

// callerPositions returns the solution's frames on the calling goroutine's stack, innermost first.
func callerPositions() []string {
	pcs := make([]uintptr, 64)
	return positions(pcs[:runtime.Callers(2, pcs)])
}

// taskStacks returns the call stack of each task, by its ID.
func taskStacks() map[int][]uintptr {
	const textFormat = 1 // This format lists each goroutine's program counters and labels.
	var profile bytes.Buffer
	_ = pprof.Lookup("goroutine").WriteTo(&profile, textFormat) // Writing to a buffer cannot fail.

	stacks := map[int][]uintptr{}
	for _, record := range profileRecord.FindAllStringSubmatch(profile.String(), -1) {
		counters, label := record[1], record[2]
		var pcs []uintptr
		for _, field := range strings.Fields(counters) {
			pc, _ := strconv.ParseUint(field, 0, 64)
			pcs = append(pcs, uintptr(pc))
		}

		// A goroutine that a library starts inherits the label of its parent, but runs none of the solution's code.
		if len(positions(pcs)) > 0 {
			id, _ := strconv.Atoi(label) // The pattern admits only numbers.
			stacks[id] = pcs
		}
	}
	return stacks
}

var profileRecord = regexp.MustCompile(`@ (.*)\n# labels: \{"task":"(\d+)"\}`)

// taskPositions returns the distinct positions in the solution at which the given tasks are blocked.
func taskPositions(blocked []*task) (found []string) {
	stacks := taskStacks()
	for _, t := range blocked {
		at := positions(stacks[t.id]) // The innermost frame comes first.
		if len(at) > 0 && !slices.Contains(found, at[0]) && len(found) < maxPositions {
			found = append(found, at[0])
		}
	}
	return found
}

// blockingFunctions gives the value of [nodeproto.Wait.On] for each function that can block.
var blockingFunctions = map[string]string{
	"runtime.chansend":       "a channel send",
	"runtime.chanrecv":       "a channel receive",
	"runtime.selectgo":       "a select statement",
	"sync.(*WaitGroup).Wait": "a WaitGroup",
	"host.(*Cond).Wait":      "a condition variable",
	"host.(*lock).wait":      "a lock",
	"host.Sleep":             "a sleep",
	"host.Loop":              "the next iteration of a busy loop",
	"host.(*instance).call":  "an RPC",
}

// waitReason returns the reason that belongs to the outermost blocking function in a stack.
func waitReason(pcs []uintptr) (reason string) {
	frames := runtime.CallersFrames(pcs)
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		reason = cmp.Or(blockingFunctions[path.Base(frame.Function)], reason)
	}
	return reason
}

// waits describes the blocked tasks, in the order of their positions.
func (s *scheduler) waits() (waits []nodeproto.Wait) {
	stacks := taskStacks()
	mu.Lock()
	defer mu.Unlock()

	for _, t := range tasks {
		if t.scheduler != s || stacks[t.id] == nil {
			continue
		}

		// The tasks that wait at one position for one reason share an element.
		position := positions(stacks[t.id])[0]
		reason := waitReason(stacks[t.id])
		i := slices.IndexFunc(waits, func(w nodeproto.Wait) bool { return w.Position == position && w.On == reason })
		if i < 0 {
			i = len(waits)
			waits = append(waits, nodeproto.Wait{Position: position, On: reason})
		}
		t.addToWait(&waits[i])
	}

	// A timer with a suspiciously long duration is listed too, whether or not a task waits for it.
	if w := s.longTimer; w.DurationMs > 0 {
		w.WaitedMs = time.Since(s.longTimerAt).Milliseconds()
		waits = append(waits, w)
	}

	slices.SortFunc(waits, func(a, b nodeproto.Wait) int { return cmp.Compare(a.Position+a.On, b.Position+b.On) })
	return waits
}

// addToWait counts the blocked task t among the goroutines that w describes. The caller must hold mu.
func (t *task) addToWait(w *nodeproto.Wait) {
	w.Goroutines++
	w.HoldsLock = w.HoldsLock || t.holdsAwaitedLock()
	w.WaitedMs = max(w.WaitedMs, time.Since(t.resumedAt).Milliseconds())

	// The task's last timeout does not end a wait for a lock, an RPC or a channel send.
	mayAwaitTimeout := t.blockedOn == nil && w.On != "an RPC" && w.On != "a channel send"
	if mayAwaitTimeout {
		w.DurationMs = max(w.DurationMs, t.timeout.Milliseconds())
	}
}

// holdsAwaitedLock reports whether t holds a lock for which a task waits. The caller must hold mu.
func (t *task) holdsAwaitedLock() bool {
	isOwn := func(h holder) bool { return h.task == t }
	for _, waiting := range t.blocked {
		if slices.ContainsFunc(waiting.blockedOn.holders, isOwn) {
			return true
		}
	}
	return false
}
