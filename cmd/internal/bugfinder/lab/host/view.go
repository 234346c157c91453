package host

import (
	"reflect"
	"regexp"
	"strings"

	"raftplay/raft/nodeproto"
)

// These patterns match the fields of RPC arguments and replies.
var (
	messageTerm   = newPattern(`(cur|curr|current|leader|leaders|candidate|candidates|reply|follower|my)?term`, isInteger)
	lastLogIndex  = newPattern(`(candidate)?last(log|entry)?(index|idx)`, isInteger)
	lastLogTerm   = newPattern(`(candidate)?last(log|entry)?term`, isInteger)
	prevLogIndex  = newPattern(`(leader)?pre(v|vious)?(log)?(index|idx)`, isInteger)
	prevLogTerm   = newPattern(`(leader)?pre(v|vious)?(log)?term`, isInteger)
	leaderCommit  = newPattern(`(leader)?commit(ted)?(index|idx)?`, isInteger)
	snapshotIndex = newPattern(`(last)?(included?|snapshot|snap)(last|included?|log)*(index|idx)`, isInteger)
	snapshotTerm  = newPattern(`(last)?(included?|snapshot|snap)(last|included?|log)*term`, isInteger)
	accepted      = newPattern(`.*(grant|succe).*|ok|accept(ed)?|voted?`, isBool)
	preVote       = newPattern(`(is)?prevote`, isBool)
	snapshotData  = newPattern(`.*`, func(t reflect.Type) bool { return t == reflect.TypeFor[[]byte]() })
	entrySlice    = newPattern(`.*`, isEntrySlice)
	termSlice     = newPattern(`.*terms?`, isIntegerSlice)
	commandSlice  = newPattern(`.*`, func(t reflect.Type) bool { return t == reflect.TypeFor[[]any]() })
)

// answerName matches the name of a one-way RPC that carries the answer to another RPC.
var answerName = regexp.MustCompile(`(?i:reply|replies|resp|rsp|result|answer|grant|reject|callback)|Ack|ACK|Res$|Ret$`)

// messageType returns the paper's name for an RPC, or "" if it is unrecognizable or is not a request.
func messageType(method string, args reflect.Value) string {
	name := strings.ToLower(method)
	isAnswer := answerName.MatchString(method) || accepted.in(args).IsValid()
	preVoteField := preVote.in(args)
	setsPreVote := preVoteField.IsValid() && preVoteField.Bool()

	switch {
	case isAnswer:
		return ""
	case strings.Contains(name, "prevote"), setsPreVote:
		return "PreVote"
	case strings.Contains(name, "vote"):
		return "RequestVote"
	case strings.Contains(name, "snap"):
		return "InstallSnapshot"
	case strings.Contains(name, "append"), strings.Contains(name, "heartbeat"), prevLogIndex.in(args).IsValid():
		return "AppendEntries"
	}
	return ""
}

// viewCall describes a call in the paper's terms. It finds the fields of args by their names, and omits
// those that it cannot find.
func viewCall(method string, args reflect.Value) *nodeproto.View {
	view := &nodeproto.View{Type: messageType(method, args), Term: optionalUint(messageTerm.in(args))}
	switch view.Type {
	case "PreVote", "RequestVote":
		view.LastLogIndex = optionalUint(lastLogIndex.in(args))
		view.LastLogTerm = optionalUint(lastLogTerm.in(args))

	case "InstallSnapshot":
		view.LastLogIndex = optionalUint(snapshotIndex.in(args))
		view.LastLogTerm = optionalUint(snapshotTerm.in(args))
		if data := snapshotData.in(args); data.IsValid() {
			size := uint64(data.Len())
			view.SnapshotBytes = &size
		}

	case "AppendEntries":
		view.PrevLogIndex = optionalUint(prevLogIndex.in(args))
		view.PrevLogTerm = optionalUint(prevLogTerm.in(args))
		view.LeaderCommit = optionalUint(leaderCommit.in(args))
		view.Entries = readEntries(entrySlice.in(args))
		if view.Entries == nil { // Some solutions send the terms and the commands in separate slices.
			view.Entries = zipEntries(termSlice.in(args), commandSlice.in(args))
		}
	}
	return view
}

// zipEntries combines a slice of terms with a slice of commands. It returns nil if either is the zero Value.
func zipEntries(terms, commands reflect.Value) (entries []nodeproto.Entry) {
	if !terms.IsValid() || !commands.IsValid() {
		return nil
	}

	for i := range min(terms.Len(), commands.Len()) {
		term, _ := toUint(terms.Index(i))
		entries = append(entries, nodeproto.Entry{Term: term, Command: commandText(commands.Index(i))})
	}
	return entries
}

// viewReply is like [viewCall] for the reply to a call of method with args.
func viewReply(method string, args, reply reflect.Value) *nodeproto.View {
	view := &nodeproto.View{Term: optionalUint(messageTerm.in(reply))}

	// The reply to a one-way RPC has no fields, and gets no type.
	body := indirect(reply)
	hasFields := body.Kind() == reflect.Struct && body.NumField() > 0
	if requestType := messageType(method, args); requestType != "" && hasFields {
		view.Type = requestType + "Reply"
	}

	if field := accepted.in(reply); field.IsValid() {
		ok := field.Bool()
		view.OK = &ok
	}
	return view
}

// readEntries converts a slice that satisfies isEntrySlice. It returns nil for the zero Value.
func readEntries(slice reflect.Value) []nodeproto.Entry {
	if !slice.IsValid() {
		return nil
	}
	entries := make([]nodeproto.Entry, slice.Len())
	for i := range entries {
		entries[i].Term, _ = toUint(entryTerm.in(slice.Index(i)))
		entries[i].Command = commandText(entryCommand.in(slice.Index(i)))
	}
	return entries
}

// formatHint lists the fields of a rejection other than its term and its verdict, as in "XTerm=2 XIndex=5".
func formatHint(reply reflect.Value) string {
	var fields []string
	for _, v := range appendVariables(nil, "", indirect(reply), 0, format) {
		if name := strings.ToLower(v.Name); name != "term" && name != "success" {
			fields = append(fields, v.Name+"="+v.Value)
		}
	}
	return strings.Join(fields, " ")
}
