package lang

import (
	"strings"

	"raftplay/raft/spelling"
)

// transpositions returns the words that result from swapping two adjacent bytes of name.
func transpositions(name string) []string {
	var words []string
	for i := 1; i < len(name); i++ {
		words = append(words, name[:i-1]+name[i:i+1]+name[i-1:i]+name[i+1:])
	}
	return words
}

// suggestStep is like [spelling.Suggest] for the name of a step. It also recognizes a step whose colon is
// missing, such as "crash N-1".
func suggestStep(text string) string {
	name, value, hasValue := strings.Cut(strings.Replace(text, ":", " ", 1), " ")
	hint := spelling.Suggest(text, stepNames())
	if hint == "" && hasValue {
		// Insert the value before the question mark that ends the suggestion.
		nameHint := spelling.Suggest(name, stepNames())
		return strings.Replace(nameHint, "?", ": "+strings.TrimSpace(value)+"?", 1)
	}
	return hint
}
