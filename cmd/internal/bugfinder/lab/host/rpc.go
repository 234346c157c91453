package host

import (
	"bytes"
	"encoding/base64"
	"encoding/gob"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"raftplay/raft/nodeproto"
)

const (
	// rpcTimeout is the time after which the course's network fails a call that has no reply.
	rpcTimeout = 7 * time.Second
	// maxMessages is the number of RPCs for one request that counts as a busy loop.
	maxMessages = 2000
)

// envelope is the payload of a message.
type envelope struct {
	reply  bool
	id     string // id identifies the call among all calls of the node that made it.
	method string // method has the form "Raft.RequestVote".
	body   []byte // body holds the arguments or the reply in the lab's encoding.
}

func (e envelope) String() string {
	kind := "call"
	if e.reply {
		kind = "reply"
	}
	return kind + " " + e.id + " " + base64.StdEncoding.EncodeToString(e.body) + " " + e.method
}

// parseEnvelope is the inverse of [envelope.String].
func parseEnvelope(payload string) (envelope, error) {
	if parts := strings.SplitN(payload, " ", 4); len(parts) == 4 {
		kind, id, encodedBody, method := parts[0], parts[1], parts[2], parts[3]
		if body, err := base64.StdEncoding.DecodeString(encodedBody); err == nil {
			return envelope{reply: kind == "reply", id: id, method: method, body: body}, nil
		}
	}
	return envelope{}, fmt.Errorf("the payload %.40q does not come from a lab host", payload)
}

// name returns the method's name without the service's.
func (e envelope) name() string { return e.method[strings.LastIndex(e.method, ".")+1:] }

// call is an outgoing RPC.
type call struct {
	id     string
	event  int            // event is the value of scheduler.events when the call began.
	result chan *envelope // result receives the reply, or nil if the call has failed.
}

// call implements labrpc's ClientEnd.Call. It blocks until the RPC ends, and reports whether it got a reply.
func (s *instance) call(to int, method string, args, reply any) bool {
	t := waitForTurn()
	callsItselfInMake := to == s.id && !s.raft.IsValid()
	if s.stopped || callsItselfInMake {
		return false
	}
	if t != nil && !s.handler.isKnown { // A timer has woken t, or the goroutine that started t.
		s.noteHandler(handler{stack: t.currentOrigin().stack})
	}

	c := s.beginCall(to)
	var noCallArgs reflect.Value // Only a reply needs the arguments of the call that it answers.
	s.send(to, envelope{id: c.id, method: method}, args, noCallArgs)

	timeout := time.NewTimer(rpcTimeout)
	defer timeout.Stop()
	var answer *envelope // answer stays nil if the call fails.
	select {
	case answer = <-c.result:
	case <-timeout.C:
	case <-s.done:
	}
	waitForTurn()
	s.calls = slices.DeleteFunc(s.calls, func(other *call) bool { return other == c })
	if answer == nil {
		return false
	}

	s.answers++ // This tells detectBlockedCall that the node is still working.
	s.noteHandler(handler{stack: currentStack(), receiver: t})

	// As in labrpc, the reply is decoded into the caller's value. That matters because gob does not
	// overwrite a field with a zero value, which is a common source of bugs.
	if err := s.glue.Decode(bytes.NewReader(answer.body), reply); err != nil {
		Fatalf("labrpc cannot decode the reply to %s: %v", method, err)
	}
	return true
}

// beginCall adds a pending call to the peer with the ID to, and returns it.
func (s *instance) beginCall(to int) *call {
	s.events++
	// Calls are numbered per peer, so that their IDs do not depend on the order of sending.
	s.callCounts[to]++

	c := &call{
		id:     fmt.Sprintf("%d.%d.%d", s.boots, to, s.callCounts[to]),
		event:  s.events,
		result: make(chan *envelope, 1),
	}
	s.calls = append(s.calls, c)
	return c
}

// send encodes value and sends it in e. If e is the reply to an RPC, args holds the arguments of the call. A message
// to another node is added to s.reply, which is the host's response in the node protocol and not an RPC reply.
func (s *instance) send(to int, e envelope, value any, args reflect.Value) {
	// An RPC reply is sent even if it cannot be encoded. The calling node reports the failure to decode it.
	var body bytes.Buffer
	if err := s.glue.Encode(&body, value); err != nil && !e.reply {
		panic(fmt.Sprintf("labrpc cannot encode the arguments of %s: %v", e.method, err))
	}
	e.body = body.Bytes()

	if to == s.id { // The node protocol has no messages from a node to itself.
		s.deliver(to, e)
		return
	}
	if len(s.reply.Messages) >= maxMessages {
		// Both calls below require the schedulers' global lock, which is released while they wait.
		mu.Lock()
		defer mu.Unlock()
		t := waitForTurnLocked()
		// This call does not return.
		t.fail(nodeproto.BusyLoop, fmt.Sprintf("the node sent %d RPCs without a pause", maxMessages))
	}

	message := nodeproto.Message{To: to, Payload: e.String(), Reply: e.reply}
	if e.reply {
		s.reply.State = nodeproto.State{} // The handler may have changed it.
		annotateReply(&message, e.name(), args, reflect.ValueOf(value))
	} else {
		message.Name = e.name()
		message.View = viewCall(e.name(), reflect.ValueOf(value))
	}
	s.reply.Messages = append(s.reply.Messages, message)
}

// annotateReply sets the name, the view and the detail of a message that carries the reply to a
// call of method with args.
func annotateReply(message *nodeproto.Message, method string, args, reply reflect.Value) {
	view := viewReply(method, args, reply)
	message.View = view

	message.Name = method + "Reply"
	if view.Type == "" {
		message.Name = "the reply to " + method // A method can have the name with the suffix.
	}

	rejectsEntries := view.Type == "AppendEntriesReply" && view.OK != nil && !*view.OK
	if rejectsEntries {
		message.Detail = formatHint(reply)
	}
}

func (s *instance) receive(from int, payload string) error {
	e, err := parseEnvelope(payload)
	if err == nil {
		s.deliver(from, e)
	}
	return err
}

// deliver completes a call, or runs a handler in a new goroutine as labrpc does.
func (s *instance) deliver(from int, e envelope) {
	if e.reply {
		s.complete(e.id, &e)
		return
	}
	t := s.spawn(func() { s.serveCall(from, e) })
	t.isHandler = true
}

// serveCall runs the solution's handler for the call in e, and sends the reply to the node from.
func (s *instance) serveCall(from int, e envelope) {
	handler := s.raft.MethodByName(e.name())
	if !isHandler(handler) {
		Fatalf(
			"labrpc cannot call %s, because there is no exported method of that name with two parameters and no result",
			e.method)
	}

	// A handler takes its arguments by value or by pointer, and its reply by pointer.
	argsType, replyType := handler.Type().In(0), handler.Type().In(1)
	args := reflect.New(argsType)
	if argsType.Kind() == reflect.Pointer {
		args.Elem().Set(reflect.New(argsType.Elem()))
	}
	// Like labrpc, the host ignores a decoding error, and the handler gets what was decoded.
	_ = s.glue.Decode(bytes.NewReader(e.body), args.Interface())
	reply := reflect.New(replyType.Elem())

	s.noteMethod(e.name())
	handler.Call([]reflect.Value{args.Elem(), reply})
	waitForTurn()

	e.reply = true
	s.answers++
	s.send(from, e, reply.Interface(), args)
}

// isHandler reports whether method exists and has the form func(args, *reply).
func isHandler(method reflect.Value) bool {
	if !method.IsValid() {
		return false
	}
	t := method.Type()
	return t.NumIn() == 2 && t.NumOut() == 0 && t.In(1).Kind() == reflect.Pointer
}

// complete ends the call with the given ID, unless it has already ended. A nil answer fails it.
func (s *instance) complete(id string, answer *envelope) {
	if i := slices.IndexFunc(s.calls, func(c *call) bool { return c.id == id }); i >= 0 {
		s.calls[i].result <- answer
		s.calls = slices.Delete(s.calls, i, i+1)
	}
}

// lose fails the call whose request or reply the network has lost, if this node made that call.
func (s *instance) lose(request *nodeproto.Request) error {
	e, err := parseEnvelope(request.Payload)
	if err != nil {
		return err
	}

	caller := request.From
	if e.reply {
		caller = request.To
	}
	if caller == s.id {
		s.complete(e.id, nil)
	}
	return nil
}

// failCalls fails all pending calls.
func (s *instance) failCalls() {
	for len(s.calls) > 0 {
		s.complete(s.calls[0].id, nil)
	}
}

// registerTypes encodes the parameters of all handlers once. Gob numbers types in the order in which
// a process first encodes them, so payloads would otherwise depend on the process's earlier runs.
func (s *instance) registerTypes() {
	if _, done := registered.LoadOrStore(s.raft.Type(), true); done {
		return
	}

	for i := range s.raft.NumMethod() {
		method := s.raft.Method(i)
		if !isHandler(method) {
			continue
		}
		for parameter := range method.Type().NumIn() {
			// The result is irrelevant, and a method that merely looks like a handler may fail.
			if t := elem(method.Type().In(parameter)); t.Kind() == reflect.Struct {
				_ = gob.NewEncoder(io.Discard).Encode(reflect.New(t).Interface())
			}
		}
	}
	_ = gob.NewEncoder(io.Discard).Encode([]any{}) // Snapshots use this type.
}

// registered holds the types of solutions for which registerTypes has run.
var registered sync.Map
