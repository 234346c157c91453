// Package spelling finds the names that a user may have meant by a misspelled word. It ignores case.
package spelling

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Suggest returns a hint to append to an error about a misspelled word, such as " (did you mean
// preVote?)". It returns "" if none of names is similar to word.
func Suggest(word string, names []string) string {
	hint, minDistance := "", (len(word)+1)/3+1
	for _, name := range names {
		if len(word) > 2*len(name)+4 { // too long to be a misspelling, and expensive to compare
			continue
		}
		if d := editDistance(strings.ToLower(word), strings.ToLower(name)); d < minDistance {
			hint, minDistance = fmt.Sprintf(" (did you mean %s?)", name), d
		}
	}
	return hint
}

// SuggestOrList is like [Suggest], but the hint lists all names if none is similar to word.
func SuggestOrList[Name ~string](word Name, names []Name) string {
	texts := make([]string, len(names))
	for i, name := range names {
		texts[i] = string(name)
	}
	return cmp.Or(Suggest(string(word), texts), ": use one of "+strings.Join(texts, ", "))
}

// Nearest returns the three names that are most similar to word, best first. Names that contain word
// come before all others.
func Nearest(word string, names []string) []string {
	word = strings.ToLower(word[:min(len(word), 64)])
	scores := map[string]int{}
	for _, name := range names {
		lower := strings.ToLower(name)
		if scores[name] = 100 * editDistance(word, lower) / max(len(word), len(lower)); !strings.Contains(lower, word) {
			scores[name] += 100
		}
	}
	return slices.SortedStableFunc(slices.Values(names), func(a, b string) int { return cmp.Compare(scores[a], scores[b]) })[:min(len(names), 3)]
}

// editDistance returns the number of insertions, deletions, substitutions and swaps of adjacent
// bytes that turn a into b.
func editDistance(a, b string) int {
	older, previous, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for i := range len(a) + 1 {
		older, previous, row = previous, row, older
		for j := range row {
			switch {
			case i == 0 || j == 0:
				row[j] = i + j
			case a[i-1] == b[j-1]:
				row[j] = previous[j-1]
			case endsWithSwap(a[:i], b[:j]):
				row[j] = 1 + min(older[j-2], previous[j], row[j-1])
			default:
				row[j] = 1 + min(previous[j-1], previous[j], row[j-1])
			}
		}
	}
	return row[len(b)]
}

// endsWithSwap reports whether a and b end with the same two bytes in opposite order.
func endsWithSwap(a, b string) bool {
	i, j := len(a), len(b)
	if i < 2 || j < 2 {
		return false
	}
	return a[i-1] == b[j-2] && a[i-2] == b[j-1]
}
