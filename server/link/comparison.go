package link

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/api"
	"raftplay/server/budget"
)

// MaxBranchName is the maximum length of a branch name, in characters.
const MaxBranchName = 60

// Comparison is a second branch that a link shows beside its run. It has the behavior version and
// the scenario of that run.
type Comparison struct {
	// The first four fields describe the second branch, as they do in a [Run].
	Config    sim.Settings `json:"config"`
	Actions   []sim.Action `json:"actions"`
	Digest    trace.Digest `json:"digest"`
	Recording string       `json:"recording,omitempty"`

	// IsOlder is true if the second branch was created before the link's own run.
	IsOlder   bool   `json:"isOlder,omitempty"`
	OlderName string `json:"olderName"`
	NewerName string `json:"newerName"`
	// Shifts aligns the actions of the newer branch with those of the older one, if it replays them.
	Shifts [][2]int `json:"shifts,omitempty"`
	// StoppedEarly is true if the newer branch is a replay that ended at an action that was not possible.
	StoppedEarly bool `json:"stoppedEarly,omitempty"`
	// IsWhatIf is true if the newer branch is a what-if on the older one, and has not been kept.
	IsWhatIf bool `json:"isWhatIf,omitempty"`
	// IsReplay is true if the newer branch replays the older one, and neither has grown since.
	IsReplay bool `json:"isReplay,omitempty"`
	// Skipped is the number of the older branch's actions that were impossible in the newer one.
	Skipped int `json:"skipped,omitempty"`
	// Redirects lists the faults that hit other nodes in the newer branch. Read it with [Comparison.RedirectsIn].
	Redirects []api.Redirect `json:"redirects,omitempty"`
}

// ContinuesOlder reports whether the older branch is shown as if it lasted as long as the newer one. The verdict of a
// what-if would otherwise miss a command that the older branch was about to commit.
func (c *Comparison) ContinuesOlder() bool { return c.IsReplay || c.IsWhatIf }

// RedirectsIn returns the redirects that are in order and name a fault of their node in newer, the run of the newer
// branch. The others were forged, or belong to events that replay differently.
func (c *Comparison) RedirectsIn(newer *sim.Run) (redirects []api.Redirect) {
	previous := 0
	for _, r := range c.Redirects {
		if r.Event > previous && matchesFault(r, newer.Journal()) {
			redirects = append(redirects, r)
			previous = r.Event
		}
	}
	return redirects
}

// matchesFault reports whether r names two different nodes, and an event of journal that can be a fault of r.To.
func matchesFault(r api.Redirect, journal *trace.Journal) bool {
	namesTwoNodes := r.From != r.To && r.From != raft.None && r.To != raft.None
	if r.Event > journal.Len() || !namesTwoNodes {
		return false
	}

	e := journal.Event(r.Event)
	if e.Kind == trace.Network { // A change to the network can affect any node that exists.
		return int(r.To) < len(journal.Last().Nodes)
	}
	return e.Node == r.To && slices.Contains([]trace.Kind{trace.Crash, trace.Pause, trace.StepDown}, e.Kind)
}

// StopReason says why the newer branch ends early, or returns "" if it does not. A link does not hold the
// original reason, because the link's author could forge that text.
func (c *Comparison) StopReason() string {
	if !c.StoppedEarly {
		return ""
	}
	return "The replay stopped early, at an action of the original run that was no longer possible."
}

// Branches returns the runs of the two branches that r compares, each without a comparison. r must have one.
func (r Run) Branches() (older, newer Run) {
	c := r.Comparison
	r.Comparison = nil
	second := Run{
		BehaviorVersion: r.BehaviorVersion,
		Config:          c.Config,
		Actions:         c.Actions,
		Digest:          &c.Digest,
		Recording:       c.Recording,
	}
	if c.IsOlder {
		return second, r
	}
	return r, second
}

// PlayComparison calls [Run.PlayLive] for both branches that r compares. Their events count toward
// limits together. It returns an error if one session could not have produced both branches.
func (r Run) PlayComparison(limits budget.Limits) (older, newer Outcome, err error) {
	olderRun, newerRun := r.Branches()
	if older, err = olderRun.PlayLive(limits); err != nil {
		return Outcome{}, Outcome{}, err
	}

	limits.Events = max(0, limits.Events-older.Run.Journal().Weight())
	if newer, err = newerRun.PlayLive(limits); err != nil {
		return Outcome{}, Outcome{}, fmt.Errorf("cannot play the second branch after the first: %w", err)
	}

	if withoutBehavior(older.Run.Config()) != withoutBehavior(newer.Run.Config()) {
		return Outcome{}, Outcome{}, errors.New(
			"the link compares two branches whose settings differ in more than their rules and implementation")
	}
	return older, newer, nil
}

// withoutBehavior returns c without the settings that a replay can change. These include the overrides,
// because a node has none once the cluster's rules equal its own.
func withoutBehavior(c sim.Config) sim.Config {
	c.Implementation, c.Rules = nil, raft.Rules{}
	clear(c.Overrides[:])
	return c
}

// AllActions returns the actions of the run, followed by those of the branch that it is compared with, if any.
func (r Run) AllActions() []sim.Action {
	if r.Comparison == nil {
		return r.Actions
	}
	return slices.Concat(r.Actions, r.Comparison.Actions)
}

// validate returns an error if c, which may be nil, has a value that no link may have.
func (c *Comparison) validate() error {
	if c == nil {
		return nil
	}
	if c.OlderName == "" || c.NewerName == "" {
		return errors.New("a compared branch has no name")
	}
	if n := len(c.Redirects); n > MaxActions {
		return fmt.Errorf("the comparison has %d redirected faults, but the limit is %d", n, MaxActions)
	}
	if c.Digest.Sum == nil {
		return errors.New("the compared branch has no digest")
	}
	return cmp.Or(
		validateLine("a branch name", c.OlderName, MaxBranchName),
		validateLine("a branch name", c.NewerName, MaxBranchName),
	)
}

// writeComparison writes the fields of c. If it returns an error, the output is incomplete and must be discarded.
func writeComparison(w *fieldWriter, c *Comparison) error {
	actions, actionsErr := encodeActions(c.Actions)
	digest, digestErr := c.Digest.AppendBinary(nil)

	w.putRecord(fieldComparisonConfig, func(w *fieldWriter) { writeSettings(w, c.Config) })
	w.putBytes(fieldComparisonActions, actions)
	w.putBytes(fieldComparisonDigest, digest)
	w.writeString(fieldComparisonRecording, c.Recording)

	w.writeBool(fieldComparisonIsOlder, c.IsOlder)
	w.writeString(fieldComparisonOlderName, c.OlderName)
	w.writeString(fieldComparisonNewerName, c.NewerName)
	for _, shift := range c.Shifts {
		olderActions, newerActions := shift[0], shift[1]
		w.putRecord(fieldComparisonShift, func(w *fieldWriter) {
			w.writeUint(fieldShiftOlder, uint64(olderActions))
			w.writeUint(fieldShiftNewer, uint64(newerActions))
		})
	}
	w.writeBool(fieldComparisonStoppedEarly, c.StoppedEarly)
	w.writeBool(fieldComparisonIsWhatIf, c.IsWhatIf)
	w.writeBool(fieldComparisonIsReplay, c.IsReplay)
	w.writeUint(fieldComparisonSkipped, uint64(c.Skipped))
	for _, r := range c.Redirects {
		w.putRecord(fieldComparisonRedirect, func(w *fieldWriter) {
			w.writeUint(fieldRedirectEvent, uint64(r.Event))
			w.writeUint(fieldRedirectFrom, uint64(r.From))
			w.writeUint(fieldRedirectTo, uint64(r.To))
		})
	}

	return errors.Join(validateOverrides(c.Config.Overrides), actionsErr, digestErr)
}

// readComparison stores the field f in c, or sets f.err. It leaves an unknown field for [forEachField] to report.
func readComparison(f *fieldReader, c *Comparison) {
	switch f.number {
	case fieldComparisonConfig:
		f.readRecord(func(f *fieldReader) { readSettings(f, &c.Config) })
	case fieldComparisonActions:
		actions := f.readBytes()
		if f.err == nil {
			c.Actions, f.err = decodeActions(actions)
		}
	case fieldComparisonDigest:
		digest := f.readBytes()
		if f.err == nil {
			f.err = c.Digest.UnmarshalBinary(digest)
		}
	case fieldComparisonRecording:
		c.Recording = f.readString()
	case fieldComparisonIsOlder:
		c.IsOlder = f.readBool()
	case fieldComparisonOlderName:
		c.OlderName = f.readString()
	case fieldComparisonNewerName:
		c.NewerName = f.readString()
	case fieldComparisonShift:
		f.repeats = true
		c.Shifts = append(c.Shifts, readShift(f))
	case fieldComparisonStoppedEarly:
		c.StoppedEarly = f.readBool()
	case fieldComparisonIsWhatIf:
		c.IsWhatIf = f.readBool()
	case fieldComparisonIsReplay:
		c.IsReplay = f.readBool()
	case fieldComparisonSkipped:
		c.Skipped = int(f.readUintAtMost(MaxActions))
	case fieldComparisonRedirect:
		f.repeats = true
		c.Redirects = append(c.Redirects, readRedirect(f))
	}
}

// readRedirect decodes the record in f as an element of [Comparison.Redirects].
func readRedirect(f *fieldReader) (r api.Redirect) {
	f.readRecord(func(f *fieldReader) {
		switch f.number {
		case fieldRedirectEvent:
			r.Event = int(f.readUintAtMost(math.MaxInt32))
		case fieldRedirectFrom:
			r.From = raft.NodeID(f.readUintAtMost(raft.MaxNodes))
		case fieldRedirectTo:
			r.To = raft.NodeID(f.readUintAtMost(raft.MaxNodes))
		}
	})
	return r
}

// readShift decodes the record in f as an element of [Comparison.Shifts].
func readShift(f *fieldReader) (shift [2]int) {
	f.readRecord(func(f *fieldReader) {
		switch f.number {
		case fieldShiftOlder:
			shift[0] = int(f.readUintAtMost(MaxActions))
		case fieldShiftNewer:
			shift[1] = int(f.readUintAtMost(MaxActions))
		}
	})
	return shift
}
