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

// names are the words of an action by their numbers, which never change; the first
// is that of no word.
type names[T ~string] []T

var (
	verbs = names[sim.Verb]{"", sim.Deliver, sim.Send, sim.Drop, sim.Delay, sim.Release, sim.Duplicate, sim.Reorder, sim.Timeout,
		sim.Campaign, sim.Heartbeat, sim.Ask, sim.Crash, sim.Restart, sim.Wipe, sim.Isolate, sim.Rejoin, sim.Partition, sim.Heal,
		sim.CutLink, sim.MendLink, sim.SetTimers, sim.SetLinks, sim.EditNode, sim.RunPolicy, sim.Begin,
		sim.StepDown, sim.Retry, sim.Forget, sim.Pause, sim.Resume, sim.SetNode,
		sim.Compact, sim.Transfer, sim.Flush, sim.Join, sim.Leave}
	holdings   = names[sim.Holding]{sim.HoldNone, sim.HoldRequest, sim.HoldAnswer, sim.HoldBoth}
	queues     = names[sim.Queues]{sim.NoQueue, sim.InboxOnly, sim.OutboxOnly, sim.BothQueues}
	policies   = names[sim.Policy]{"", sim.Drain, sim.Bounce, sim.Timed, sim.Random}
	conditions = names[sim.Condition]{"", sim.Elected, sim.Committed, sim.Applied, sim.Sent, sim.Handled, sim.Answered, sim.Passed}
)

// number returns the number of a word. The error tells of one that has none.
func (n names[T]) number(of T) (uint64, error) {
	i := slices.Index(n, of)
	if i < 0 {
		return 0, fmt.Errorf("there is no %.40q", of)
	}
	return uint64(i), nil
}

// encode2 returns the run's fields, without its digest.
func (r Run) encode2() ([]byte, error) {
	var w fieldWriter
	w.text(1, r.Engine)
	w.record(2, func(w *fieldWriter) { writeSettings(w, r.Config) })
	w.text(3, r.Scenario)
	w.text(4, r.Source)
	w.num(5, uint64(r.Cursor))
	list, err := encodeActions(r.Actions)
	w.bytes(6, list)
	return w.b, errors.Join(eachHasAField(r.Config.Each), err)
}

// encodeActions returns actions, each its fields and a 0 behind them. An action's
// verb is a number without a field.
func encodeActions(actions []sim.Action) ([]byte, error) {
	var w fieldWriter
	var last trace.MessageID
	for i := range actions {
		verb, err := verbs.number(actions[i].Do)
		if err == nil {
			w.b = binary.AppendUvarint(w.b, verb)
			err = writeAction(&w, &actions[i], last)
		}
		if err != nil {
			return nil, fmt.Errorf("action %d: %w", i+1, err)
		}
		w.b = append(w.b, 0)
		if actions[i].Message != 0 {
			last = actions[i].Message
		}
	}
	return w.b, nil
}

// writeAction writes an action's fields but its verb.
func writeAction(w *fieldWriter, a *sim.Action, last trace.MessageID) error {
	hold, err1 := holdings.number(a.Hold)
	clear, err2 := queues.number(a.Clear)
	policy, err3 := policies.number(a.Policy)
	w.num(1, uint64(a.Node))
	w.num(2, uint64(a.To))
	w.signed(3, relative(a.Message, last))
	w.signed(4, relative(a.After, a.Message))
	w.signed(5, a.Ms)
	w.text(6, a.Command)
	w.num(7, hold)
	w.flag(8, a.Keep)
	if len(a.Groups) > 0 {
		w.record(9, func(w *fieldWriter) {
			for _, group := range a.Groups {
				w.b = binary.AppendUvarint(w.b, uint64(group))
			}
		})
	}
	w.flag(10, a.Running)
	if a.Links != nil {
		w.record(11, func(w *fieldWriter) { writeLinks(w, a.Links) })
	}
	if a.Edit != nil {
		w.record(12, func(w *fieldWriter) { writeEdit(w, a.Edit) })
	}
	w.num(13, clear)
	w.num(14, policy)
	w.num(15, uint64(a.Nodes))
	var err4 error
	if a.Until != nil {
		w.record(16, func(w *fieldWriter) { err4 = writeUntil(w, a.Until) })
	}
	w.signed(17, int64(a.Count))
	w.text(18, a.Title)
	w.flag(19, a.Unrecorded)
	w.num(21, uint64(a.Client))
	w.num(22, uint64(a.Request))
	w.flag(23, a.ClockStands)
	if a.Own != nil {
		w.record(24, func(w *fieldWriter) { writeOwn(w, raft.None, a.Own) })
	}
	if a.Order != nil {
		w.record(20, func(w *fieldWriter) {
			for _, id := range a.Order {
				w.b = append(w.b, byte(id))
			}
		})
	}
	return errors.Join(err1, err2, err3, err4)
}

func writeUntil(w *fieldWriter, u *sim.Until) error {
	when, err := conditions.number(u.When)
	w.num(1, when)
	w.num(2, uint64(u.Node))
	w.flag(3, u.Every)
	w.num(4, uint64(u.Index))
	w.num(5, uint64(u.Type))
	w.signed(6, u.Ms)
	return err
}

func writeLinks(w *fieldWriter, l *sim.Links) {
	w.signed(1, l.LatencyMin)
	w.signed(2, l.LatencyMax)
	w.signed(3, int64(l.Loss))
	w.signed(4, int64(l.Duplicate))
	w.flag(5, l.Reorder)
}

// writeEdit writes an edit. A term and a vote can be set to 0.
func writeEdit(w *fieldWriter, e *raft.Edit) {
	if e.Term != nil {
		w.put(1, uint64(*e.Term))
	}
	if e.Vote != nil {
		w.put(2, uint64(*e.Vote))
	}
	w.num(3, uint64(e.TruncateFrom))
	for _, entry := range e.Append {
		w.record(4, func(w *fieldWriter) {
			w.num(1, uint64(entry.Term))
			w.text(2, entry.Command)
		})
	}
}

// writeSettings writes what is said of a configuration; what is not said is left
// out, and what is said to be 0 is not.
func writeSettings(w *fieldWriter, s sim.Settings) {
	w.text(1, s.Profile)
	writeRules(w, s.Rules)
	putInt(w, 4, s.Nodes)
	writeSizes(w, sizeFields, &s.Sizes)
	w.text(6, s.Sending)
	if s.Seed != nil {
		w.put(7, *s.Seed)
	}
	if t := s.Timers; t != nil {
		w.record(8, func(w *fieldWriter) {
			putFlag(w, 1, t.Running)
			putSpan(w, 2, t.Election)
			putInt(w, 4, t.Heartbeat)
		})
	}
	if l := s.Links; l != nil {
		w.record(9, func(w *fieldWriter) {
			putSpan(w, 1, l.Latency)
			putInt(w, 3, l.Loss)
			putInt(w, 4, l.Duplicate)
			putFlag(w, 5, l.Reorder)
		})
	}
	w.text(10, s.Implementation)
	writeEach(w, 11, s.Each)
	if s.Clients != nil {
		w.record(12, func(w *fieldWriter) { writeClients(w, s.Clients) })
	}
	if d := s.Disk; d != nil {
		w.record(16, func(w *fieldWriter) {
			putFlag(w, 1, d.Steps)
			putSpan(w, 2, d.Latency)
		})
	}
}

func putInt[T int | int64](w *fieldWriter, number uint64, v *T) {
	if v != nil {
		w.putSigned(number, int64(*v))
	}
}

func putFlag(w *fieldWriter, number uint64, on *bool) {
	switch {
	case on == nil:
	case *on:
		w.put(number, 1)
	default:
		w.put(number, 0)
	}
}

// putSpan writes two numbers as two fields, the second behind the first.
func putSpan(w *fieldWriter, number uint64, v *[2]int64) {
	if v != nil {
		w.putSigned(number, v[0])
		w.putSigned(number+1, v[1])
	}
}
