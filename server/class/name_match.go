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

// plainLetters spells the letters that Unicode does not decompose into a base letter and an
// accent, and drops apostrophes.
var plainLetters = strings.NewReplacer(
	"ø", "o", "ł", "l", "đ", "d", "ð", "d", "ı", "i", "æ", "ae", "œ", "oe", "þ", "th",
	"'", "", "’", "", "ʻ", "",
)

// splitName returns the words of a name, without case, accents and punctuation.
func splitName(name string) []string {
	dropAccent := func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}
	isSeparator := func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) }

	decomposed := norm.NFKD.String(cases.Fold().String(name)) // Each accent becomes a character of its own.
	plain := plainLetters.Replace(strings.Map(dropAccent, decomposed))
	return strings.FieldsFunc(plain, isSeparator)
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
	letters := utf8.RuneCountInString(strings.Join(enteredWords, ""))
	if letters < 2 { // An initial alone is not a name.
		return false
	}
	if spellsName(enteredWords, listedWords) || spellsName(listedWords, enteredWords) {
		return true
	}

	isSame := func(a, b string) bool { return a == b }
	extra, omitted := removePairs(enteredWords, listedWords, isSame)
	if len(extra) > maxExtraNameParts {
		return false
	}

	// Either name may have words that the other lacks, but if both do, the names conflict.
	isAbbreviation := func(a, b string) bool { return abbreviates(a, b) || abbreviates(b, a) }
	extra, omitted = removePairs(extra, omitted, isAbbreviation)
	if len(extra) > 0 && len(omitted) > 0 {
		return false
	}

	identifying := listIdentifyingWords(listed)
	_, unshared := removePairs(enteredWords, identifying, isSame)
	shared := len(identifying) - len(unshared)
	return shared >= 2
}

// removePairs pairs each word of a with the first unpaired word of b that matches it, and returns the words of
// each list that are left over. It modifies neither list.
func removePairs(a, b []string, matches func(a, b string) bool) (restOfA, restOfB []string) {
	restOfB = slices.Clone(b)
	for _, word := range a {
		i := slices.IndexFunc(restOfB, func(other string) bool { return matches(word, other) })
		if i < 0 {
			restOfA = append(restOfA, word)
		} else {
			restOfB = slices.Delete(restOfB, i, i+1)
		}
	}
	return restOfA, restOfB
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
