package class

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// maxExtraNameParts is the number of words that a student can add to the name on the roster. It keeps
// a guess from consisting of many common names.
const maxExtraNameParts = 2

// nameParticles are words that are too common as prefixes of family names to identify a student.
var nameParticles = strings.Fields("al bin da das de del della den der di dos du el ibn la las los van von")

// plainLetters spells the letters that Unicode does not decompose into a base letter and an accent, and drops apostrophes.
var plainLetters = strings.NewReplacer("ø", "o", "ł", "l", "đ", "d", "ð", "d", "ı", "i", "æ", "ae", "œ", "oe", "þ", "th", "'", "", "’", "", "ʻ", "")

// splitName returns the words of a name, without case, accents and punctuation.
func splitName(name string) []string {
	name = strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, norm.NFKD.String(cases.Fold().String(name)))
	return strings.FieldsFunc(plainLetters.Replace(name), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
}

// listIdentifyingWords returns the words of a name on the roster, without initials, suffixes and particles.
// It keeps a word such as Das or Du if its position shows that it is a name of its own.
func listIdentifyingWords(listed string) []string {
	words := slices.DeleteFunc(splitName(listed), isSuffix)
	beforeComma, _, _ := strings.Cut(listed, ",")
	wordsBeforeComma := len(slices.DeleteFunc(splitName(beforeComma), isSuffix))
	standsAlone := func(i int) bool {
		if len(words) <= 2 { // "Du Wei"
			return true
		}
		if wordsBeforeComma < len(words) { // "Das, Priya Kumari", but not "Neves, Maria das"
			return i == 0 && wordsBeforeComma == 1
		}
		return i == len(words)-1 && !isParticle(words[i-1]) // "Priya Kumari Das", but not "Berg Jan van der"
	}
	var identifying []string
	for i, word := range words {
		isPrefix := isParticle(word) && !standsAlone(i)
		if !isPrefix && !isInitial(word) {
			identifying = append(identifying, word)
		}
	}
	return identifying
}

// matchesRosterName reports whether the name that a student has entered is the listed one, ignoring order,
// case, accents and punctuation. Either name can omit or abbreviate parts, provided that the two share
// two identifying words. A single word is too easy to guess.
func matchesRosterName(entered, listed string) bool {
	enteredWords, listedWords := splitName(entered), splitName(listed)
	if utf8.RuneCountInString(strings.Join(enteredWords, "")) < 2 {
		return false
	}
	if spellsName(enteredWords, listedWords) || spellsName(listedWords, enteredWords) {
		return true
	}
	identifying := listIdentifyingWords(listed)
	shared, extra := 0, []string{}
	for _, word := range enteredWords {
		i := slices.Index(listedWords, word)
		if i < 0 {
			extra = append(extra, word)
			continue
		}
		listedWords = slices.Delete(listedWords, i, i+1)
		if j := slices.Index(identifying, word); j >= 0 {
			identifying = slices.Delete(identifying, j, j+1)
			shared++
		}
	}
	if len(extra) > maxExtraNameParts {
		return false
	}
	unexplained := 0
	for _, word := range extra {
		i := slices.IndexFunc(listedWords, func(other string) bool { return abbreviates(word, other) || abbreviates(other, word) })
		if i < 0 {
			unexplained++
			continue
		}
		listedWords = slices.Delete(listedWords, i, i+1)
	}
	hasConflict := unexplained > 0 && len(listedWords) > 0
	return shared >= 2 && !hasConflict
}

// spellsName reports whether words, starting from any one of them, have the same letters as name. Spaces
// do not count, because many names are written both with and without them.
func spellsName(words, name []string) bool {
	for i := range words {
		if strings.Join(slices.Concat(words[i:], words[:i]), "") == strings.Join(name, "") {
			return true
		}
	}
	return false
}

func isInitial(word string) bool { return utf8.RuneCountInString(word) == 1 }

func isParticle(word string) bool { return slices.Contains(nameParticles, word) }

func isSuffix(word string) bool { return word == "jr" || word == "sr" }

func abbreviates(initial, word string) bool {
	return isInitial(initial) && strings.HasPrefix(word, initial)
}
