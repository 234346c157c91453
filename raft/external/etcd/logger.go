package etcd

import (
	"fmt"
	"path"
	"runtime"
	"strings"

	"raftplay/raft/nodeproto"
)

// maxDebugLines limits the log output in one reply.
const maxDebugLines = 100

// logger adds the library's log output to the current reply. Its Fatal methods panic, because the
// library must not end the process.
type logger struct{ node *node }

func (l logger) print(level, text string) {
	if reply := l.node.reply; len(reply.Debug) < maxDebugLines {
		reply.Debug = append(reply.Debug, level+": "+text)
	}
}

func (l logger) Debug(v ...any)                   { l.print("DEBUG", fmt.Sprint(v...)) }
func (l logger) Debugf(format string, v ...any)   { l.Debug(fmt.Sprintf(format, v...)) }
func (l logger) Info(v ...any)                    { l.print("INFO", fmt.Sprint(v...)) }
func (l logger) Infof(format string, v ...any)    { l.Info(fmt.Sprintf(format, v...)) }
func (l logger) Warning(v ...any)                 { l.print("WARN", fmt.Sprint(v...)) }
func (l logger) Warningf(format string, v ...any) { l.Warning(fmt.Sprintf(format, v...)) }
func (l logger) Error(v ...any)                   { l.print("ERROR", fmt.Sprint(v...)) }
func (l logger) Errorf(format string, v ...any)   { l.Error(fmt.Sprintf(format, v...)) }
func (l logger) Fatal(v ...any)                   { l.Panic(v...) }
func (l logger) Fatalf(format string, v ...any)   { l.Panicf(format, v...) }
func (l logger) Panic(v ...any)                   { panic(fmt.Sprint(v...)) }
func (l logger) Panicf(format string, v ...any)   { l.Panic(fmt.Sprintf(format, v...)) }

// newFault describes the panic that the caller has just recovered. The stack lists only the
// library's frames, without directories, so that it is the same on every machine.
func newFault(cause any) *nodeproto.Fault {
	fault := &nodeproto.Fault{Kind: nodeproto.Panic, Message: fmt.Sprint(cause)}

	const maxFrames = 32
	callers := make([]uintptr, maxFrames)
	count := runtime.Callers(0, callers)
	frames := runtime.CallersFrames(callers[:count])
	for {
		frame, more := frames.Next()
		if function, isLibrary := strings.CutPrefix(frame.Function, "go.etcd.io/raft/v3"); isLibrary {
			position := fmt.Sprintf("%s:%d %s", path.Base(frame.File), frame.Line, strings.TrimLeft(function, "./"))
			fault.Stack = append(fault.Stack, position)
		}
		if !more {
			return fault
		}
	}
}
