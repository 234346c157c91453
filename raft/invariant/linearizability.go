package invariant

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// These constants limit the cost of one linearizability check. They are counts rather than time
// limits, so that a run gets the same verdict on every machine.
const (
	maxOperations = 100     // maxOperations limits the operations on one key whose order is still undecided.
	maxSteps      = 100_000 // maxSteps limits the model steps that Porcupine may evaluate.
)

// operation is one client command on a single key of the state machine, and its result.
type operation struct {
	request  raft.RequestID
	command  string
	result   string
	invoked  int // invoked is the sequence number of the event in which the client sent the command.
	returned int // returned is the sequence number of the event in which the client received the result, or 0 if the operation is pending.
	attempts int // attempts counts the copies of the request that no node has reported as not applied.
	// laterCommands are applied atomically after command. Only an operation that comes from an edit
	// has them. Such an operation has no request and no result.
	laterCommands []string
}

// apply returns the value of key after the operation, given its value before, and the result of the
// operation's last command.
func (o *operation) apply(key, before string) (after, result string) {
	after, result = raft.ApplyToKey(key, before, o.command)
	for _, command := range o.laterCommands {
		after, result = raft.ApplyToKey(key, after, command)
	}
	return after, result
}

// register is one key of the state machine, with the operations on it whose order is not yet
// settled.
type register struct {
	key        string
	value      string // value is the key's value before the operations, or "" if it was not set.
	operations []operation
	disabled   bool // disabled stops checking this key after a violation or after a limit is exceeded.
	// sequentialValue is the key's value if operations take effect in completion order. While every
	// result matches that order, the history is linearizable and the full search is skipped.
	sequentialValue string
	needsSearch     bool // needsSearch is true once a result differs from the result of running the operations in completion order.
}

// reply is a response that is in flight to a client. It either has a result or reports that an
// attempt was not applied. Other responses leave the outcome unknown, so the operation stays pending.
type reply struct {
	message    trace.MessageID
	request    raft.RequestID
	result     string
	from       raft.NodeID
	notApplied bool
}

// history holds the client operations needed to check linearizability (§8). Clones share the
// elements of its slices other than registers, so those must not be modified in place.
type history struct {
	registers      []register
	replies        []reply
	latestRequest  [raft.MaxClients]uint32 // latestRequest is each client's highest request number so far.
	refused        []raft.RequestID        // refused lists the requests that were removed from the history, because no attempt was applied.
	uncheckedSince int
	edited         []editedCommand // edited holds the commands from edits that no client could observe yet.
	observedIndex  raft.Index      // observedIndex is the highest lastApplied of any node at the time that it responded with a result.
}

// clone returns a copy that has its own registers. The original can continue to append to its
// slices in place.
func (h *history) clone() history {
	c := *h
	c.replies, c.refused, c.registers = slices.Clip(h.replies), slices.Clip(h.refused), slices.Clone(h.registers)
	c.edited = slices.Clip(h.edited)
	for i := range c.registers {
		c.registers[i].operations = slices.Clone(c.registers[i].operations)
	}
	return c
}

// UncheckedSince returns the sequence number of the event at which the linearizability check gave
// up on a key because too many operations overlapped. It returns 0 if the whole history was
// checked.
func (c *Checker) UncheckedSince() int { return c.history.uncheckedSince }

// trackClients adds the event's client requests and responses to the history, and checks
// linearizability whenever a client receives a result. A retry counts as the same operation as the
// original request, unless all earlier attempts were reported as not applied.
func (c *Checker) trackClients(e *trace.Event) {
	h := &c.history
	for i := range e.NewMessages {
		m := &e.NewMessages[i]
		isConclusive := m.Status == raft.Result || m.NotApplied
		switch {
		case m.Type == raft.ClientRequest:
			h.addAttempt(operation{request: m.Serial, command: m.Text, invoked: e.Seq, attempts: 1})
		case m.Type == raft.ClientReply && isConclusive && e.Kind != trace.Duplicate:
			h.replies = append(h.replies, reply{m.ID, m.Serial, m.Text, m.From, m.NotApplied})
		}
	}
	if !e.Node.IsClient() || e.Message == 0 {
		return
	}
	i := slices.IndexFunc(h.replies, func(r reply) bool { return r.message == e.Message })
	leavesNetwork := e.Kind == trace.Handle || e.Kind == trace.Lose || e.Kind == trace.Drop
	if i < 0 || !leavesNetwork {
		return
	}
	r := h.replies[i]
	if i == 0 {
		h.replies = h.replies[1:]
	} else { // Copy the list, because clones share it.
		h.replies = slices.Concat(h.replies[:i], h.replies[i+1:])
	}
	switch {
	case e.Kind != trace.Handle:
	case r.notApplied:
		c.refuseAttempt(e, r)
	default:
		c.completeOperation(e, r)
	}
}

// addAttempt records that a copy of the request for o is in flight. o is a new operation unless it
// retries an operation that may have taken effect.
func (h *history) addAttempt(o operation) {
	if newest := &h.latestRequest[o.request.Client()-raft.Client]; o.request.Number() > *newest {
		*newest = o.request.Number()
		h.beginOperation(o)
	} else if i := slices.Index(h.refused, o.request); i >= 0 {
		h.refused = slices.Concat(h.refused[:i], h.refused[i+1:])
		h.beginOperation(o)
	} else if r, at := h.pendingOperation(o.request); r != nil {
		r.operations[at].attempts++
	}
}

// pendingOperation returns the register and the position of the request's operation, which the
// caller may modify. The register is nil if the operation has returned or is not being checked.
func (h *history) pendingOperation(request raft.RequestID) (r *register, at int) {
	for i := range h.registers {
		r = &h.registers[i]
		for at := 0; at < len(r.operations) && !r.disabled; at++ {
			if o := &r.operations[at]; o.request == request && o.returned == 0 {
				return r, at
			}
		}
	}
	return nil, 0
}

// refuseAttempt records that a client learned in event e that an attempt was not applied. If that
// is true of every attempt, the operation leaves the history, and no result may depend on it.
func (c *Checker) refuseAttempt(e *trace.Event, response reply) {
	h := &c.history
	r, at := h.pendingOperation(response.request)
	if r == nil {
		return
	}
	if r.operations[at].attempts--; r.operations[at].attempts > 0 {
		return
	}
	r.operations, h.refused = slices.Delete(r.operations, at, at+1), append(h.refused, response.request)
	if r.needsSearch {
		holds, known := r.isLinearizable(r.operations)
		c.recordVerdict(e, response, r, holds, known)
	}
}

// recordVerdict acts on the result of checking the register r after the response in event e. It
// reports whether the register is still being checked.
func (c *Checker) recordVerdict(e *trace.Event, response reply, r *register, holds, known bool) bool {
	switch {
	case !known:
		c.history.stopChecking(r, e.Seq)
	case !holds:
		r.disabled = true
		c.reportViolation(Linearizability, &trace.Event{Seq: e.Seq, Node: response.from}, func(f *Finding) { f.Text, f.Requests = r.describeViolation() })
	}
	return !r.disabled
}

// commandKey returns the state machine key that command reads or writes, or "" if it has none.
func commandKey(command string) string {
	verb, rest, _ := strings.Cut(strings.TrimLeft(command, " "), " ")
	switch verb {
	case "get", "set", "add", "delete":
		key, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
		return key
	}
	return ""
}

func (h *history) beginOperation(o operation) {
	key := commandKey(o.command)
	if key == "" {
		return
	}
	i := slices.IndexFunc(h.registers, func(r register) bool { return r.key == key })
	if i < 0 {
		i = len(h.registers)
		h.registers = append(h.registers, register{key: key})
	}
	r := &h.registers[i]
	if r.disabled {
		return
	}
	if r.operations = append(r.operations, o); len(r.operations) > maxOperations {
		h.stopChecking(r, o.invoked)
	}
}

// stopChecking disables the linearizability check for the register r. The argument at is the
// sequence number of the current event.
func (h *history) stopChecking(r *register, at int) {
	if r.disabled = true; h.uncheckedSince == 0 {
		h.uncheckedSince = at
	}
}

// completeOperation records the result that a client received in event e, and checks that the key's
// history is still linearizable.
func (c *Checker) completeOperation(e *trace.Event, response reply) {
	r, at := c.history.pendingOperation(response.request)
	if r == nil {
		return
	}
	r.operations[at].result, r.operations[at].returned = response.result, e.Seq
	if holds, known := r.checkResult(r.operations[at]); c.recordVerdict(e, response, r, holds, known) {
		r.collapseOperations(at)
	}
}

// collapseOperations discards the register's operations and stores only the resulting value. It
// does so only if operations[at] began after all other operations had returned, because the value
// is then certain.
func (r *register) collapseOperations(at int) {
	o := r.operations[at]
	for i, other := range r.operations {
		if i != at && (other.returned == 0 || other.returned > o.invoked) {
			return
		}
	}
	value, found := strings.CutPrefix(o.result, r.key+" = ")
	if !found {
		_, value, _ = strings.Cut(o.result, " holds no number: ")
	}
	r.value, r.operations = value, nil
	r.sequentialValue, r.needsSearch = value, false
}

// checkResult reports whether the key's history is still linearizable after the operation o
// returns. known is false if the search exceeded maxSteps.
func (r *register) checkResult(o operation) (holds, known bool) {
	if !r.needsSearch {
		after, result := raft.ApplyToKey(r.key, r.sequentialValue, o.command)
		if r.sequentialValue = after; result == o.result {
			return true, true
		}
		r.needsSearch = true
	}
	return r.isLinearizable(r.operations)
}

// isLinearizable reports whether the operations can be ordered so that each takes effect between
// its invocation and its response. known is false if the search exceeded maxSteps.
func (r *register) isLinearizable(operations []operation) (holds, known bool) {
	steps := 0
	model := porcupine.Model{
		Init: func() any { return r.value },
		Step: func(state, input, output any) (bool, any) {
			if steps++; steps > maxSteps {
				return false, state
			}
			value, result := input.(*operation).apply(r.key, state.(string))
			return output.(string) == "" || output.(string) == result, value
		},
	}
	history := make([]porcupine.Operation, len(operations))
	for i, o := range operations {
		history[i] = porcupine.Operation{Input: &operations[i], Call: int64(o.invoked), Output: o.result, Return: math.MaxInt64}
		if o.returned > 0 {
			history[i].Return = int64(o.returned)
		}
	}
	holds = porcupine.CheckOperations(model, history)
	return holds, holds || steps <= maxSteps
}

// describeViolation shrinks a non-linearizable history by dropping every result that is not needed
// for the contradiction. It returns a description of the remaining operations and the event numbers
// of their invocations.
func (r *register) describeViolation() (text string, events []int) {
	operations := slices.Clone(r.operations)
	for i := range operations {
		original := operations[i]
		operations[i].result, operations[i].returned = "", 0
		if holds, known := r.isLinearizable(operations); holds || !known {
			operations[i] = original
		}
	}
	var parts []string
	for _, o := range operations {
		invocation := fmt.Sprintf("%s sent %q at event %d", clientName(o.request), o.command, o.invoked)
		_, result := raft.ApplyToKey(r.key, r.value, o.command)
		switch {
		case o.request == 0:
			parts = append(parts, fmt.Sprintf("a manual edit added %.80q, which took effect by event %d",
				strings.Join(append([]string{o.command}, o.laterCommands...), ", "), o.invoked))
		case o.returned > 0:
			parts = append(parts, fmt.Sprintf("%s and received %q at event %d", invocation, o.result, o.returned))
			events = append(events, o.invoked)
		case !strings.HasPrefix(o.command, "get ") && slices.ContainsFunc(operations, func(other operation) bool { return other.result == result }):
			parts = append(parts, invocation) // Mention the unfinished write, because it explains where a value came from.
			events = append(events, o.invoked)
		}
	}
	before := r.key + " was not set"
	if r.value != "" {
		before = r.key + " was " + r.value
	}
	return "no sequential order explains these responses: " + before + "; " + strings.Join(parts, "; "), events
}

func clientName(request raft.RequestID) string {
	if id := request.Client(); id != raft.Client {
		return id.String()
	}
	return "the client"
}

// Operation is a client command and its result. It is the input of [CheckHistory], for callers such
// as the model checker that have no journal.
type Operation struct {
	Request  raft.RequestID
	Command  string
	Result   string
	Invoked  int // Invoked is the logical time at which the client sent the command.
	Returned int // Returned is the logical time of the response, or 0 if the operation is still pending.
}

// Key returns the state machine key that the operation reads or writes, or "" if it has none.
func (o Operation) Key() string { return commandKey(o.Command) }

// CheckHistory reports whether the operations are linearizable, checking each key independently. A
// search that exceeds its step limit counts as success. CheckHistory also returns a reduced history
// that is equivalent for checking later operations.
func CheckHistory(operations []Operation) (reduced []Operation, holds bool) {
	holds = true
	for len(operations) > 0 {
		key := operations[0].Key()
		var others []Operation
		r := register{key: key}
		for _, o := range operations {
			if o.Key() == key {
				r.operations = append(r.operations, operation{request: o.Request, command: o.Command, result: o.Result, invoked: o.Invoked, returned: o.Returned})
			} else {
				others = append(others, o)
			}
		}
		operations = others
		linearizable, known := r.isLinearizable(r.operations)
		holds = holds && (linearizable || !known)
		reduced = append(reduced, r.reducedOperations()...)
	}
	slices.SortStableFunc(reduced, func(a, b Operation) int { return a.Invoked - b.Invoked })
	return reduced, holds
}

// reducedOperations returns the register's history as a single "set" operation if the key's final
// value is certain. Otherwise it returns all of the register's operations.
func (r *register) reducedOperations() (all []Operation) {
	for i, o := range r.operations {
		if o.returned > 0 && o.result != "" { // An edited command has no result that would give the value.
			if r.collapseOperations(i); r.operations == nil {
				if r.value == "" {
					return nil // The key is unset, as in the initial state.
				}
				return []Operation{{0, "set " + r.key + " " + r.value, r.key + " = " + r.value, o.invoked, o.returned}}
			}
		}
		all = append(all, Operation{o.request, o.command, o.result, o.invoked, o.returned})
	}
	return all
}
