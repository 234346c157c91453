package engine

import (
	"reflect"

	"raftplay/raft"
)

// Stepper is the minimal interface of a node that cannot be copied. See [NewReplayNode].
type Stepper interface {
	// Step processes one input. The next call overwrites the output, but the caller may retain its
	// messages.
	Step(*Input) *Output
	// Observe returns the node's observable state. The result is valid until the next Step, but the
	// contents of its slices never change.
	Observe() Observation
}

// NewReplayNode adapts a Stepper to the Node interface. start must return a new Stepper in the same
// initial state on every call. A clone replays the recorded inputs when it is first stepped, so a
// clone that is only observed, like most checkpoints, costs almost nothing.
//
// The fingerprint is a hash of the inputs. Two nodes that reached the same state by different paths
// therefore count as different, which slows the model checker but does not affect its results.
func NewReplayNode(start func() Stepper) Node {
	r := &replayNode{start: start, live: start()}
	r.saveObservation()
	return r
}

// replayNode is a Node that is represented by its input history.
type replayNode struct {
	start  func() Stepper
	inputs []Input // inputs lists every input so far. Clones share the slice.
	digest uint64  // hash of inputs
	live   Stepper // live is the wrapped node. In a clone, it is nil until the first Step.

	observation Observation // state after the last input
	visible     raft.Visible
}

func (r *replayNode) Step(in *Input) *Output {
	if r.live == nil {
		r.live = r.start()
		for i := range r.inputs {
			r.live.Step(&r.inputs[i])
		}
	}
	// Appending in place is safe, because Clone limits the capacity of a clone's slice.
	r.inputs = append(r.inputs, *in)
	r.digest = raft.Mix(raft.Mix(r.digest, uint64(in.Now)), in.digest())
	out := r.live.Step(in)
	r.saveObservation()
	return out
}

// saveObservation copies the live node's observable state, so that a clone can return it without
// replaying.
func (r *replayNode) saveObservation() {
	r.observation = r.live.Observe()
	r.visible = *r.observation.Visible
}

func (r *replayNode) Observe() Observation {
	o := r.observation
	o.Visible = &r.visible
	return o
}

func (r *replayNode) Fingerprint() uint64 { return r.digest }

// UnsharedBytes omits the wrapped node, whose size is unknown.
func (r *replayNode) UnsharedBytes(Node) int {
	return int(reflect.TypeFor[replayNode]().Size()) + cap(r.inputs)*int(reflect.TypeFor[Input]().Size())
}

func (r *replayNode) Clone() Node {
	return &replayNode{start: r.start, inputs: r.inputs[:len(r.inputs):len(r.inputs)], digest: r.digest,
		observation: r.observation, visible: r.visible}
}

func (r *replayNode) Successor() Node {
	s := *r
	return &s
}

// digest returns a hash of all fields of the input except its time.
func (in *Input) digest() uint64 {
	h := uint64(in.Kind)
	if in.Message != nil {
		h = raft.Mix(h, in.Message.Digest())
	}
	h = raft.Mix(h, uint64(in.To)<<32^uint64(in.PausedFor+in.Ms)^uint64(in.Writes)<<48)
	if in.Reconfigured {
		h = raft.Mix(h, 1)
	}
	if in.Settings != nil {
		h = raft.Mix(raft.Mix(h, in.Settings.Rules.Digest()), uint64(in.Settings.MinElectionTimeout))
	}
	edit := in.Edit
	if edit == nil {
		return h
	}
	if edit.Term != nil {
		h = raft.Mix(h, uint64(*edit.Term)+1)
	}
	if edit.Vote != nil {
		h = raft.Mix(h, uint64(*edit.Vote)<<1|1)
	}
	for _, entry := range edit.Append {
		h = raft.MixString(raft.Mix(h, uint64(entry.Term)), entry.Command)
	}
	return raft.Mix(raft.Mix(h, uint64(edit.TruncateFrom)), uint64(edit.Commit))
}
