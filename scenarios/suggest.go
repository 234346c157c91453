package scenarios

import (
	"fmt"
	"strings"

	"github.com/agnivade/levenshtein"
)

// Suggest returns a hint to append to an error about a misspelled word, such as " (did you mean
// preVote?)". It returns "" if none of names is similar to word.
func Suggest(word string, names []string) string {
	found, minDistance := "", (len(word)+1)/3+1
	for _, name := range names {
		if d := levenshtein.ComputeDistance(strings.ToLower(word), strings.ToLower(name)); d < minDistance {
			found, minDistance = name, d
		}
	}
	if found == "" {
		return ""
	}
	return fmt.Sprintf(" (did you mean %s?)", found)
}
