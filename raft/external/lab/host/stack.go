package host

import (
	"bytes"
	"fmt"
	"path"
	"reflect"
	"runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
)

// maxPositions limits the length of a fault's stack.
const maxPositions = 20

// position formats a stack frame as "raft.go:312 (*Raft).AppendEntries". It returns false for a
// frame of the host or of the standard library, which the student has not written.
func position(function, file string, line int) (string, bool) {
	_, self, _, _ := runtime.Caller(0)
	library, _ := runtime.FuncForPC(reflect.ValueOf(strings.Cut).Pointer()).FileLine(reflect.ValueOf(strings.Cut).Pointer())
	root := strings.TrimSuffix(library, "strings/strings.go")
	// With -trimpath, the standard library's files have no common prefix.
	top, _, _ := strings.Cut(file, "/")
	standard := root != "" && strings.HasPrefix(file, root) ||
		root == "" && slices.Contains([]string{"runtime", "internal", "reflect", "sync", "time", "testing", "log", "fmt", "encoding", "math", "sort", "slices"}, top)
	if standard || path.Dir(file) == path.Dir(self) && !strings.HasSuffix(file, "_test.go") || !strings.HasSuffix(file, ".go") {
		return "", false
	}
	_, name, _ := strings.Cut(path.Base(function), ".")
	return fmt.Sprintf("%s:%d %s", path.Base(file), line, name), true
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
		}
	}
	return found
}

// callerPositions returns the solution's frames on the calling goroutine's stack, innermost first.
func callerPositions() []string {
	pcs := make([]uintptr, 64)
	return positions(pcs[:runtime.Callers(2, pcs)])
}

// taskPositions returns the distinct positions in the solution at which the given tasks are blocked.
func taskPositions(blocked []*task) []string {
	var profile bytes.Buffer
	if pprof.Lookup("goroutine").WriteTo(&profile, 1) != nil {
		return nil
	}
	var found []string
	for _, t := range blocked {
		_, record, _ := strings.Cut(profile.String(), fmt.Sprintf("{\"task\":\"%d\"}\n", t.id))
		record, _, _ = strings.Cut(record, "\n\n")
		for line := range strings.Lines(record) {
			// A line has the form "#	0x4a3f1c	main.f+0x1c	/src/main.go:12".
			fields := strings.FieldsFunc(strings.TrimSpace(line), func(r rune) bool { return r == '\t' })
			if len(fields) != 4 {
				continue
			}
			function, _, _ := strings.Cut(fields[2], "+0x")
			colon := strings.LastIndex(fields[3], ":")
			number, err := strconv.Atoi(fields[3][colon+1:])
			if err != nil || colon < 0 {
				continue
			}
			if p, ok := position(function, fields[3][:colon], number); ok {
				if !slices.Contains(found, p) && len(found) < maxPositions {
					found = append(found, p)
				}
				break
			}
		}
	}
	return found
}
