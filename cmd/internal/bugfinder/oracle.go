package bugfinder

import (
	"fmt"
	"slices"

	"raftplay/raft/engine"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
)

// problem is a violation or a warning in one run.
type problem struct {
	kind       Kind
	severity   Severity
	title      string
	step       int // step is the number of the step that showed the problem.
	related    int // related is the number of the earlier step that it contradicts, or 0.
	fault      *nodeproto.Fault
	readID     string // readID identifies a stale read.
	underLease bool   // underLease is true if a deposed leader served that read under its lease.
	// livenessMove is the doHeal move that failed, if any. Its ID is the number of its first step.
	livenessMove Move
	stall        *stall    // stall, if not nil, explains that failure.
	suspicion    diagnosis // suspicion is the mistake that a SuspectedMistake or a NeedlessDelay shows.
}

func (p *problem) isLiveness() bool { return p.livenessMove.Do == doHeal }
func (p *problem) isStall() bool    { return p.stall != nil && p.kind != SlowProgress }

// oracle collects the problems of a run. Its monitor decides whether the externally visible behavior is safe.
type oracle struct {
	monitor.Monitor
	problems []problem // problems holds the first problem of each kind.
	ended    bool      // ended is true after a violation or a fault.
}

func (o *oracle) clone() oracle {
	c := *o
	c.problems = slices.Clip(o.problems)
	return c
}

// find returns the run's problem that has the same symptom as p, or nil.
func (o *oracle) find(p *problem) *problem {
	for i := range o.problems {
		if q := &o.problems[i]; q.kind == p.kind && q.severity == p.severity && q.site() == p.site() {
			return q
		}
	}
	return nil
}

// add records p, with a title made from format and args.
func (o *oracle) add(p problem, format string, args ...any) {
	if o.ended || o.find(&p) != nil {
		return
	}
	p.title = fmt.Sprintf(format, args...)
	o.problems = append(o.problems, p)
	o.ended = p.severity == Violation || p.fault != nil
}

func warning(kind Kind, s *step) problem {
	return problem{kind: kind, severity: Warning, step: s.ID}
}

// observe checks a step in which a node processed an input, and sets s.votes.
func (o *oracle) observe(s *step) {
	outcome := o.Observe(monitor.Step{ID: s.ID, Node: s.node, Request: s.request, Reply: s.after})
	s.votes = outcome.Votes

	for _, seen := range outcome.Problems {
		p := problem{
			kind:       Kind(seen.Kind),
			severity:   Violation,
			step:       s.ID,
			related:    seen.Related.Step,
			fault:      s.after.Fault,
			readID:     seen.ReadID,
			underLease: seen.UnderLease,
		}
		if seen.IsWarning {
			p.severity = Warning
		}
		o.add(p, "%s", seen.Text)
	}

	if s.after.Fault != nil {
		o.ended = true // A removed node may shut down, but the run cannot continue without it.
	}
}

// observeStart records the reply with which a node started.
func (o *oracle) observeStart(node engine.Observation) {
	o.Observe(monitor.Step{Node: node.ID, Request: node.Request, Reply: node.Reply})
}
