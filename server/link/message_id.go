package link

import (
	"fmt"
	"math"

	"raftplay/raft/trace"
)

// encodeMessageID encodes id as its distance from last, the previous message ID in the link, so
// that similar actions produce identical bytes and compress well. The result is 0 for no message, 1
// for last+1, -1 for last itself, -2 for last-1, and so on.
func encodeMessageID(id, last trace.MessageID) int64 {
	switch distance := int64(id) - int64(last); {
	case id == 0:
		return 0
	case distance > 0:
		return distance
	default:
		return distance - 1
	}
}

// decodeMessageID is the inverse of [encodeMessageID]. It returns an error if the ID is out of
// range.
func decodeMessageID(distance int64, last trace.MessageID) (trace.MessageID, error) {
	if distance == 0 {
		return 0, nil
	}
	id := int64(last) + distance
	if distance < 0 {
		id++ // The encoder subtracted 1, because 0 stands for no message.
	}
	if id < 1 || id > math.MaxUint32 {
		return 0, fmt.Errorf("invalid message ID m%d", id)
	}
	return trace.MessageID(id), nil
}
