package session

import (
	"encoding/json"

	"raftplay/server/api"
)

// RequestHead holds the fields that every [Request] has.
type RequestHead struct {
	api.FrameHead
	// After, if set, is the ID of the client's previous [Request]. The request is then rejected as [api.Stale] unless
	// that request succeeded and the target branch is still as that request left it. A client can therefore send
	// requests that depend on each other without waiting for the responses.
	After *int64 `json:"after"`
}

func (h RequestHead) head() RequestHead { return h }

// lastChange describes the result of a participant's latest [Request]. It is the zero value if that request failed.
type lastChange struct {
	requestID      json.Number
	branch, length int
}

// checkAfter returns an error if a request whose [RequestHead.After] is after must not be applied to target.
func (c lastChange) checkAfter(after *int64, target *branch) error {
	if after == nil {
		return nil
	}
	if id, err := c.requestID.Int64(); err != nil || id != *after {
		return api.Errorf(api.Stale, "request %d failed or is not this connection's latest change; "+
			"check the run and send the request again", *after)
	}

	// A branch only grows, so the same length means the same events.
	if target.id != c.branch || target.length() != c.length {
		return api.Errorf(api.Stale, "request %d did not produce the latest event of branch %d; "+
			"check the run and send the request again", *after, target.id)
	}
	return nil
}
