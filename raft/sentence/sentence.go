// Package sentence converts between the clauses and the sentences of generated English text.
// For plurals and lists, use github.com/dustin/go-humanize/english.
package sentence

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Capitalize returns text with its first letter in upper case.
func Capitalize(text string) string { return mapFirst(unicode.ToUpper, text) }

// ToClause removes the final period and the initial capital of a sentence. A node's name, such
// as N-1, keeps its capital.
func ToClause(text string) string {
	text = strings.TrimSuffix(text, ".")
	if strings.HasPrefix(text, "N-") {
		return text
	}
	return mapFirst(unicode.ToLower, text)
}

// mapFirst applies mapping to the first character of text.
func mapFirst(mapping func(rune) rune, text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if first == utf8.RuneError {
		return text
	}
	return string(mapping(first)) + text[size:]
}
