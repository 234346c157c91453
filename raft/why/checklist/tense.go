package checklist

import (
	"cmp"
	"regexp"
	"strings"
)

// pastForms maps the words of [raft.NoteKinds] that depend on the tense to their past forms.
var pastForms = map[string]string{
	"aborts": "aborted", "accepts": "accepted", "acknowledges": "acknowledged", "adopts": "adopted",
	"answers": "answered", "appends": "appended", "are": "were", "asks": "asked", "becomes": "became", "can": "could",
	"cancels": "canceled", "cannot": "could not", "claims": "claimed", "commits": "committed",
	"conflicts": "conflicted", "counts": "counted", "crashes": "crashed", "deletes": "deleted", "discards": "discarded",
	"does": "did", "ends": "ended", "enters": "entered", "excludes": "excluded", "expects": "expected",
	"expires": "expired", "extends": "extended", "fails": "failed", "flushes": "flushed", "follow": "followed",
	"gives": "gave", "has": "had", "have": "had", "ignores": "ignored", "installs": "installed", "is": "was",
	"keeps": "kept", "lacks": "lacked", "learns": "learned", "limits": "limited", "loses": "lost", "lowers": "lowered",
	"makes": "made", "may": "might", "moves": "moved", "needs": "needed", "notifies": "notified", "now": "then",
	"opens": "opened", "participates": "participated", "passes": "passed", "promotes": "promoted",
	"receives": "received", "recognizes": "recognized", "records": "recorded", "redirects": "redirected",
	"rejects": "rejected", "remains": "remained", "replaces": "replaced", "reports": "reported",
	"requests": "requested", "resets": "reset", "responds": "responded", "restarts": "restarted", "resumes": "resumed",
	"retains": "retained", "retries": "retried", "returns": "returned", "sees": "saw", "sends": "sent",
	"serves": "served", "sets": "set", "shuts": "shut", "skips": "skipped", "starts": "started", "stays": "stayed",
	"steps": "stepped", "stops": "stopped", "switches": "switched", "takes": "took", "tells": "told", "times": "timed",
	"votes for": "voted for", "waits": "waited", "will": "would", "wins": "won",

	// The simple past would claim that these have ended.
	"brings": "began to bring", "defers": "was deferring", "holds": "was holding", "lasts": "was to last",
	"replicates": "began to replicate",
}

// noteWord matches a possible key of pastForms. The word "votes" is a noun unless "for" follows it.
var noteWord = regexp.MustCompile(`votes for|[\w-]+`)

// toPastTense converts the text of a note to the past tense. A final clause about Raft itself keeps its tense, because
// it is true at any time. testdata/past-notes.txt shows the result for every note.
func toPastTense(text string) string {
	event, _, _ := strings.Cut(text, " Raft ")
	past := noteWord.ReplaceAllStringFunc(event, func(word string) string { return cmp.Or(pastForms[word], word) })
	return past + text[len(event):]
}
