package bugfinder

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// This file decides whether a finding shows a bug that an earlier check saved. A bug is a cause in a function. If the
// evidence leaves the question open, the finding counts as new, and the saved bug is neither fixed nor still failing.

func (saved Saved) signature() string { return cmp.Or(saved.Signature, saved.ID) }

func (saved Saved) hasUnknownCause() bool { return saved.signature() == string(saved.Kind) }

// isInOtherFunction reports whether the functions of both findings are known and differ.
func (saved Saved) isInOtherFunction(now Saved) bool {
	return saved.Function != "" && now.Function != "" && saved.Function != now.Function
}

// panicSignature holds the hashes from which [search.identify] builds the ID of an unexplained panic.
type panicSignature struct{ function, message, statement string }

var panicSignaturePattern = regexp.MustCompile(`^panic-(\w+)-(\w+)\.(\w+)$`)

// parsePanic reports whether saved is an unexplained panic, and returns its hashes.
func (saved Saved) parsePanic() (panicSignature, bool) {
	match := panicSignaturePattern.FindStringSubmatch(saved.signature())
	if match == nil {
		return panicSignature{}, false
	}
	return panicSignature{function: match[1], message: match[2], statement: match[3]}, true
}

// isSameAs reports whether now, a finding from any run, has the saved cause in the saved function.
func (saved Saved) isSameAs(now Saved) bool {
	if saved.signature() != now.signature() || saved.hasUnknownCause() {
		return false
	}
	if _, isPanic := saved.parsePanic(); isPanic {
		return true // The signature includes the function.
	}
	return saved.Function != "" && saved.Function == now.Function
}

// mayBeSameAs reports whether nothing rules out that now shows the saved bug.
func (saved Saved) mayBeSameAs(now Saved) bool {
	if saved.hasUnknownCause() || now.hasUnknownCause() {
		return saved.Kind == now.Kind
	}
	return saved.isAbout(now.signature()) && !saved.isInOtherFunction(now)
}

// panicsLike reports whether both findings are unexplained panics with one message in one function.
func (saved Saved) panicsLike(now Saved) bool {
	before, wasPanic := saved.parsePanic()
	after, isPanic := now.parsePanic()
	after.statement = before.statement
	return wasPanic && isPanic && before == after
}

// recursInOwnSchedule reports whether f, which the schedule of saved has led to, shows the saved bug. The
// shared schedule is evidence that other runs lack, so the bug is recognized even if its line was edited or
// its function was renamed.
func (s *search) recursInOwnSchedule(saved Saved, f *Finding) bool {
	now := f.Saved
	if saved.isSameAs(now) || saved.panicsLike(now) {
		return true
	}

	if saved.FaultyMove != now.FaultyMove {
		return false
	}
	if saved.isInOtherFunction(now) && s.hasFunction(f.Handler(), saved.Function) {
		return false // The saved function was not renamed.
	}

	before, wasPanic := saved.parsePanic()
	after, isPanic := now.parsePanic()
	if wasPanic && isPanic {
		return before.message == after.message && before.statement == after.statement
	}
	return saved.signature() == now.signature()
}

var callPattern = regexp.MustCompile(`([\pL\d_]+)\(`)

// hasFunction reports whether the file that position names declares or calls the function with the given hash.
func (s *search) hasFunction(position, hash string) bool {
	lines, _ := s.readSource(position)
	calls := callPattern.FindAllStringSubmatch(strings.Join(lines, "\n"), -1)
	return slices.ContainsFunc(calls, func(call []string) bool { return hashFunction(call[1]) == hash })
}

// isRepresentedBy reports whether old still fails, and now is the clearer run that the search reports for it. One bug
// can be diagnosed as several related causes, and a function that panics can have several callers.
func (old *Retried) isRepresentedBy(now Saved) bool {
	if !old.StillFailing || old.isInOtherFunction(now) {
		return false
	}
	return old.isAbout(now.signature()) || old.panicsLike(now)
}

// assignSavedIDs gives each finding that shows a saved bug the ID of that bug, and every other finding an ID that no
// saved bug has. A saved bug does not count as fixed if one of the other findings may show it.
func (s *search) assignSavedIDs() {
	s.retractFixed()

	// An exact match takes precedence over a finding that only stands for the saved bug.
	savedIDs := make([]string, len(s.result.Findings))
	s.matchSaved(savedIDs, (*Retried).isSameAs)
	s.matchSaved(savedIDs, (*Retried).isRepresentedBy)

	for i, id := range savedIDs {
		f := &s.result.Findings[i]
		if id == "" {
			s.doubtFixes(f)
			id = s.chooseUnusedID(f.ID)
		}
		f.ID = id
		f.Saved.ID = id
	}
}

// matchSaved pairs each saved bug that has no finding yet with the first finding that shows it. savedIDs holds the ID
// of the bug that each finding is paired with, or "" for none.
func (s *search) matchSaved(savedIDs []string, shows func(*Retried, Saved) bool) {
	findings := s.result.Findings
	for i := range s.result.Retried {
		old := &s.result.Retried[i]
		match := slices.IndexFunc(findings, func(f Finding) bool { return shows(old, f.Saved) })
		if match < 0 || slices.Contains(savedIDs, old.ID) {
			continue
		}

		if savedIDs[match] == "" {
			savedIDs[match] = old.ID
		} else if old.isSameAs(findings[match].Saved) {
			old.IsObsolete = true // Another saved finding has the same bug.
		}
	}
}

// doubtFixes makes each fixed finding inconclusive if the new finding f may show the same bug.
func (s *search) doubtFixes(f *Finding) {
	for i := range s.result.Retried {
		old := &s.result.Retried[i]
		isFixed := !old.StillFailing && old.Doubt == ""
		if isFixed && old.mayBeSameAs(f.Saved) {
			s.revise(old, Retried{Saved: old.Saved, Doubt: "a new finding may have the same cause"})
		}
	}
}

// chooseUnusedID returns signature, with a number appended if a saved finding has that ID.
func (s *search) chooseUnusedID(signature string) string {
	id := signature
	hasID := func(saved Saved) bool { return saved.ID == id }
	for n := 2; slices.ContainsFunc(s.opts.Saved, hasID); n++ {
		id = fmt.Sprintf("%s-%d", signature, n)
	}
	return id
}
