package api

import (
	"raftplay/raft/sim"
	"raftplay/server/sanitize"
)

// ValidateActionTexts returns an error if a title or command in actions is not safe to show to
// other users; see [sanitize.IsValidLine].
func ValidateActionTexts(actions ...sim.Action) error {
	for _, a := range actions {
		texts := []string{a.Title, a.Command}
		if a.Edit != nil {
			for _, entry := range a.Edit.Append {
				texts = append(texts, entry.Command)
			}
		}
		for _, text := range texts {
			if text != "" && !sanitize.IsValidLine(text) {
				return Errorf(Refused, "%+.100q contains invisible characters or too many combining marks; remove them",
					text)
			}
		}
	}
	return nil
}
