package scenarios

import (
	"fmt"
	"strings"

	"github.com/goccy/go-yaml/token"
)

// span is the half-open byte range [from, to) of a file.
type span struct{ from, to int }

// tokenSpans maps each YAML token to its byte range in the file.
type tokenSpans map[*token.Token]span

// locateTokens finds the byte range of each token by matching the tokens against src in order. This
// is necessary because the YAML library reports no end positions and sometimes wrong start
// positions. It returns an error if a token does not match the source.
func locateTokens(src string, tokens token.Tokens) (tokenSpans, error) {
	found := tokenSpans{}
	at, body := 0, -1 // body is the offset where the lines of a pending block scalar start, or -1 if there is none
	for _, t := range tokens {
		if body >= 0 && t.Type == token.StringType {
			// The library may have dropped trailing spaces and the file's final newline.
			lines := strings.TrimRight(t.Origin, " \t\r\n")
			if !strings.HasPrefix(src[body:], lines) {
				return nil, fmt.Errorf("cannot locate the block scalar at line %d", lineAt(src, body))
			}
			found[t] = span{at, at} // an empty block scalar keeps this zero-length span
			if lines != "" {
				found[t] = span{body, body + len(lines)}
				at = body + len(lines)
			}
			body = -1
			continue
		}
		at += len(src[at:]) - len(strings.TrimLeft(src[at:], " \t\r\n"))
		length := tokenLength(src[at:], t)
		if length < 0 {
			return nil, fmt.Errorf("cannot locate %q in line %d", t.Value, lineAt(src, at))
		}
		found[t] = span{at, at + length}
		at += length
		if t.Type == token.LiteralType || t.Type == token.FoldedType {
			body = nextLineStart(src, at)
		}
	}
	return found, nil
}

// tokenLength returns the length in bytes of token t at the start of text, or -1 if text does not
// start with t.
func tokenLength(text string, t *token.Token) int {
	switch t.Type {
	case token.CommentType:
		if strings.HasPrefix(text, "#") {
			return len(strings.TrimRight(text[:lineEnd(text, 0)], " \t\r"))
		}
		return -1
	case token.SingleQuoteType, token.DoubleQuoteType:
		return quotedLength(text)
	}
	return plainLength(text, strings.TrimSpace(t.Value))
}

// quotedLength returns the length of the quoted scalar at the start of text, including the quotes,
// or -1 if it is not terminated.
func quotedLength(text string) int {
	for i := 1; i < len(text); i++ {
		switch {
		case text[0] == '"' && text[i] == '\\':
			i++
		case text[i] != text[0]:
		case text[0] == '\'' && strings.HasPrefix(text[i+1:], "'"):
			i++
		default:
			return i + 1
		}
	}
	return -1
}

// plainLength returns the source length of the plain scalar value at the start of text, or -1 if it
// does not match. A line break and its surrounding white space match one space in value.
func plainLength(text, value string) int {
	at := 0
	for len(value) > 0 {
		blanks := len(value) - len(strings.TrimLeft(value, " \n"))
		switch written := len(text[at:]) - len(strings.TrimLeft(text[at:], " \t\r\n")); {
		case written > 0 && blanks > 0:
			at, value = at+written, value[blanks:]
		case at < len(text) && text[at] == value[0]:
			at, value = at+1, value[1:]
		default:
			return -1
		}
	}
	return at
}

// lineStart returns the offset of the start of the line that contains the given byte offset.
func lineStart(src string, at int) int { return strings.LastIndexByte(src[:at], '\n') + 1 }

// lineEnd returns the offset of the first newline at or after the given byte offset, or len(src) if
// there is none.
func lineEnd(src string, at int) int {
	if end := strings.IndexByte(src[at:], '\n'); end >= 0 {
		return at + end
	}
	return len(src)
}

// nextLineStart returns the offset of the first line that starts after the given byte offset, or
// len(src) if there is none.
func nextLineStart(src string, at int) int { return min(lineEnd(src, at)+1, len(src)) }

// lineAt returns the 1-based number of the line that contains the given byte offset.
func lineAt(src string, at int) int { return 1 + strings.Count(src[:at], "\n") }
