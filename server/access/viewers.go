package access

import (
	"encoding/json"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// PresenceID is the store ID under which hubs exchange viewer counts. Each message is a JSON object that
// maps session IDs to numbers of viewers.
const PresenceID = storage.AuxiliaryPrefix + "watched"

// SumViewerCounts returns the total number of viewers of each session in the given presence messages.
func SumViewerCounts(messages [][]byte) map[string]int {
	total := map[string]int{}
	for _, text := range messages {
		var counts map[string]int
		// A replica with another version may use another format, so decoding is best effort.
		_ = json.Unmarshal(text, &counts)
		for id, n := range counts {
			total[id] += n
		}
	}
	return total
}

// MergeViewerCounts sums the presence messages of several hubs into one message.
func MergeViewerCounts(messages [][]byte) []byte { return api.Encode(SumViewerCounts(messages)) }
