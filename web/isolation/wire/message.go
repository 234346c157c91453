// Package wire defines the protocol between the front (package dispatch) and a worker process (package
// worker). Both ends are the same program, so the protocol has no versions.
//
// The front opens one stream for each request or connection. Its first message is an [Opening], whose
// [Operation] describes the rest. The front cancels an operation by closing its side of the stream, and
// the worker closes the other side when it has stopped working.
//
// A worker's first stream carries remote procedure calls to the front; see [HostService]. Each later
// stream starts with a [HostRequest].
package wire

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
)

// Kind is the type of a message.
type Kind byte

// Kinds of messages. Only an [OpJoin] stream uses the kinds other than Value.
const (
	Value    Kind = iota // a JSON value, whose type follows from its position in the stream
	Frame                // from the worker: a frame for the client
	Pause                // from the worker: it sends no more frames until it receives Resume
	Resume               // from the front: the client has received all frames before the Pause
	Execute              // from the front: a [Request]
	Executed             // from the worker: the request is done, and its Response follows the frames that it caused
	Response             // from the worker: a response frame, which a Rejected message may precede
	Rejected             // from the worker: the [api.Error] of the next Response
	Closed               // from the worker: an [api.CloseReason]
)

// MaxMessageBytes bounds the memory that a worker can make the front allocate for one message.
const MaxMessageBytes = 16 << 20

// headerBytes is the size of a message's kind and length.
const headerBytes = 5

// Write writes one message. It calls to.Write once.
func Write(to io.Writer, kind Kind, payload []byte) error {
	_, err := to.Write(Append(make([]byte, 0, headerBytes+len(payload)), kind, payload))
	return err
}

// Append appends an encoded message to buffer, and returns the extended buffer.
func Append(buffer []byte, kind Kind, payload []byte) []byte {
	buffer = binary.BigEndian.AppendUint32(append(buffer, byte(kind)), uint32(len(payload)))
	return append(buffer, payload...)
}

// Read reads one message, and nothing beyond it. A message consists of one byte for its kind, a 32-bit big-endian
// size, and a payload of that size.
func Read(from io.Reader) (kind Kind, payload []byte, err error) {
	var header [headerBytes]byte
	if _, err := io.ReadFull(from, header[:]); err != nil {
		return 0, nil, err
	}
	size := binary.BigEndian.Uint32(header[1:])
	if size > MaxMessageBytes {
		return 0, nil, fmt.Errorf("the message has %d bytes, but the limit is %d", size, MaxMessageBytes)
	}
	payload = make([]byte, size)
	_, err = io.ReadFull(from, payload)
	return Kind(header[0]), payload, err
}

// WriteJSON writes a message whose payload is value, encoded as JSON.
func WriteJSON(to io.Writer, kind Kind, value any) error {
	payload, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return Write(to, kind, payload)
}

// ReadValue reads a message of the kind [Value].
func ReadValue[T any](from io.Reader) (value T, err error) {
	kind, payload, err := Read(from)
	if err != nil {
		return value, err
	}
	if kind != Value {
		return value, fmt.Errorf("expected a value, got a message of kind %d", kind)
	}
	err = json.Unmarshal(payload, &value)
	return value, err
}
