package bugfinder

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// HasKnownCause reports whether a step of f shows a mistake other than the symptom itself.
func (f *Finding) HasKnownCause() bool {
	isUnexplainedPanic := f.Kind == Panic && f.Cause == ""
	return f.FaultyStep > 0 && f.CauseText != "" && !isUnexplainedPanic
}

// inputPattern matches a reference to the input of the faulty step, which a title cannot rely on.
var inputPattern = regexp.MustCompile(`\bthis (request|command|transfer|reply|rejection)\b`)

// Headline returns the sentence that names f in reports. It states the mistake, or the symptom if the
// cause is unknown, and ends by saying how certain the cause is. It reveals nothing about the source code.
func (f *Finding) Headline() string {
	if !f.HasKnownCause() {
		return strings.TrimSuffix(f.Title, ".") + " (cause unknown)."
	}

	// The headline stands apart from the steps, so it cannot refer to "this step" or "this request".
	firstSentence, _, _ := strings.Cut(f.CauseText, ". ")
	stepReferences := strings.NewReplacer(" in this step", "", "this step", fmt.Sprint("step ", f.FaultyStep))
	mistake := strings.TrimSuffix(stepReferences.Replace(firstSentence), ".")
	mistake = inputPattern.ReplaceAllString(mistake, "a $1")

	if f.Kind == SuspectedMistake {
		return mistake + " (possible mistake)."
	}
	return mistake + " (likely cause)."
}

// distinguishSavedTitles adds the symptom to the saved title of each finding whose headline another finding shares.
func distinguishSavedTitles(findings []Finding) {
	counts := map[string]int{}
	for i := range findings {
		counts[findings[i].Headline()]++
	}
	for i := range findings {
		if f := &findings[i]; counts[f.Headline()] > 1 && f.Consequence() != "" {
			f.Saved.Title = f.Headline() + " Consequence: " + f.Consequence()
		}
	}
}

// Consequence returns the symptom that the mistake leads to. It returns "" if the headline states the symptom,
// or if the run shows none.
func (f *Finding) Consequence() string {
	if !f.HasKnownCause() || f.Kind == SuspectedMistake {
		return ""
	}
	return f.Title
}

// Handler returns the source position of the code that ran in the faulty step, such as "raft.go:212
// (*Raft).RequestVote", or of the fault if that step failed or is unknown. It returns "" if the node reported neither.
// For a race, it is the place at which the paused goroutine released its lock. The position is private to the author.
func (f *Finding) Handler() string {
	if f.releasedAt != "" {
		return f.releasedAt
	}

	if stack := valueOf(f.Fault).Stack; len(stack) > 0 {
		if f.Kind == BlockedCall {
			return stack[len(stack)-1] // The outermost function is the method that must not wait.
		}
		blamesEarlierStep := f.FaultyStep != 0 && f.FaultyStep != len(f.Steps)
		if !blamesEarlierStep {
			return stack[0]
		}
	}

	if f.FaultyStep == 0 {
		return ""
	}
	return valueOf(f.Steps[f.FaultyStep-1].After).Handler
}

// locatedCause is a cause and the [Finding.Handler] of its step.
type locatedCause struct {
	cause   Cause
	handler string
}

// SharesCause reports whether f and g blame the same mistake in the same function. The search keeps
// such findings apart if, for example, they panic at different statements, so that each is retried.
func (f *Finding) SharesCause(g *Finding) bool {
	if f.Cause == "" || g.Cause == "" {
		return false
	}
	if f.isRace != g.isRace { // A race needs a different fix, unless a late message turns it into the other finding.
		fCause := locatedCause{cause: f.Cause, handler: f.Handler()}
		gCause := locatedCause{cause: g.Cause, handler: g.Handler()}
		return f.asLateMessage == gCause || g.asLateMessage == fCause
	}
	if f.Cause != g.Cause && !areRelated(f.Cause, g.Cause) {
		return false
	}

	// A handler has the form "raft.go:212 (*Raft).RequestVote".
	_, function, _ := strings.Cut(f.Handler(), " ")
	_, other, _ := strings.Cut(g.Handler(), " ")
	return function != "" && function == other
}

// Symptom summarizes a confirmed run that a clearer one has replaced.
type Symptom struct {
	Title   string // Title is the run's [Finding.Title].
	Handler string // Handler is the run's [Finding.Handler].
	Mistake string // Mistake is the run's [Finding.Headline], or empty if its cause is unknown.
	kind    Kind
}

// IsOtherMistake reports whether symptom blames other code than f does, so that it may need a fix of its own.
func (f *Finding) IsOtherMistake(symptom Symptom) bool {
	return symptom.Mistake != "" && symptom.Handler != "" && symptom.Handler != f.Handler()
}

// absorb adds g, which has the same or a related cause, and its symptoms to f. It skips those that
// add no new kind or place.
func (f *Finding) absorb(g *Finding) {
	replaced := Symptom{Title: g.Title, Handler: g.Handler(), kind: g.Kind}
	if g.HasKnownCause() {
		replaced.Mistake = g.Headline()
	}
	for _, symptom := range slices.Concat([]Symptom{replaced}, g.OtherSymptoms) {
		if f.addsInformation(symptom) {
			f.OtherSymptoms = append(f.OtherSymptoms, symptom)
		}
	}
}

// addsInformation reports whether symptom names a place or a kind of failure that f does not list yet.
func (f *Finding) addsInformation(symptom Symptom) bool {
	if f.IsOtherMistake(symptom) {
		hasSameHandler := func(listed Symptom) bool { return listed.Handler == symptom.Handler }
		return !slices.ContainsFunc(f.OtherSymptoms, hasSameHandler)
	}
	return symptom.kind != SuspectedMistake && !f.hasSymptom(symptom.kind)
}

// hasSymptom reports whether the run of f, or one that it has replaced, shows a problem of the given kind.
func (f *Finding) hasSymptom(kind Kind) bool {
	hasKind := func(listed Symptom) bool { return listed.kind == kind }
	return f.Kind == kind || slices.ContainsFunc(f.OtherSymptoms, hasKind)
}
