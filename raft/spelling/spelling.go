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
	const (
		lettersPerTypo = 3
		lengthMargin   = 4 // A word may be this much longer than twice the name.
	)

	hint := ""
	maxDistance := (len(word) + 1) / lettersPerTypo // Adding 1 rounds to the nearest number.
	for _, name := range names {
		// Such a word cannot be a misspelling of name, and is expensive to compare.
		isTooLong := len(word) > 2*len(name)+lengthMargin
		if isTooLong {
			continue
		}

		distance := editDistance(strings.ToLower(word), strings.ToLower(name))
		if distance <= maxDistance {
			hint = fmt.Sprintf(" (did you mean %s?)", name)
			maxDistance = distance - 1 // Only a closer name replaces this one.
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
	const (
		maxWordBytes = 64 // maxWordBytes bounds the cost of a comparison.
		maxResults   = 3
	)
	word = strings.ToLower(word[:min(len(word), maxWordBytes)])

	// A score is the percentage of bytes that differ, plus 100 if the name does not contain word.
	scores := map[string]int{}
	for _, name := range names {
		lower := strings.ToLower(name)
		scores[name] = 100 * editDistance(word, lower) / max(len(word), len(lower))
		if !strings.Contains(lower, word) {
			scores[name] += 100
		}
	}

	byScore := func(a, b string) int { return cmp.Compare(scores[a], scores[b]) }
	ranked := slices.SortedStableFunc(slices.Values(names), byScore)
	return ranked[:min(len(ranked), maxResults)]
}

// editDistance returns the number of insertions, deletions, substitutions and swaps of adjacent
// bytes that turn a into b.
func editDistance(a, b string) int {
	// row[j] is the distance from a[:i] to b[:j]. previous and older are the rows for i-1 and i-2.
	row := make([]int, len(b)+1)
	previous := make([]int, len(b)+1)
	older := make([]int, len(b)+1)

	for i := range len(a) + 1 {
		older, previous, row = previous, row, older // The oldest row's buffer is reused.
		for j := range row {
			switch {
			case i == 0 || j == 0:
				row[j] = i + j // One string is empty, so the distance is the length of the other.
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
