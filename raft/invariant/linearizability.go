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
	request raft.RequestID
	command string
	result  string
	invoked int // invoked is the sequence number of the event in which the client sent the command.
	// returned is the sequence number of the event in which the client received the result, or 0 if
	// the operation is pending.
	returned int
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
	// needsSearch is true once a result differs from the result of running the operations in completion order.
	needsSearch bool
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
	registers     []register
	replies       []reply
	latestRequest [raft.MaxClients]uint32 // latestRequest is each client's highest request number so far.
	// refused lists the requests that were removed from the history, because no attempt was applied.
	refused        []raft.RequestID
	uncheckedSince int
	edited         []editedCommand // edited holds the commands from edits that no client could observe yet.
	// observedIndex is the highest lastApplied of any node at the time that it responded with a result.
	observedIndex raft.Index
}

// clone returns a copy that has its own registers. The original can continue to append to its
// slices in place.
func (h *history) clone() history {
	c := *h
	c.replies = slices.Clip(h.replies)
	c.refused = slices.Clip(h.refused)
	c.edited = slices.Clip(h.edited)

	c.registers = slices.Clone(h.registers)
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
	c.history.recordNewMessages(e)
	if !e.Node.IsClient() || e.Message == 0 {
		return
	}
	leavesNetwork := e.Kind == trace.Handle || e.Kind == trace.Lose || e.Kind == trace.Drop
	if !leavesNetwork {
		return
	}

	// A lost reply is taken off the list too, but the client learns nothing from it.
	response, found := c.history.takeReply(e.Message)
	if !found || e.Kind != trace.Handle {
		return
	}
	if response.notApplied {
		c.refuseAttempt(e, response)
	} else {
		c.completeOperation(e, response)
	}
}

// recordNewMessages records the client requests that e creates, and the replies that tell a client the
// outcome of an attempt.
func (h *history) recordNewMessages(e *trace.Event) {
	for i := range e.NewMessages {
		m := &e.NewMessages[i]
		isConclusive := m.Status == raft.Result || m.NotApplied
		switch {
		case m.Type == raft.ClientRequest:
			h.addAttempt(operation{request: m.Serial, command: m.Text, invoked: e.Seq, attempts: 1})
		case m.Type == raft.ClientReply && isConclusive && e.Kind != trace.Duplicate:
			r := reply{message: m.ID, request: m.Serial, result: m.Text, from: m.From, notApplied: m.NotApplied}
			h.replies = append(h.replies, r)
		}
	}
}

// takeReply removes and returns the reply in flight that has the given message ID, if there is one.
func (h *history) takeReply(id trace.MessageID) (taken reply, found bool) {
	i := slices.IndexFunc(h.replies, func(r reply) bool { return r.message == id })
	if i < 0 {
		return reply{}, false
	}

	taken = h.replies[i]
	if i == 0 {
		h.replies = h.replies[1:]
	} else { // Copy the list, because clones share it.
		h.replies = slices.Concat(h.replies[:i], h.replies[i+1:])
	}
	return taken, true
}

// addAttempt records that a copy of the request for o is in flight. o is a new operation unless it
// retries an operation that may have taken effect.
func (h *history) addAttempt(o operation) {
	client := o.request.Client() - raft.Client
	isFirstAttempt := o.request.Number() > h.latestRequest[client]
	if isFirstAttempt {
		h.latestRequest[client] = o.request.Number()
		h.beginOperation(o)
		return
	}

	// A refused request has had no effect, so its retry starts over.
	if i := slices.Index(h.refused, o.request); i >= 0 {
		h.refused = slices.Concat(h.refused[:i], h.refused[i+1:]) // Copy the list, because clones share it.
		h.beginOperation(o)
		return
	}

	if r, at := h.pendingOperation(o.request); r != nil {
		r.operations[at].attempts++
	}
}

// pendingOperation returns the register and the position of the request's operation, which the
// caller may modify. The register is nil if the operation has returned or is not being checked.
func (h *history) pendingOperation(request raft.RequestID) (*register, int) {
	for i := range h.registers {
		r := &h.registers[i]
		if r.disabled {
			continue
		}
		for at := range r.operations {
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
	r.operations[at].attempts--
	if r.operations[at].attempts > 0 {
		return
	}

	r.operations = slices.Delete(r.operations, at, at+1)
	h.refused = append(h.refused, response.request)

	// While the completion order explains every result, none of them depends on a pending operation.
	if r.needsSearch {
		holds, known := r.isLinearizable(r.operations)
		c.recordVerdict(e, response, r, holds, known)
	}
}

// recordVerdict acts on holds and known, the results of [register.isLinearizable] for r after the response
// in event e. It reports whether the register is still being checked.
func (c *Checker) recordVerdict(e *trace.Event, response reply, r *register, holds, known bool) bool {
	switch {
	case !known:
		c.history.stopChecking(r, e.Seq)
	case !holds:
		r.disabled = true

		// The violation names the node that responded, whereas e belongs to the client.
		atResponder := &trace.Event{Seq: e.Seq, Node: response.from}
		c.reportViolation(Linearizability, atResponder, func(f *Finding) {
			f.Text, f.Requests = r.describeViolation()
		})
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

// registerIndex returns the position of the key's register in h.registers, or -1 if it has none.
func (h *history) registerIndex(key string) int {
	return slices.IndexFunc(h.registers, func(r register) bool { return r.key == key })
}

// beginOperation adds o to the register of its key, which it creates if necessary. It ignores a command
// that has no key.
func (h *history) beginOperation(o operation) {
	key := commandKey(o.command)
	if key == "" {
		return
	}

	i := h.registerIndex(key)
	if i < 0 {
		i = len(h.registers)
		h.registers = append(h.registers, register{key: key})
	}
	r := &h.registers[i]
	if r.disabled {
		return
	}

	r.operations = append(r.operations, o)
	if len(r.operations) > maxOperations {
		h.stopChecking(r, o.invoked)
	}
}

// stopChecking disables the linearizability check for the register r. The argument at is the
// sequence number of the current event.
func (h *history) stopChecking(r *register, at int) {
	r.disabled = true
	if h.uncheckedSince == 0 {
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
	r.operations[at].result = response.result
	r.operations[at].returned = e.Seq

	holds, known := r.checkResult(r.operations[at])
	isStillChecked := c.recordVerdict(e, response, r, holds, known)
	if isStillChecked {
		r.collapseOperations(at)
	}
}

// collapseOperations discards the register's operations and stores only the resulting value. It
// does so only if operations[at] began after all other operations had returned, because the value
// is then certain. It reports whether it did.
func (r *register) collapseOperations(at int) (collapsed bool) {
	o := r.operations[at]
	for i, other := range r.operations {
		returnedEarlier := other.returned != 0 && other.returned <= o.invoked
		if i != at && !returnedEarlier {
			return false
		}
	}

	// [raft.ApplyToKey] reveals the value in results such as "x = 1" and "x holds no number: a". After any
	// other result, the key counts as unset.
	value, found := strings.CutPrefix(o.result, r.key+" = ")
	if !found {
		_, value, _ = strings.Cut(o.result, " holds no number: ")
	}

	r.value = value
	r.sequentialValue = value
	r.operations = nil
	r.needsSearch = false
	return true
}

// checkResult reports whether the key's history is still linearizable after the operation o
// returns. known is false if the search exceeded maxSteps.
func (r *register) checkResult(o operation) (holds, known bool) {
	// As long as the completion order explains every result, no other order needs to be tried.
	if !r.needsSearch {
		after, result := raft.ApplyToKey(r.key, r.sequentialValue, o.command)
		r.sequentialValue = after
		if result == o.result {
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
			steps++
			if steps > maxSteps {
				return false, state // Rejecting every further step ends the search.
			}
			value, result := input.(*operation).apply(r.key, state.(string))
			received := output.(string) // It is empty if no client has received a result.
			return received == "" || received == result, value
		},
	}

	holds = porcupine.CheckOperations(model, toPorcupine(operations))
	known = holds || steps <= maxSteps
	return holds, known
}

// toPorcupine converts operations to a history whose inputs point to them and whose outputs are their results.
func toPorcupine(operations []operation) []porcupine.Operation {
	history := make([]porcupine.Operation, len(operations))
	for i, o := range operations {
		returned := int64(math.MaxInt64) // A pending operation may take effect at any later time.
		if o.returned > 0 {
			returned = int64(o.returned)
		}
		history[i] = porcupine.Operation{
			Input:  &operations[i],
			Call:   int64(o.invoked),
			Output: o.result,
			Return: returned,
		}
	}
	return history
}

// shrinkViolation returns a copy of the register's non-linearizable history in which every operation is
// pending unless its result is needed for the contradiction.
func (r *register) shrinkViolation() []operation {
	operations := slices.Clone(r.operations)
	for i, original := range r.operations {
		operations[i].result = ""
		operations[i].returned = 0
		if holds, known := r.isLinearizable(operations); holds || !known {
			operations[i] = original
		}
	}
	return operations
}

// describeViolation describes the operations that make the register's history non-linearizable. It also
// returns the event numbers of their invocations.
func (r *register) describeViolation() (text string, events []int) {
	operations := r.shrinkViolation()
	var parts []string
	for _, o := range operations {
		invocation := fmt.Sprintf("%s sent %q at event %d", clientName(o.request), o.command, o.invoked)
		switch {
		case o.request == 0: // No client sent the operation.
			commands := append([]string{o.command}, o.laterCommands...)
			parts = append(parts, fmt.Sprintf("a manual edit added %.80q, which took effect by event %d",
				strings.Join(commands, ", "), o.invoked))
		case o.returned > 0:
			parts = append(parts, fmt.Sprintf("%s and received %q at event %d", invocation, o.result, o.returned))
			events = append(events, o.invoked)
		case r.isObservedWrite(o.command, operations):
			// Mention the unfinished write, because it explains where a value came from.
			parts = append(parts, invocation)
			events = append(events, o.invoked)
		}
	}

	before := r.key + " was not set"
	if r.value != "" {
		before = r.key + " was " + r.value
	}
	return "no sequential order explains these responses: " + before + "; " + strings.Join(parts, "; "), events
}

// isObservedWrite reports whether command is a write whose result on r.value is also the result of one of
// the operations.
func (r *register) isObservedWrite(command string, operations []operation) bool {
	if strings.HasPrefix(command, "get ") {
		return false
	}
	_, result := raft.ApplyToKey(r.key, r.value, command)
	return slices.ContainsFunc(operations, func(o operation) bool { return o.result == result })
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
		r, others := extractRegister(operations, operations[0].Key())
		if linearizable, known := r.isLinearizable(r.operations); known && !linearizable {
			holds = false
		}
		reduced = append(reduced, r.reducedOperations()...)
		operations = others
	}

	slices.SortStableFunc(reduced, func(a, b Operation) int { return a.Invoked - b.Invoked })
	return reduced, holds
}

// extractRegister returns a register with the operations on key, and the operations on all other keys.
func extractRegister(operations []Operation, key string) (r register, others []Operation) {
	r.key = key
	for _, o := range operations {
		if o.Key() != key {
			others = append(others, o)
			continue
		}
		r.operations = append(r.operations, operation{
			request:  o.Request,
			command:  o.Command,
			result:   o.Result,
			invoked:  o.Invoked,
			returned: o.Returned,
		})
	}
	return r, others
}

// reducedOperations returns a history that is equivalent to the register's. If the key's final value is
// certain, it collapses r and returns at most one operation. Otherwise it returns all operations.
func (r *register) reducedOperations() []Operation {
	var all []Operation
	for i, o := range r.operations {
		hasResult := o.returned > 0 && o.result != "" // An edited command returns without a result.
		if hasResult {
			if collapsed := r.collapseOperations(i); collapsed {
				return r.valueAsHistory(o.invoked, o.returned)
			}
		}

		all = append(all, Operation{
			Request:  o.request,
			Command:  o.command,
			Result:   o.result,
			Invoked:  o.invoked,
			Returned: o.returned,
		})
	}
	return all
}

// valueAsHistory returns a history that sets the key to r.value between the given times.
func (r *register) valueAsHistory(invoked, returned int) []Operation {
	if r.value == "" {
		return nil // The key is unset, as in the initial state.
	}
	return []Operation{{
		Command:  "set " + r.key + " " + r.value,
		Result:   r.key + " = " + r.value,
		Invoked:  invoked,
		Returned: returned,
	}}
}
