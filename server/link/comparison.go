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

	IsOlder   bool   `json:"isOlder,omitempty"` // IsOlder is true if the second branch was created before the link's own run.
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

// RedirectsIn returns the redirects that are in order and name a fault of their node in newer, the run of the newer branch.
// The others were forged, or belong to events that replay differently.
func (c *Comparison) RedirectsIn(newer *sim.Run) (redirects []api.Redirect) {
	previous := 0
	for _, r := range c.Redirects {
		if r.Event > previous && matchesFault(r, newer.Journal()) {
			redirects, previous = append(redirects, r), r.Event
		}
	}
	return redirects
}

func matchesFault(r api.Redirect, journal *trace.Journal) bool {
	if r.Event > journal.Len() || r.From == r.To || min(r.From, r.To) == raft.None {
		return false
	}
	e := journal.Event(r.Event)
	if e.Kind == trace.Network {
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
	second := Run{BehaviorVersion: r.BehaviorVersion, Config: c.Config, Actions: c.Actions, Digest: &c.Digest, Recording: c.Recording}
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
		return Outcome{}, Outcome{}, errors.New("the link compares two branches whose settings differ in more than their rules and implementation")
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
	return cmp.Or(validateLine("a branch name", c.OlderName, MaxBranchName), validateLine("a branch name", c.NewerName, MaxBranchName))
}

func writeComparison(w *fieldWriter, c *Comparison) error {
	list, listErr := encodeActions(c.Actions)
	digest, digestErr := c.Digest.AppendBinary(nil)
	w.putRecord(1, func(w *fieldWriter) { writeSettings(w, c.Config) })
	w.putBytes(2, list)
	w.putBytes(3, digest)
	w.writeString(4, c.Recording)
	w.writeBool(5, c.IsOlder)
	w.writeString(6, c.OlderName)
	w.writeString(7, c.NewerName)
	for _, shift := range c.Shifts {
		w.putRecord(8, func(w *fieldWriter) {
			w.writeUint(1, uint64(shift[0]))
			w.writeUint(2, uint64(shift[1]))
		})
	}
	w.writeBool(9, c.StoppedEarly)
	w.writeBool(10, c.IsWhatIf)
	w.writeBool(11, c.IsReplay)
	w.writeUint(12, uint64(c.Skipped))
	for _, r := range c.Redirects {
		w.putRecord(13, func(w *fieldWriter) {
			w.writeUint(1, uint64(r.Event))
			w.writeUint(2, uint64(r.From))
			w.writeUint(3, uint64(r.To))
		})
	}
	return errors.Join(validateOverrides(c.Config.Overrides), listErr, digestErr)
}

func readComparison(f *fieldReader, c *Comparison) {
	switch f.number {
	case 1:
		f.readRecord(func(f *fieldReader) { readSettings(f, &c.Config) })
	case 2:
		if f.expectType(true); f.err == nil {
			c.Actions, f.err = decodeActions(f.bytes)
		}
	case 3:
		if f.expectType(true); f.err == nil {
			f.err = c.Digest.UnmarshalBinary(f.bytes)
		}
	case 4:
		c.Recording = f.readString()
	case 5:
		c.IsOlder = f.readBool()
	case 6:
		c.OlderName = f.readString()
	case 7:
		c.NewerName = f.readString()
	case 8:
		f.repeats = true
		c.Shifts = append(c.Shifts, readShift(f))
	case 9:
		c.StoppedEarly = f.readBool()
	case 10:
		c.IsWhatIf = f.readBool()
	case 11:
		c.IsReplay = f.readBool()
	case 12:
		c.Skipped = int(f.readUintAtMost(MaxActions))
	case 13:
		f.repeats = true
		c.Redirects = append(c.Redirects, readRedirect(f))
	}
}

func readRedirect(f *fieldReader) (r api.Redirect) {
	f.readRecord(func(f *fieldReader) {
		switch f.number {
		case 1:
			r.Event = int(f.readUintAtMost(math.MaxInt32))
		case 2:
			r.From = raft.NodeID(f.readUintAtMost(raft.MaxNodes))
		case 3:
			r.To = raft.NodeID(f.readUintAtMost(raft.MaxNodes))
		}
	})
	return r
}

func readShift(f *fieldReader) (shift [2]int) {
	f.readRecord(func(f *fieldReader) {
		if f.number <= 2 {
			shift[f.number-1] = int(f.readUintAtMost(MaxActions))
		}
	})
	return shift
}
