// Package sanitize keeps texts that one person writes and others see what they seem to be.
// Characters that nobody sees can make two names look the same, turn the words around them
// about, or pile marks over the lines above.
package sanitize

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// mostMarks is how many marks may stand over and under one letter: pointed Hebrew with its
// accents has no more.
const mostMarks = 4

// Line reports whether a text can be a name, or another line that others see: there is
// something to see in it, nothing that cannot be seen, and no more marks than any script has.
func Line(text string) bool {
	return utf8.ValidString(text) && strings.TrimSpace(text) != "" && !strings.ContainsAny(text, breaks) && Clean(text) == text
}

// breaks are the characters between and in the lines of a longer text.
const breaks = "\n\r\t"

// Clean returns a text of one or more lines without what [Line] does not allow.
func Clean(text string) string {
	if isPlain(text) {
		return text
	}
	var out strings.Builder
	var last, joiner rune // what the marks belong to; what may join it to the next
	marks := 0
	for _, r := range text {
		switch {
		case r == utf8.RuneError, unicode.Is(unicode.Other_Default_Ignorable_Code_Point, r), r == emptyBraille:
			continue
		case r == zeroWidthNonJoiner || r == zeroWidthJoiner:
			joiner = r
			continue
		case unicode.Is(unicode.Variation_Selector, r):
			if !varies(last) || marks > 0 {
				continue
			}
			marks++
		case unicode.Is(unicode.M, r):
			if last == 0 || unicode.IsSpace(last) || marks >= mostMarks {
				continue
			}
			marks++
			if joiner != 0 && joins(last, last) {
				out.WriteRune(joiner)
			}
			joiner = 0
		case isTag(r):
			if last != blackFlag {
				continue
			}
		case unicode.IsGraphic(r) || strings.ContainsRune(breaks, r):
			if joiner != 0 && joins(last, r) {
				out.WriteRune(joiner)
			}
			last, joiner, marks = r, 0, 0
		default: // controls, also those that turn the direction of what follows
			continue
		}
		out.WriteRune(r)
	}
	return out.String()
}

const (
	zeroWidthNonJoiner = '\u200c'
	zeroWidthJoiner    = '\u200d'
	emptyBraille       = '\u2800' // looks like a space, and counts as a sign
	blackFlag          = '\U0001f3f4'
)

// isPlain reports whether a text has nothing but ASCII that can be seen.
func isPlain(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool {
		return r >= utf8.RuneSelf || r < ' ' && !strings.ContainsRune(breaks, r) || r == 0x7f
	})
}

// isTag reports whether a character tells which region a flag is of.
func isTag(r rune) bool { return r >= 0xe0020 && r <= 0xe007f }

// joining are the scripts whose letters look different where they are joined, or are not.
var joining = []*unicode.RangeTable{
	unicode.Adlam, unicode.Arabic, unicode.Balinese, unicode.Bengali, unicode.Chakma, unicode.Devanagari, unicode.Grantha, unicode.Gujarati,
	unicode.Gurmukhi, unicode.Hanifi_Rohingya, unicode.Javanese, unicode.Kannada, unicode.Khmer, unicode.Malayalam, unicode.Mandaic,
	unicode.Meetei_Mayek, unicode.Mongolian, unicode.Myanmar, unicode.Newa, unicode.Nko, unicode.Oriya, unicode.Phags_Pa, unicode.Sinhala,
	unicode.Syriac, unicode.Tamil, unicode.Telugu, unicode.Tibetan, unicode.Tirhuta,
}

// joins reports whether a joiner between two characters can be seen.
func joins(a, b rune) bool {
	return unicode.In(a, joining...) && unicode.In(b, joining...) || isEmoji(a) && isEmoji(b)
}

// isEmoji reports whether a character can be part of an emoji, such as a person or a colour of skin.
func isEmoji(r rune) bool { return unicode.In(r, unicode.So, unicode.Sk) && r > unicode.MaxLatin1 }

// varies reports whether a character has more than one look, of which a selector takes one.
func varies(r rune) bool {
	return unicode.In(r, unicode.S, unicode.Han, unicode.Mongolian, unicode.Myanmar, unicode.Phags_Pa) || strings.ContainsRune("0123456789#*‼⁉〰〽", r)
}
