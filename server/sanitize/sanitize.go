// Package sanitize detects and removes invisible and misleading characters in text that one user
// writes and other users see. Such characters can make two names look identical, reverse the
// surrounding text, or stack combining marks over other lines.
//
// Use [IsValidLine] to validate a name and [Clean] to filter a longer text.
package sanitize

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxCombiningMarks is the maximum number of combining marks on one base character. Hebrew with
// vowel points and cantillation marks needs four.
const maxCombiningMarks = 4

// IsValidLine reports whether text is safe to display as a name or a single line. The text must be
// valid UTF-8, must not be blank, and must contain no line breaks, tabs or characters that [Clean]
// would remove.
func IsValidLine(text string) bool {
	if !utf8.ValidString(text) || strings.TrimSpace(text) == "" {
		return false
	}
	return !strings.ContainsAny(text, lineControls) && Clean(text) == text
}

// lineControls holds the control characters that are allowed in multiline text.
const lineControls = "\n\r\t"

// Clean returns text without invisible characters, control characters and excess combining marks.
// It preserves line breaks and tabs, and the joiners and selectors that affect how a script or an
// emoji is displayed.
func Clean(text string) string {
	if isPlainASCII(text) {
		return text
	}

	var c cleaner
	for _, r := range text {
		c.add(r)
	}
	return c.out.String()
}

// cleaner holds the state of [Clean] between characters.
type cleaner struct {
	out    strings.Builder
	base   rune // the latest base character, or 0 before the first one
	marks  int  // number of combining marks and variation selectors on base
	joiner rune // a zero-width joiner or non-joiner that has not been written yet, or 0
}

// add writes r if it has a visible effect. The order of the cases matters, because variation selectors are also
// marks, and marks and some invisible characters also count as graphic.
func (c *cleaner) add(r rune) {
	switch {
	case r == utf8.RuneError, unicode.Is(unicode.Other_Default_Ignorable_Code_Point, r), r == emptyBraille:
		// Drop invalid and invisible characters.
	case r == zeroWidthNonJoiner || r == zeroWidthJoiner:
		c.joiner = r // Its effect depends on the next character.
	case unicode.Is(unicode.Variation_Selector, r):
		if hasVariants(c.base) && c.marks == 0 {
			c.out.WriteRune(r)
			c.marks++
		}
	case unicode.Is(unicode.M, r):
		c.addMark(r)
	case isTagCharacter(r):
		if c.base == blackFlag { // Tags select the region of this flag emoji.
			c.out.WriteRune(r)
		}
	case unicode.IsGraphic(r) || strings.ContainsRune(lineControls, r):
		c.flushJoiner(r)
		c.out.WriteRune(r)
		c.base = r
		c.marks = 0
	default:
		// Drop control characters, including bidirectional overrides.
	}
}

// addMark writes a combining mark, if it has a visible base character with room for another mark.
func (c *cleaner) addMark(mark rune) {
	if c.base == 0 || unicode.IsSpace(c.base) || c.marks >= maxCombiningMarks {
		return
	}
	c.flushJoiner(c.base) // The mark belongs to the base character, which therefore decides alone.
	c.out.WriteRune(mark)
	c.marks++
}

// flushJoiner writes the pending joiner if it has an effect between the base character and next, or else drops it.
func (c *cleaner) flushJoiner(next rune) {
	if c.joiner != 0 && isJoinable(c.base, next) {
		c.out.WriteRune(c.joiner)
	}
	c.joiner = 0
}

const (
	zeroWidthNonJoiner = '\u200c'
	zeroWidthJoiner    = '\u200d'
	emptyBraille       = '\u2800' // looks like a space but is classified as a symbol
	blackFlag          = '\U0001f3f4'
)

// isPlainASCII reports whether text has only printable ASCII characters, line breaks and tabs.
func isPlainASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool {
		isPrintable := r >= ' ' && r <= '~'
		return !isPrintable && !strings.ContainsRune(lineControls, r)
	})
}

// isTagCharacter reports whether r is a Unicode tag character, which selects the region of a flag
// emoji.
func isTagCharacter(r rune) bool { return r >= 0xe0020 && r <= 0xe007f }

// joiningScripts lists the scripts in which a zero-width joiner or non-joiner changes the shape of
// letters.
var joiningScripts = []*unicode.RangeTable{
	unicode.Adlam, unicode.Arabic, unicode.Balinese, unicode.Bengali,
	unicode.Chakma, unicode.Devanagari, unicode.Grantha, unicode.Gujarati,
	unicode.Gurmukhi, unicode.Hanifi_Rohingya, unicode.Javanese, unicode.Kannada,
	unicode.Khmer, unicode.Malayalam, unicode.Mandaic,
	unicode.Meetei_Mayek, unicode.Mongolian, unicode.Myanmar, unicode.Newa,
	unicode.Nko, unicode.Oriya, unicode.Phags_Pa, unicode.Sinhala,
	unicode.Syriac, unicode.Tamil, unicode.Telugu, unicode.Tibetan, unicode.Tirhuta,
}

// isJoinable reports whether a joiner between a and b has a visible effect.
func isJoinable(a, b rune) bool {
	if unicode.In(a, joiningScripts...) && unicode.In(b, joiningScripts...) {
		return true
	}
	return isEmoji(a) && isEmoji(b)
}

// isEmoji reports whether r can be part of an emoji sequence, such as a person or a skin tone.
func isEmoji(r rune) bool { return unicode.In(r, unicode.So, unicode.Sk) && r > unicode.MaxLatin1 }

// hasVariants reports whether a variation selector can change the appearance of r.
func hasVariants(r rune) bool {
	return unicode.In(r, unicode.S, unicode.Han, unicode.Mongolian, unicode.Myanmar, unicode.Phags_Pa) ||
		strings.ContainsRune("0123456789#*‼⁉〰〽", r)
}
