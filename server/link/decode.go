package link

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// decodeFields decodes the uncompressed fields of a run. It returns an error if a field is
// malformed or unknown. In that case, r still holds the fields that were read before the error.
func decodeFields(text []byte) (r Run, err error) {
	var encodedActions []byte
	rest, err := forEachField(text, func(f *fieldReader) {
		switch f.number {
		case fieldRunBehaviorVersion:
			r.BehaviorVersion = f.readString()
		case fieldRunConfig:
			f.readRecord(func(f *fieldReader) { readSettings(f, &r.Config) })
		case fieldRunScenario:
			r.Scenario = f.readString()
		case fieldRunSource:
			r.Source = f.readString()
		case fieldRunCursor:
			r.Cursor = int(f.readUintAtMost(math.MaxInt32))
		case fieldRunActions:
			encodedActions = f.readBytes()
		case fieldRunRecording:
			r.Recording = f.readString()
		case fieldRunTitle:
			r.Title = f.readString()
		case fieldRunNote:
			r.Note = f.readString()
		case fieldRunView:
			r.View = f.readString()
		case fieldRunComparison:
			r.Comparison = &Comparison{Actions: []sim.Action{}}
			f.readRecord(func(f *fieldReader) { readComparison(f, r.Comparison) })
		}
	})
	if err != nil {
		return r, err
	}
	if len(rest) > 0 {
		return r, errors.New("unexpected data after the end of the run")
	}

	r.Actions, err = decodeActions(encodedActions)
	return r, err
}

// decodeActions is the inverse of [encodeActions].
func decodeActions(b []byte) ([]sim.Action, error) {
	actions := []sim.Action{}
	var last trace.MessageID // Each message ID is relative to the previous one.
	for len(b) > 0 {
		if len(actions) == MaxActions {
			return nil, fmt.Errorf("the run has more than %d actions, which is the limit for a link", MaxActions)
		}

		a, rest, err := decodeAction(b, last)
		if err != nil {
			return nil, fmt.Errorf("action %d: %w", len(actions)+1, err)
		}
		actions = append(actions, a)
		b = rest
		if a.Message != 0 {
			last = a.Message
		}
	}
	return actions, nil
}

// decodeAction decodes the action at the start of b, and returns the remaining bytes. last is the most recent
// message ID in earlier actions.
func decodeAction(b []byte, last trace.MessageID) (a sim.Action, rest []byte, err error) {
	verb, n := binary.Uvarint(b)
	if n <= 0 {
		return a, nil, errTruncatedField
	}
	if a.Do, err = decodeEnum(verbCodes, verb); err != nil {
		return a, nil, err
	}

	// After is relative to Message, and fields may appear in any order, so both are resolved after the last field.
	var messageDistance, afterDistance int64
	rest, err = forEachField(b[n:], func(f *fieldReader) {
		switch f.number {
		case fieldActionMessage:
			messageDistance = f.readInt64()
		case fieldActionAfter:
			afterDistance = f.readInt64()
		default:
			readActionField(f, &a)
		}
	})
	if err != nil {
		return a, nil, err
	}

	if a.Message, err = decodeMessageID(messageDistance, last); err != nil {
		return a, nil, err
	}
	a.After, err = decodeMessageID(afterDistance, a.Message)
	return a, rest, err
}

// decodeEnum returns the value that has the given code in table.
func decodeEnum[T ~string](table codeTable[T], code uint64) (T, error) {
	if code >= uint64(len(table)) {
		return "", fmt.Errorf("unknown code %d: open the link with a newer raftplay", code)
	}
	return table[code], nil
}

func readEnum[T ~string](f *fieldReader, table codeTable[T]) T {
	value, err := decodeEnum(table, f.readUintAtMost(math.MaxUint64))
	if f.err == nil {
		f.err = err
	}
	return value
}

// readActionField stores the field f in a, or sets f.err. It handles every field of an action except the message IDs.
func readActionField(f *fieldReader, a *sim.Action) {
	switch f.number {
	case fieldActionNode:
		a.Node = raft.NodeID(f.readUintAtMost(math.MaxUint8))
	case fieldActionTo:
		a.To = raft.NodeID(f.readUintAtMost(math.MaxUint8))
	case fieldActionMs:
		a.Ms = f.readInt64()
	case fieldActionCommand:
		a.Command = f.readString()
	case fieldActionHold:
		a.Hold = readEnum(f, holdCodes)
	case fieldActionKeep:
		a.Keep = f.readBool()
	case fieldActionGroups:
		a.Groups = readGroups(f)
	case fieldActionRunning:
		a.Running = f.readBool()
	case fieldActionNetwork:
		a.Network = &sim.NetworkSettings{}
		f.readRecord(func(f *fieldReader) { readNetwork(f, a.Network) })
	case fieldActionEdit:
		a.Edit = &raft.Edit{}
		f.readRecord(func(f *fieldReader) { readEdit(f, a.Edit) })
	case fieldActionClear:
		a.Clear = readEnum(f, queueCodes)
	case fieldActionPolicy:
		a.Policy = readEnum(f, policyCodes)
	case fieldActionNodes:
		a.Nodes = raft.NodeSet(f.readUintAtMost(math.MaxUint16))
	case fieldActionUntil:
		a.Until = &sim.StopCondition{}
		f.readRecord(func(f *fieldReader) { readStopCondition(f, a.Until) })
	case fieldActionCount:
		a.Count = f.readInt()
	case fieldActionTitle:
		a.Title = f.readString()
	case fieldActionUnrecorded:
		a.Unrecorded = f.readBool()
	case fieldActionOrder:
		a.Order = sim.Order{}
		for _, id := range f.readBytes() {
			a.Order = append(a.Order, raft.NodeID(id))
		}
	case fieldActionClient:
		a.Client = raft.NodeID(f.readUintAtMost(math.MaxUint8))
	case fieldActionRequest:
		a.Request = uint32(f.readUintAtMost(math.MaxUint32))
	case fieldActionFreezeClock:
		a.FreezeClock = f.readBool()
	case fieldActionUpTo:
		a.UpTo = raft.Index(f.readUintAtMost(math.MaxUint64))
	case fieldActionOverrides:
		a.Overrides = &sim.NodeSettings{}
		var unusedID raft.NodeID // The action itself names the node.
		f.readRecord(func(f *fieldReader) { readOverride(f, &unusedID, a.Overrides) })
	case fieldActionTimers:
		var t sim.TimerSettings
		f.readRecord(func(f *fieldReader) { readTimers(f, &t) })
		a.Timers = &sim.TimerDurations{ElectionTimeout: t.ElectionTimeout, HeartbeatInterval: t.HeartbeatInterval}
	}
}

// readGroups decodes the groups of a partition, each of which is a uvarint. It sets f.err if one is malformed.
func readGroups(f *fieldReader) (groups []raft.NodeSet) {
	for b := f.readBytes(); len(b) > 0; {
		group, n := binary.Uvarint(b)
		if n <= 0 || group > math.MaxUint16 {
			f.err = errTruncatedField
			return nil
		}
		groups = append(groups, raft.NodeSet(group))
		b = b[n:]
	}
	return groups
}

// readStopCondition stores the field f in until, or sets f.err.
func readStopCondition(f *fieldReader, until *sim.StopCondition) {
	switch f.number {
	case fieldUntilWhen:
		until.When = readEnum(f, conditionCodes)
	case fieldUntilNode:
		until.Node = raft.NodeID(f.readUintAtMost(math.MaxUint8))
	case fieldUntilAllNodes:
		until.AllNodes = f.readBool()
	case fieldUntilIndex:
		until.Index = raft.Index(f.readUintAtMost(math.MaxUint64))
	case fieldUntilType:
		until.Type = raft.MessageType(f.readUintAtMost(math.MaxUint8))
	case fieldUntilMs:
		until.Ms = f.readInt64()
	}
}

// readEdit stores the field f in e, which is a manual edit of a node's state, or sets f.err.
func readEdit(f *fieldReader, e *raft.Edit) {
	switch f.number {
	case fieldEditTerm:
		term := raft.Term(f.readUintAtMost(math.MaxUint32))
		e.Term = &term
	case fieldEditVote:
		vote := raft.NodeID(f.readUintAtMost(math.MaxUint8))
		e.Vote = &vote
	case fieldEditTruncateFrom:
		e.TruncateFrom = raft.Index(f.readUintAtMost(math.MaxUint64))
	case fieldEditAppend:
		f.repeats = true
		e.Append = append(e.Append, readEditedEntry(f))
	case fieldEditCommit:
		e.Commit = raft.Index(f.readUintAtMost(math.MaxUint64))
	}
}

// readEditedEntry decodes the record in f as a log entry that a manual edit appends.
func readEditedEntry(f *fieldReader) (entry raft.EditedEntry) {
	f.readRecord(func(f *fieldReader) {
		switch f.number {
		case fieldEntryTerm:
			entry.Term = raft.Term(f.readUintAtMost(math.MaxUint32))
		case fieldEntryCommand:
			entry.Command = f.readString()
		}
	})
	return entry
}

// readSettings stores the field f in s, or sets f.err. It leaves an unknown field for [forEachField] to report.
func readSettings(f *fieldReader, s *sim.Settings) {
	switch f.number {
	case fieldSettingsProfile:
		s.Profile = f.readString()
	case fieldRuleEnabled, fieldRuleDisabled:
		readRule(f, &s.Rules)
	case fieldSettingsNodes:
		s.Nodes = readIntPointer(f)
	case fieldSettingsSendMode:
		s.SendMode = f.readString()
	case fieldSettingsSeed:
		seed := f.readUintAtMost(math.MaxUint64)
		s.Seed = &seed
	case fieldSettingsTimers:
		s.Timers = &sim.TimerSettings{}
		f.readRecord(func(f *fieldReader) { readTimers(f, s.Timers) })
	case fieldSettingsNetwork:
		s.Network = &sim.NetworkSettings{}
		f.readRecord(func(f *fieldReader) { readNetwork(f, s.Network) })
	case fieldSettingsImplementation:
		s.Implementation = f.readString()
	case fieldSettingsOverride:
		readNodeOverride(f, &s.Overrides)
	case fieldSettingsClients:
		s.Clients = &sim.ClientSettings{}
		f.readRecord(func(f *fieldReader) { readClients(f, s.Clients) })
	case fieldSettingsDisk:
		s.Disk = &sim.DiskSettings{}
		f.readRecord(func(f *fieldReader) { readDisk(f, s.Disk) })
	default:
		readParam(f, paramFields, &s.Params)
	}
}

func readIntPointer(f *fieldReader) *int {
	v := f.readInt()
	return &v
}

func readBoolPointer(f *fieldReader) *bool {
	on := f.readBool()
	return &on
}

// These are the indexes of the bounds in a range.
const (
	lowerBound = 0
	upperBound = 1
)

// readRangeBound stores the field as bound i of a range, allocating the range if necessary.
func readRangeBound(f *fieldReader, span **[2]int64, i int) {
	if *span == nil {
		*span = &[2]int64{}
	}
	(*span)[i] = f.readInt64()
}

// readTimers stores the field f in t, or sets f.err.
func readTimers(f *fieldReader, t *sim.TimerSettings) {
	switch f.number {
	case fieldTimersMode:
		t.Mode = f.readString()
	case fieldTimersElectionMin:
		readRangeBound(f, &t.ElectionTimeout, lowerBound)
	case fieldTimersElectionMax:
		readRangeBound(f, &t.ElectionTimeout, upperBound)
	case fieldTimersHeartbeat:
		t.HeartbeatInterval = new(f.readInt64())
	}
}

// readNetwork stores the field f in n, or sets f.err.
func readNetwork(f *fieldReader, n *sim.NetworkSettings) {
	switch f.number {
	case fieldNetworkLatencyMin:
		readRangeBound(f, &n.Latency, lowerBound)
	case fieldNetworkLatencyMax:
		readRangeBound(f, &n.Latency, upperBound)
	case fieldNetworkLoss:
		n.LossPercent = new(sim.PercentOf(f.readInt()))
	case fieldNetworkDuplicate:
		n.DuplicatePercent = new(sim.PercentOf(f.readInt()))
	case fieldNetworkReorder:
		n.Reorder = readBoolPointer(f)
	}
}
