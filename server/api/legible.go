package api

import (
	"raftplay/raft/sim"
	"raftplay/server/sanitize"
)

// CheckTexts returns an error that names a text of the actions that others could not read as
// it is, see [sanitize.Line].
func CheckTexts(actions ...sim.Action) error {
	for _, a := range actions {
		texts := []string{a.Title, a.Command}
		if a.Edit != nil {
			for _, entry := range a.Edit.Append {
				texts = append(texts, entry.Command)
			}
		}
		for _, text := range texts {
			if text != "" && !sanitize.Line(text) {
				return Errorf(Impossible, "%+.100q has characters that nobody sees, or too many marks on a letter: write it without them", text)
			}
		}
	}
	return nil
}
