package lang

import (
	"bytes"
	"crypto/sha256"
	"regexp"
	"slices"
)

var (
	// numberInChoice matches a number in digits or in words. It also matches the number in a node's name.
	numberInChoice = regexp.MustCompile(`(?i)\d+|\b(zero|none|one|two|three|four|five|six|seven|eight|nine|ten)\b`)
	// yesOrNo matches a choice that is only the word Yes or No.
	yesOrNo = regexp.MustCompile(`(?i)^(yes|no)\.?$`)
	// refersToOthers matches a choice that makes sense only after the other choices.
	refersToOthers = regexp.MustCompile(`(?i)^(both|neither|all of|none of)\b`)
)

// shuffleChoices puts the choices of a question in the order in which readers see them, because authors tend to put the
// correct choice in the same place. The order depends only on the prompt and the texts, so it is the same on every
// screen, and an answer can be stored as an index. Choices with a natural order keep the author's order.
func shuffleChoices(prompt string, choices []Choice) {
	if hasNaturalOrder(choices) {
		return
	}

	// The first byte of the key puts a choice such as "Both" after all others.
	sortKey := func(c Choice) []byte {
		if refersToOthers.MatchString(c.Text) {
			return []byte{1}
		}
		hash := sha256.Sum256([]byte(prompt + "\n" + c.Text))
		return append([]byte{0}, hash[:]...)
	}
	slices.SortStableFunc(choices, func(a, b Choice) int { return bytes.Compare(sortKey(a), sortKey(b)) })
}

// hasNaturalOrder reports whether the choices are Yes and No, or differ only in their numbers.
func hasNaturalOrder(choices []Choice) bool {
	var forms []string
	for _, c := range choices {
		if !refersToOthers.MatchString(c.Text) {
			// Erase the differences between numbers, and between Yes and No.
			form := numberInChoice.ReplaceAllString(c.Text, "0")
			forms = append(forms, yesOrNo.ReplaceAllString(form, "yes"))
		}
	}
	return len(slices.Compact(forms)) == 1
}
