package violation

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// divergence is the event in which a corrected replay departs from the recorded run.
type divergence struct {
	seq       int            // seq is the recorded event, or 0 if none was found.
	held      []raft.Message // held lists the messages of the recorded event that wait for the disk.
	corrected outcome        // corrected is the outcome of the same input in the corrected replay.
}

// effect is one thing that a node does in an event.
type effect struct {
	aspect aspect
	text   string // text is a verb phrase, such as "votes for N-2 in term 1".
	// objections lists the facts that speak against the effect, as clauses that can follow "although".
	// They compare the effect with the state of the run, and do not depend on the rule settings.
	objections []string
	// broken lists the rules whose [raft.Rule.WhyUnsafe] is about this effect and its objections. A rule can also
	// change an effect that does not break it, such as the rejection of a vote, and its reason then does not apply.
	broken []raft.RuleID
}

// object adds an objection and returns e.
func (e *effect) object(format string, args ...any) *effect {
	e.objections = append(e.objections, fmt.Sprintf(format, args...))
	return e
}

// objectIf adds an objection and returns e if the fact holds. Otherwise it returns nil.
func (e *effect) objectIf(holds bool, format string, args ...any) *effect {
	if !holds {
		return nil
	}
	return e.object(format, args...)
}

// breaks records that the effect breaks the rules. It does nothing if e is nil, so that it can follow objectIf.
func (e *effect) breaks(rules ...raft.RuleID) {
	if e != nil {
		e.broken = append(e.broken, rules...)
	}
}

// decision collects the effects of one event.
type decision struct {
	*analysis
	event    *trace.Event
	old, new state
	handled  delivery
	outgoing []outgoing
	effects  []*effect // effects is in order of cause and consequence.
}

// newDecision collects the effects of the recorded event of at.
func (a *analysis) newDecision(at divergence) *decision {
	e := a.journal.Event(at.seq)
	d := &decision{
		analysis: a,
		event:    e,
		old:      a.stateAt(e.Node, e.Seq-1),
		new:      a.stateAt(e.Node, e.Seq),
		outgoing: listOutgoing(e, at.held),
	}
	d.handled, _ = a.deliveryOf(e) // The message is empty if the event handles none.

	// Causes must precede their consequences, because a description names only the first few effects.
	d.addTermChange()
	d.addLostVote()
	d.addCountedVote()
	d.addElection()
	d.addVote()
	d.addVoteRequest()
	d.addAcceptance()
	d.addMatchIndexes()
	d.addSnapshot()
	d.addKeptEntries()
	d.addLostEntries()
	d.addStoredEntries()
	d.addCommit()
	d.addApplication()
	d.addConfiguration()
	d.addLease(at.corrected[leaseAspect])
	d.addAcknowledgments()
	d.addResponses()
	return d
}

func (d *decision) add(a aspect, format string, args ...any) *effect {
	e := &effect{aspect: a, text: fmt.Sprintf(format, args...)}
	d.effects = append(d.effects, e)
	return e
}

// findOutgoing returns the first outgoing message that satisfies match.
func (d *decision) findOutgoing(match func(outgoing) bool) (outgoing, bool) {
	if i := slices.IndexFunc(d.outgoing, match); i >= 0 {
		return d.outgoing[i], true
	}
	return outgoing{}, false
}

// These constants limit the number of effects in a sentence.
const (
	maxEffects        = 4
	maxChangedEffects = 2
)

func listTexts(effects []*effect, limit int) (texts []string) {
	for _, e := range effects[:min(len(effects), limit)] {
		texts = append(texts, e.text)
	}
	return texts
}

// describeAll describes the event by its input and its effects.
func (d *decision) describeAll() Statement {
	clauses := append([]string{d.trigger(d.event.Seq)}, listTexts(d.effects, maxEffects)...)
	return d.say(d.event.Seq, "%s.", english.WordSeries(clauses, "and"))
}

// describeChanged describes the effects that the corrected replay does not have. If some of them break the rule, it
// describes only those, together with the facts that speak against them.
func (d *decision) describeChanged(at divergence, rule raft.RuleID) (what Statement, breaksRule bool) {
	recorded := outcomeOf(d.event, at.held)
	isUnchanged := func(e *effect) bool { return recorded[e.aspect] == at.corrected[e.aspect] }
	changed := slices.DeleteFunc(slices.Clone(d.effects), isUnchanged)
	if len(changed) == 0 { // The difference is in state that the journal does not show, such as a pending read.
		changed = d.effects
	}
	if len(changed) == 0 {
		return d.describeAll(), false
	}

	obeysRule := func(e *effect) bool { return !slices.Contains(e.broken, rule) }
	breaking := slices.DeleteFunc(slices.Clone(changed), obeysRule)
	if len(breaking) == 0 {
		return d.describeEffects(changed, ""), false
	}

	for _, e := range breaking {
		if len(e.objections) > 0 {
			return d.describeEffects([]*effect{e}, ", although "+strings.Join(e.objections, ", and ")), true
		}
	}
	return d.describeEffects(breaking, ""), true
}

// describeEffects describes some effects of the event in a sentence that ends with objections.
func (d *decision) describeEffects(effects []*effect, objections string) Statement {
	occasion := ""
	if d.event.Kind == trace.Crash || d.event.Kind == trace.Restart {
		occasion = " when it " + triggerPhrases[d.event.Kind]
	}
	phrases := english.WordSeries(listTexts(effects, maxChangedEffects), "and")
	return d.say(d.event.Seq, "%s %s%s%s.", d.event.Node, phrases, occasion, objections)
}
