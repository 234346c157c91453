package link

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// codeTable assigns a numeric code to each value of a string enum. The code is the index, and code
// 0 is the empty value. Codes are stored in links, so new values must be appended.
type codeTable[T ~string] []T

var (
	verbCodes = codeTable[sim.Verb]{
		"", sim.Deliver, sim.Send, sim.Drop, sim.Delay, sim.Release, sim.Duplicate, sim.Reorder, sim.Timeout,
		sim.Campaign, sim.Heartbeat, sim.Request, sim.Crash, sim.Restart, sim.Wipe,
		sim.Isolate, sim.Rejoin, sim.Partition, sim.Heal,
		sim.CutLink, sim.ReconnectLink, sim.SetTimers, sim.SetNetwork, sim.EditNode, sim.RunPolicy, sim.BeginSection,
		sim.StepDown, sim.Retry, sim.Abandon, sim.Pause, sim.Resume, sim.Override,
		sim.Compact, sim.Transfer, sim.Flush, sim.Join, sim.Leave, sim.ForceConfiguration, sim.Tick,
	}
	holdCodes      = codeTable[sim.HoldMode]{sim.HoldNone, sim.HoldRequest, sim.HoldResponse, sim.HoldBoth}
	queueCodes     = codeTable[sim.Queues]{sim.NoQueue, sim.InboxOnly, sim.OutboxOnly, sim.BothQueues}
	policyCodes    = codeTable[sim.Policy]{"", sim.Drain, sim.RoundRobin, sim.Timed, sim.Random}
	conditionCodes = codeTable[sim.Condition]{
		"", sim.Elected, sim.Committed, sim.Applied, sim.Sent, sim.Handled, sim.Responded, sim.Elapsed,
	}
)

// encode returns the code of value, or an error if the table does not contain it.
func (n codeTable[T]) encode(value T) (uint64, error) {
	i := slices.Index(n, value)
	if i < 0 {
		return 0, fmt.Errorf("cannot encode the unknown value %.40q", value)
	}
	return uint64(i), nil
}

// encodeFields returns the uncompressed fields of the run, without its digest.
func (r Run) encodeFields() ([]byte, error) {
	actions, actionsErr := encodeActions(r.Actions)

	var w fieldWriter
	w.writeString(fieldRunBehaviorVersion, r.BehaviorVersion)
	w.putRecord(fieldRunConfig, func(w *fieldWriter) { writeSettings(w, r.Config) })
	w.writeString(fieldRunScenario, r.Scenario)
	w.writeString(fieldRunSource, r.Source)
	w.writeUint(fieldRunCursor, uint64(r.Cursor))
	w.putBytes(fieldRunActions, actions)
	w.writeString(fieldRunRecording, r.Recording)
	w.writeString(fieldRunTitle, r.Title)
	w.writeString(fieldRunNote, r.Note)
	w.writeString(fieldRunView, r.View)

	var comparisonErr error
	if r.Comparison != nil {
		w.putRecord(fieldRunComparison, func(w *fieldWriter) { comparisonErr = writeComparison(w, r.Comparison) })
	}
	return w.buf, errors.Join(validateOverrides(r.Config.Overrides), actionsErr, comparisonErr)
}

// encodeActions encodes each action as its verb code, its other fields and a zero byte.
func encodeActions(actions []sim.Action) ([]byte, error) {
	var w fieldWriter
	var last trace.MessageID // Each message ID is relative to the previous one.
	for i := range actions {
		verb, err := verbCodes.encode(actions[i].Do)
		if err == nil {
			w.buf = binary.AppendUvarint(w.buf, verb)
			err = writeAction(&w, &actions[i], last)
		}
		if err != nil {
			return nil, fmt.Errorf("action %d: %w", i+1, err)
		}
		w.buf = append(w.buf, 0)

		if actions[i].Message != 0 {
			last = actions[i].Message
		}
	}
	return w.buf, nil
}

// writeAction writes all fields of a except its verb. The last parameter is the most recent message
// ID in earlier actions. It returns an error if an enum value has no code, and the output must then be discarded.
func writeAction(w *fieldWriter, a *sim.Action, last trace.MessageID) error {
	hold, holdErr := holdCodes.encode(a.Hold)
	queues, queuesErr := queueCodes.encode(a.Clear)
	policy, policyErr := policyCodes.encode(a.Policy)

	w.writeUint(fieldActionNode, uint64(a.Node))
	w.writeUint(fieldActionTo, uint64(a.To))
	w.writeSigned(fieldActionMessage, encodeMessageID(a.Message, last))
	w.writeSigned(fieldActionAfter, encodeMessageID(a.After, a.Message))
	w.writeSigned(fieldActionMs, a.Ms)
	w.writeString(fieldActionCommand, a.Command)
	w.writeUint(fieldActionHold, hold)
	w.writeBool(fieldActionKeep, a.Keep)

	if len(a.Groups) > 0 {
		w.putRecord(fieldActionGroups, func(w *fieldWriter) { writeGroups(w, a.Groups) })
	}
	w.writeBool(fieldActionRunning, a.Running)
	if a.Network != nil {
		w.putRecord(fieldActionNetwork, func(w *fieldWriter) { writeNetwork(w, a.Network) })
	}
	if a.Edit != nil {
		w.putRecord(fieldActionEdit, func(w *fieldWriter) { writeEdit(w, a.Edit) })
	}
	w.writeUint(fieldActionClear, queues)

	w.writeUint(fieldActionPolicy, policy)
	w.writeUint(fieldActionNodes, uint64(a.Nodes))
	var untilErr error
	if a.Until != nil {
		w.putRecord(fieldActionUntil, func(w *fieldWriter) { untilErr = writeStopCondition(w, a.Until) })
	}
	w.writeSigned(fieldActionCount, int64(a.Count))

	w.writeString(fieldActionTitle, a.Title)
	w.writeBool(fieldActionUnrecorded, a.Unrecorded)
	w.writeUint(fieldActionClient, uint64(a.Client))
	w.writeUint(fieldActionRequest, uint64(a.Request))
	w.writeBool(fieldActionFreezeClock, a.FreezeClock)
	w.writeUint(fieldActionUpTo, uint64(a.UpTo))

	if a.Overrides != nil {
		w.putRecord(fieldActionOverrides, func(w *fieldWriter) { writeOverride(w, raft.None, a.Overrides) })
	}
	if t := a.Timers; t != nil {
		timers := sim.TimerSettings{ElectionTimeout: t.ElectionTimeout, HeartbeatInterval: t.HeartbeatInterval}
		w.putRecord(fieldActionTimers, func(w *fieldWriter) { writeTimers(w, &timers) })
	}
	if a.Order != nil {
		w.putRecord(fieldActionOrder, func(w *fieldWriter) { writeOrder(w, a.Order) })
	}

	return errors.Join(holdErr, queuesErr, policyErr, untilErr)
}

// writeGroups writes each group of a partition as a uvarint without a tag.
func writeGroups(w *fieldWriter, groups []raft.NodeSet) {
	for _, group := range groups {
		w.buf = binary.AppendUvarint(w.buf, uint64(group))
	}
}

// writeOrder writes each node ID as one byte without a tag.
func writeOrder(w *fieldWriter, order sim.Order) {
	for _, id := range order {
		w.buf = append(w.buf, byte(id))
	}
}

// writeStopCondition writes the fields of until. It returns an error if until.When has no code.
func writeStopCondition(w *fieldWriter, until *sim.StopCondition) error {
	when, err := conditionCodes.encode(until.When)
	w.writeUint(fieldUntilWhen, when)
	w.writeUint(fieldUntilNode, uint64(until.Node))
	w.writeBool(fieldUntilAllNodes, until.AllNodes)
	w.writeUint(fieldUntilIndex, uint64(until.Index))
	w.writeUint(fieldUntilType, uint64(until.Type))
	w.writeSigned(fieldUntilMs, until.Ms)
	return err
}

// writeEdit writes a manual edit of a node's state. It writes a term or vote of 0 explicitly,
// because an omitted field means that the edit leaves the value unchanged.
func writeEdit(w *fieldWriter, e *raft.Edit) {
	if e.Term != nil {
		w.putUint(fieldEditTerm, uint64(*e.Term))
	}
	if e.Vote != nil {
		w.putUint(fieldEditVote, uint64(*e.Vote))
	}
	w.writeUint(fieldEditTruncateFrom, uint64(e.TruncateFrom))
	for _, entry := range e.Append {
		w.putRecord(fieldEditAppend, func(w *fieldWriter) {
			w.writeUint(fieldEntryTerm, uint64(entry.Term))
			w.writeString(fieldEntryCommand, entry.Command)
		})
	}
	w.writeUint(fieldEditCommit, uint64(e.Commit))
}

// writeSettings writes the settings that are not nil, including those whose value is 0.
func writeSettings(w *fieldWriter, s sim.Settings) {
	w.writeString(fieldSettingsProfile, s.Profile)
	writeRules(w, s.Rules)
	putInt(w, fieldSettingsNodes, s.Nodes)
	writeParams(w, paramFields, &s.Params)
	w.writeString(fieldSettingsSendMode, s.SendMode)
	if s.Seed != nil {
		w.putUint(fieldSettingsSeed, *s.Seed)
	}

	if s.Timers != nil {
		w.putRecord(fieldSettingsTimers, func(w *fieldWriter) { writeTimers(w, s.Timers) })
	}
	if s.Network != nil {
		w.putRecord(fieldSettingsNetwork, func(w *fieldWriter) { writeNetwork(w, s.Network) })
	}

	w.writeString(fieldSettingsImplementation, s.Implementation)
	writeOverrides(w, fieldSettingsOverride, s.Overrides)
	if s.Clients != nil {
		w.putRecord(fieldSettingsClients, func(w *fieldWriter) { writeClients(w, s.Clients) })
	}
	if s.Disk != nil {
		w.putRecord(fieldSettingsDisk, func(w *fieldWriter) { writeDisk(w, s.Disk) })
	}
}

func writeTimers(w *fieldWriter, t *sim.TimerSettings) {
	w.writeString(fieldTimersMode, t.Mode)
	putRange(w, fieldTimersElectionMin, t.ElectionTimeout)
	putInt(w, fieldTimersHeartbeat, t.HeartbeatInterval)
}

func writeDisk(w *fieldWriter, d *sim.DiskSettings) {
	w.writeString(fieldDiskMode, d.Mode)
	putRange(w, fieldDiskLatencyMin, d.Latency)
}

func writeNetwork(w *fieldWriter, n *sim.NetworkSettings) {
	putRange(w, fieldNetworkLatencyMin, n.Latency)
	putPercent(w, fieldNetworkLoss, n.LossPercent)
	putPercent(w, fieldNetworkDuplicate, n.DuplicatePercent)
	putBool(w, fieldNetworkReorder, n.Reorder)
}

// putPercent writes p in thousandths, unless it is nil.
func putPercent(w *fieldWriter, number uint64, p *sim.Percent) {
	if p != nil {
		w.putSigned(number, int64(p.Thousandths()))
	}
}

func putInt[T int | int64](w *fieldWriter, number uint64, v *T) {
	if v != nil {
		w.putSigned(number, int64(*v))
	}
}

// putBool writes on as 1 or 0, unless it is nil.
func putBool(w *fieldWriter, number uint64, on *bool) {
	if on == nil {
		return
	}
	if *on {
		w.putUint(number, 1)
	} else {
		w.putUint(number, 0)
	}
}

// putRange writes the two bounds of v as the fields number and number+1.
func putRange(w *fieldWriter, number uint64, v *[2]int64) {
	if v != nil {
		w.putSigned(number, v[0])
		w.putSigned(number+1, v[1])
	}
}
