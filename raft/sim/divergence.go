package sim

import (
	"fmt"

	"raftplay/raft/trace"
)

// Divergence describes where the replay of a recorded run differs from the recording.
type Divergence struct {
	Version string `json:"version"` // Version is the behavior version that recorded the run.
	Event   int    `json:"event"`   // Event is the earliest event that may differ.
	// Last is the end of the range of events, starting at Event, that contains the first difference.
	Last int `json:"last"`
	// Action is the 1-based number of the action that cannot be replayed, or 0.
	Action int    `json:"action,omitempty"`
	Text   string `json:"text"` // Text explains the divergence to the user.
}

// FindDivergence compares the run's events after event from with the digest d, which was recorded
// under the given behavior version. It returns nil if they match.
func (r *Run) FindDivergence(version string, from int, d trace.Digest) *Divergence {
	first, last := d.FindDivergence(r.journal, from)
	if first == 0 {
		return nil
	}

	where := fmt.Sprintf("starting at event %d", first)
	if first != last {
		where = fmt.Sprintf("starting between events %d and %d", first, last)
	}
	text := fmt.Sprintf("The replay differs from the recorded run, %s. %s", where, divergenceCause(version))
	return &Divergence{Version: version, Event: first, Last: last, Text: text}
}

// RejectedActionDivergence returns a Divergence for a recorded action that failed with err during
// replay, after the event numbered at. The arguments action and description are the action's
// 1-based number and display text. If found describes an earlier divergence, the failure is added
// to it instead.
func RejectedActionDivergence(
	found *Divergence, version string, at, action int, description string, err error,
) *Divergence {
	if found == nil || found.Event > at {
		found = &Divergence{Version: version, Event: at + 1, Last: at + 1, Text: divergenceCause(version)}
	}
	found.Action = action
	found.Text = fmt.Sprintf("Action %d (%.40s) cannot be replayed, so the rest of the run is omitted: %.300v. %s",
		action, description, err, found.Text)
	return found
}

// LengthDivergence describes a replay that produced got events instead of want. The replay is known
// to match the recording up to event from.
func LengthDivergence(version string, from, got, want int) *Divergence {
	cause := divergenceCause(version)
	text := fmt.Sprintf("The replay has %d events, but the recorded run had %d. %s", got, want, cause)
	return &Divergence{Version: version, Event: from + 1, Last: min(got, want) + 1, Text: text}
}

// divergenceCause explains why a run recorded under the given behavior version may replay
// differently.
func divergenceCause(version string) string {
	latest := LatestVersion().Version
	if version == latest {
		return fmt.Sprintf("The run was created with behavior version %s, which is the current version, "+
			"so either the recording is corrupted or Raftplay has a bug.", version)
	}
	if _, err := VersionByName(version); err != nil {
		return fmt.Sprintf("The run was created with behavior version %.20s, which this program does not support; "+
			"the current version is %s.", version, latest)
	}

	text := fmt.Sprintf("The run was created with behavior version %s; the current version is %s.", version, latest)
	if fixes := FixesSince(version); fixes != "" {
		text += " Changes since then: " + fixes
	}
	return text
}
