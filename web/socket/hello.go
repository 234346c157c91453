package socket

import (
	"encoding/json"
	"fmt"
	"strconv"

	"raftplay/server/api"
	"raftplay/web/httpio"
)

// errOtherVersion reports a hello frame that does not name the server's protocol version.
var errOtherVersion = fmt.Errorf("the simulator now uses protocol version %d: reload the page to continue", api.Version)

// helloFrame is the first frame that a client sends on a connection.
type helloFrame struct {
	api.FrameHead
	Version int            `json:"version"`
	Key     string         `json:"key"`
	Have    map[string]int `json:"have"` // number of events that the client already has, by branch ID
}

// maxHelloBytes returns the size limit of a frame from a client that has not shown a key yet.
func maxHelloBytes(limits api.Limits) int64 {
	const fixedBytes, bytesPerBranch = 4 << 10, 32
	return min(fixedBytes+bytesPerBranch*int64(limits.Branches), limits.FrameBytes)
}

// decodeHello decodes and validates a hello frame. kind is the opcode of its message.
// have maps each branch ID to the number of events that the client already has.
func decodeHello(kind int, text []byte) (key string, have map[int]int, err error) {
	if kind != textMessage {
		return "", nil, errBinaryFrame
	}
	envelope, err := httpio.DecodeEnvelope(text)
	if err != nil {
		return "", nil, err
	}
	if envelope.Do != "hello" {
		return "", nil, httpio.BadRequest("the first frame must be hello, with a key")
	}

	// The version is checked first, because the hello of another version may have other keys.
	var head struct{ Version int }
	if err := json.Unmarshal(text, &head); err == nil && head.Version != api.Version {
		return "", nil, errOtherVersion
	}

	hello, err := httpio.DecodeFrame[helloFrame](text)
	if err != nil {
		return "", nil, err
	}

	have = map[int]int{}
	for name, length := range hello.Have {
		branch, err := strconv.Atoi(name)
		if err != nil {
			return "", nil, httpio.BadRequest("invalid branch ID %q in have", name)
		}
		have[branch] = length
	}
	return hello.Key, have, nil
}
