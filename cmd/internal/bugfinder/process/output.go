package process

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"unicode"

	"raftplay/raft/nodeproto"
)

// decodeReply parses one line of standard output and makes its text safe to display.
// If strict is true, it rejects fields that the protocol does not define.
func decodeReply(line []byte, strict bool) (*nodeproto.Reply, *Error) {
	if !bytes.HasPrefix(bytes.TrimSpace(line), []byte("{")) {
		return nil, invalidOutput(line, "the line is not a JSON object; print debug output to standard error")
	}

	reply := new(nodeproto.Reply)
	err := json.Unmarshal(line, reply)
	if err == nil && strict {
		// Only a Decoder can reject unknown fields, but unlike Unmarshal, it ignores text after the object.
		decoder := json.NewDecoder(bytes.NewReader(line))
		decoder.DisallowUnknownFields()
		err = decoder.Decode(new(nodeproto.Reply))
	}
	if err != nil {
		return nil, invalidOutput(line, describeJSONError(err))
	}

	if len(reply.Messages) > maxMessages {
		return nil, failuref(ErrFlood, "a reply has %d messages, and the limit is %d", len(reply.Messages), maxMessages)
	}
	cleanReply(reply)
	return reply, nil
}

// invalidOutput returns the failure for invalid output, with the beginning of the output as a debug line.
func invalidOutput(output []byte, detail string) *Error {
	const maxBytes = 300
	quoted := "standard output: " + cleanText(string(output), maxBytes)
	return &Error{Kind: ErrGarbage, Detail: cleanText(detail, maxBytes), Debug: []string{quoted}}
}

// describeJSONError explains a decoding error without naming Go types.
func describeJSONError(err error) string {
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Sprintf("invalid JSON at byte %d: %v; write each reply as one object on one line",
			syntax.Offset, syntax)
	}
	mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok {
		return strings.TrimPrefix(err.Error(), "json: ")
	}

	expected := map[reflect.Kind]string{
		reflect.Bool:   "true or false",
		reflect.String: "a string",
		reflect.Slice:  "an array",
		reflect.Struct: "an object",
		reflect.Int:    "an integer",
		reflect.Int64:  "an integer",
		reflect.Uint64: "an integer that is 0 or more",
	}[mismatch.Type.Kind()]
	return fmt.Sprintf("%s must be %s, but it is a JSON %s", mismatch.Field, expected, mismatch.Value)
}

// cleanReply cleans the fields that exist only to be displayed. It leaves payloads, commands and
// snapshots alone, because changing them would change the run.
func cleanReply(reply *nodeproto.Reply) {
	reply.Name = cleanText(reply.Name, maxShortNameBytes)
	for i := range reply.Messages {
		message := &reply.Messages[i]
		message.Name = cleanText(message.Name, maxShortNameBytes)
		if message.View != nil {
			message.View.Type = cleanText(message.View.Type, maxShortNameBytes)
		}
	}

	reply.Debug = limitDebug(reply.Debug)
	cleanLines(reply.Debug)
	reply.Handler = cleanText(reply.Handler, maxTextBytes)
	reply.Variables = reply.Variables[:min(len(reply.Variables), maxVariables)]
	for i, v := range reply.Variables {
		reply.Variables[i] = nodeproto.Variable{
			Name:  cleanText(v.Name, maxTextBytes),
			Value: cleanText(v.Value, maxTextBytes),
		}
	}

	if fault := reply.Fault; fault != nil {
		fault.Kind = nodeproto.FaultKind(cleanText(string(fault.Kind), maxShortNameBytes))
		fault.Message = cleanText(fault.Message, maxTextBytes)
		fault.Stack = fault.Stack[:min(len(fault.Stack), maxStackFrames)]
		cleanLines(fault.Stack)
	}
}

func cleanLines(lines []string) {
	for i, line := range lines {
		lines[i] = cleanText(line, maxTextBytes)
	}
}

// terminalEscape matches a control sequence, a control string or a short escape sequence of ECMA-48.
var terminalEscape = regexp.MustCompile(`\x1b(?:\[[0-?]*[ -/]*[@-~]|[\]PX^_][^\x07\x1b]*(?:\x07|\x1b\\)|[ -/]*[0-~])`)

// cleanText returns text as one line of valid UTF-8 without terminal escapes or other control
// characters except tabs. It truncates the text after maxBytes bytes.
func cleanText(text string, maxBytes int) string {
	text = strings.TrimRight(text, "\r\n")
	if len(text) > maxBytes {
		text = strings.ToValidUTF8(text[:maxBytes], "") + "…"
	}
	if strings.Contains(text, "\x1b") {
		text = terminalEscape.ReplaceAllString(text, "")
	}

	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n':
			return ' '
		case r != '\t' && unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp):
			return -1
		}
		return r
	}, text)
}

const omittedNotice = "(earlier output omitted)"

// limitDebug keeps the last lines of debug output, because those lead up to a failure.
func limitDebug(lines []string) []string {
	size := 0
	for i := len(lines) - 1; i >= 0; i-- {
		size += min(len(lines[i]), maxTextBytes)
		if size > maxDebugBytes || len(lines)-i > maxDebugLines {
			return append([]string{omittedNotice}, lines[i+1:]...)
		}
	}
	return lines
}

// debugBuffer holds the end of what a process has printed to standard error since the last reply.
type debugBuffer struct {
	mu         sync.Mutex
	tail       []byte
	totalBytes int
	chunk      [16 << 10]byte // chunk is the buffer for reading.
}

// write appends p. The caller must hold d.mu.
func (d *debugBuffer) write(p []byte) {
	d.totalBytes += len(p)
	d.tail = append(d.tail, p...)
	if len(d.tail) > 2*maxDebugBytes {
		d.tail = append(d.tail[:0], d.tail[len(d.tail)-maxDebugBytes:]...)
	}
}

// takeLines empties the buffer and returns its cleaned lines.
func (d *debugBuffer) takeLines() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.totalBytes == 0 {
		return nil
	}

	lines := strings.Split(strings.TrimSuffix(string(d.tail), "\n"), "\n")
	if d.totalBytes > len(d.tail) {
		lines = append([]string{omittedNotice}, lines...)
	}
	d.tail = d.tail[:0]
	d.totalBytes = 0

	lines = limitDebug(lines)
	cleanLines(lines)
	return lines
}
