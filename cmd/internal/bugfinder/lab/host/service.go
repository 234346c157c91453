package host

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"raftplay/raft/nodeproto"
)

const (
	// commandPrefix distinguishes the simulator's commands from a solution's own no-op entries.
	commandPrefix = "cmd:"
	// snapshotMarker precedes the index, the length and the data in a snapshot. The host searches
	// for it, because a solution may wrap the stored snapshot in a format of its own.
	snapshotMarker = "raftplay-snapshot:"
	// maxGap bounds a gap in the applied indexes that can consist of no-op entries.
	maxGap = 1000
)

// errRewrittenSnapshot is not a fault, because a solution that decodes snapshots and encodes them again
// can be correct for the format of its own tester.
var errRewrittenSnapshot = errors.New(
	"a snapshot on applyCh does not contain the bytes that were passed to Snapshot, " +
		"so Raftplay cannot read it; store and send snapshots unchanged")

// service stands in for the part of the course's tester that reads applyCh.
type service struct {
	reader *task
	// snapshots passes a snapshot to the reader, because the tester calls Snapshot from the goroutine
	// that reads applyCh.
	snapshots     chan nodeproto.Snapshot
	delayedIn     *nodeproto.Reply // delayedIn is the last reply during which the reader could be delayed.
	lastApplied   uint64
	snapshotIndex uint64 // snapshotIndex belongs to the last snapshot that was taken or installed.
	err           error  // err is set if the service could not understand a message on applyCh.
}

// storedSnapshot returns the snapshot in the persister, or nil.
func (s *instance) storedSnapshot() []byte {
	read := s.persister.MethodByName("ReadSnapshot")
	if read.IsValid() && read.Type() == reflect.TypeFor[func() []byte]() {
		return read.Call(nil)[0].Bytes()
	}
	return nil
}

// startService restores the stored snapshot, if there is one, and starts reading applyCh.
func (s *instance) startService(applyCh reflect.Value) {
	if stored, ok := decodeSnapshot(s.storedSnapshot()); ok {
		s.install(stored)
	}
	s.service.snapshots = make(chan nodeproto.Snapshot, 1)
	s.service.reader = s.spawn(func() { s.runService(applyCh) })
}

// runService handles the messages on applyCh and the requests for snapshots, until applyCh is closed or the node stops.
func (s *instance) runService(applyCh reflect.Value) {
	const applyCase = 0 // This is the position of applyCh in cases.
	cases := []reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: applyCh},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.service.snapshots)},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.done)},
	}

	for {
		// A pending snapshot goes first, because it is valid only for the last applied index.
		if len(s.service.snapshots) > 0 {
			s.callSnapshot(<-s.service.snapshots)
		}

		chosen, value, isOpen := reflect.Select(cases)
		t := waitForTurn()
		switch {
		case !isOpen:
			return
		case chosen == applyCase:
			s.apply(value)
			// One delay for each request is enough, and more would slow down a long batch.
			if s.service.delayedIn != s.reply {
				s.service.delayedIn = s.reply
				t.maybeDelay("after it has read a message", applyDelayOdds)
			}
		default:
			s.callSnapshot(value.Interface().(nodeproto.Snapshot))
		}
	}
}

// apply handles one ApplyMsg.
func (s *instance) apply(msg reflect.Value) {
	s.reply.State = nodeproto.State{} // The message may belong to a later term.

	msg = indirect(msg)
	flag := func(name string) bool {
		f := msg.FieldByName(name)
		return f.Kind() == reflect.Bool && f.Bool()
	}
	switch {
	case flag("SnapshotValid"):
		s.applySnapshot(msg)
	case flag("CommandValid"):
		s.applyCommand(msg.FieldByName("CommandIndex"), msg.FieldByName("Command"))
	case !msg.FieldByName("CommandValid").IsValid() && !flag("UseSnapshot"):
		s.applyCommand(msg.FieldByName("Index"), msg.FieldByName("Command")) // The skeletons of 2016 and 2017.
	}
}

// applyCommand adds a command from applyCh to the reply, unless the student's tester would ignore it.
func (s *instance) applyCommand(indexField, command reflect.Value) {
	index, _ := toUint(indexField)
	text := commandText(command)

	// Index 0 is a placeholder in many solutions, and the tester accepts it before the first command.
	if index == 0 && text == "" && s.service.lastApplied == 0 {
		return
	}
	// The tester of 2021 ignores the commands that a node repeats after a snapshot.
	if !s.glue.RestoresSnapshot && s.service.snapshotIndex > 0 && index <= s.service.lastApplied {
		return
	}

	// If the solution may keep no-ops off applyCh, each skipped index is reported as one.
	if s.glue.AllowsGaps && index < s.service.lastApplied+maxGap {
		for skipped := s.service.lastApplied + 1; skipped < index; skipped++ {
			s.reply.Applied = append(s.reply.Applied, nodeproto.Applied{Index: skipped})
		}
	}
	s.service.lastApplied = index
	s.reply.Applied = append(s.reply.Applied, nodeproto.Applied{Index: index, Command: text})
}

// applySnapshot installs the snapshot in the ApplyMsg msg, unless the solution's CondInstallSnapshot rejects it.
func (s *instance) applySnapshot(msg reflect.Value) {
	data := msg.FieldByName("Snapshot")
	index, _ := toUint(msg.FieldByName("SnapshotIndex"))
	if index == 0 && data.Len() == 0 {
		return // The message holds no snapshot.
	}
	if isConfirmed := s.confirmSnapshot(msg); !isConfirmed {
		return
	}

	// An empty snapshot is passed on without data, so that the simulator can report it.
	snapshot, ok := decodeSnapshot(data.Bytes())
	if !ok && data.Len() > 0 {
		s.service.err = errRewrittenSnapshot
		return
	}
	snapshot.Index = index
	s.install(snapshot)
}

// confirmSnapshot passes the snapshot in the ApplyMsg msg to CondInstallSnapshot, and returns the result. It returns
// true if the tester does not use that method, or the solution lacks it.
func (s *instance) confirmSnapshot(msg reflect.Value) bool {
	if !s.glue.CondInstallSnapshot || !s.raft.IsValid() {
		return true
	}
	method := s.raft.MethodByName("CondInstallSnapshot")
	if !method.IsValid() {
		return true
	}

	results := method.Call([]reflect.Value{
		msg.FieldByName("SnapshotTerm").Convert(method.Type().In(0)),
		msg.FieldByName("SnapshotIndex").Convert(method.Type().In(1)),
		msg.FieldByName("Snapshot"),
	})
	isAccepted := results[0].Bool()
	waitForTurn()

	if isAccepted {
		// That method changes the log, and the RPC handler only passes the snapshot on.
		s.replaceHandler("CondInstallSnapshot")
	}
	return isAccepted
}

func (s *instance) install(snapshot nodeproto.Snapshot) {
	s.service.lastApplied = snapshot.Index
	s.service.snapshotIndex = snapshot.Index
	s.reply.Applied = append(s.reply.Applied, nodeproto.Applied{Index: snapshot.Index, Snapshot: &snapshot.Data})
}

// takeSnapshot asks the goroutine that reads applied commands to call Snapshot. It ignores a request
// for any index but the last applied one, because the course's tester never makes such a request
// and a solution may rely on that.
func (s *instance) takeSnapshot(snapshot nodeproto.Snapshot) {
	if !s.snapshot.IsValid() || snapshot.Index != s.service.lastApplied || snapshot.Index <= s.service.snapshotIndex {
		return
	}
	select {
	case s.service.snapshots <- snapshot:
	default: // Another snapshot is still pending.
	}
}

// callSnapshot passes snapshot to the solution's Snapshot method, unless the service has moved on from its index. It
// must run on the goroutine that reads applyCh.
func (s *instance) callSnapshot(snapshot nodeproto.Snapshot) {
	if snapshot.Index != s.service.lastApplied {
		return
	}

	// The service needs time to encode its state, so Raft may install a later snapshot before this call.
	s.service.reader.maybeDelay("before it calls Snapshot", applyDelayOdds)
	data := s.encodeSnapshot(snapshot)
	s.service.snapshotIndex = snapshot.Index

	s.noteMethod("Snapshot")
	s.watched.snapshot = s.watchCall(s.service.reader, "Snapshot")
	index := reflect.ValueOf(snapshot.Index).Convert(s.snapshot.Type().In(0))
	s.snapshot.Call([]reflect.Value{index, reflect.ValueOf(data)})
	waitForTurn()
	s.watched.snapshot = nil
}

// encodeSnapshot returns snapshot in the tester's format, which is an index and a list of commands, because some
// solutions decode it. The only command is the text that [decodeSnapshot] looks for.
func (s *instance) encodeSnapshot(snapshot nodeproto.Snapshot) []byte {
	text := fmt.Sprintf("%s%d:%d:%s", snapshotMarker, snapshot.Index, len(snapshot.Data), snapshot.Data)

	// Encoding built-in types into a buffer cannot fail.
	var data bytes.Buffer
	_ = s.glue.Encode(&data, int(snapshot.Index))
	_ = s.glue.Encode(&data, []any{text})
	return data.Bytes()
}

// decodeSnapshot finds the snapshot that encodeSnapshot has written in data, and returns false if there is none.
func decodeSnapshot(data []byte) (nodeproto.Snapshot, bool) {
	// The marker is followed by "INDEX:LENGTH:DATA", and possibly by other bytes.
	_, rest, _ := strings.Cut(string(data), snapshotMarker)
	parts := strings.SplitN(rest, ":", 3)
	if len(parts) != 3 {
		return nodeproto.Snapshot{}, false
	}

	indexText, lengthText, body := parts[0], parts[1], parts[2]
	index, indexErr := strconv.ParseUint(indexText, 10, 64)
	length, lengthErr := strconv.ParseUint(lengthText, 10, 64)
	if indexErr != nil || lengthErr != nil || length > uint64(len(body)) {
		return nodeproto.Snapshot{}, false
	}
	return nodeproto.Snapshot{Index: index, Data: body[:length]}, true
}

// commandText returns the simulator's command that v holds, or "" if v holds anything else.
func commandText(v reflect.Value) string {
	if v = indirect(v); v.Kind() == reflect.String {
		if command, ok := strings.CutPrefix(v.String(), commandPrefix); ok {
			return command
		}
	}
	return ""
}
