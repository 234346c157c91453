package yaml

import (
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// scalarContext is a set of flags that determines which characters end a plain (unquoted) scalar.
type scalarContext uint8

const (
	inBlock   scalarContext = 1 << iota // outside brackets and braces
	flowEntry                           // a key or a list item in brackets or braces
	flowValue                           // the value after a colon in brackets or braces
	inBraces                            // set in addition to flowEntry or flowValue if braces enclose the scalar
)

// parseScalar parses a quoted or plain scalar. A plain scalar continues on the following lines that
// are indented by more than parent columns.
func (p *parser) parseScalar(context scalarContext, parent int) Value {
	v := Value{At: p.position(), Kind: Scalar, Span: Span{From: p.at, To: p.at}}
	c := p.peek()
	isDirective := c == '%' && p.indent == 0
	isComplexKey := c == '?' && isBlank(p.byteAt(p.at+1))

	switch {
	case c == '"' || c == '\'':
		v.Text = p.readQuoted()
		v.To = p.at
	case c == '&' || c == '*':
		p.fail(v.At,
			"a key cannot start with an anchor (&) or an alias (*): to add the keys of an alias, write <<: *name")
	case c == '!' || isDirective || isComplexKey:
		p.fail(v.At,
			"tags (!), directives (%%) and complex keys (?) are not allowed: put the value in quotes if it is text")
	case p.atIndicator('-'):
		p.fail(v.At,
			"invalid YAML: a list item cannot start here: put it on its own line below a key, or put the text in quotes")
	case p.atEnd():
		// There is nothing to read, as is also the case after an error.
	case strings.IndexByte("@`|>[]{", c) >= 0 || p.endsPlain(context, onFirstLine):
		p.fail(v.At, "invalid YAML: unexpected \"%c\": put the value in quotes if it is text", c)
	default:
		v.Text, v.To = p.readPlain(context, parent)
		switch v.Text {
		case "~", "null", "Null", "NULL":
			v.Kind = Empty
			v.Text = ""
		}
	}
	v.Text = replaceInvalidUTF8(v.Text)
	return v
}

// replaceInvalidUTF8 replaces each byte of text that is not valid UTF-8 with U+FFFD.
func replaceInvalidUTF8(text string) string { return strings.Map(func(c rune) rune { return c }, text) }

// These are the values of the parameter continued of [parser.endsPlain].
const (
	onFirstLine = false
	onLaterLine = true
)

// endsPlain reports whether the next byte ends the current line of a plain scalar. continued is
// true if the scalar started on an earlier line.
//
// In braces, the rules for a colon are more lenient than YAML's, because stored scenarios rely on
// them: a key needs no space after its colon, and the first line of a value may contain ": ".
func (p *parser) endsPlain(context scalarContext, continued bool) bool {
	switch p.peek() {
	case '\n', '\r':
		return true
	case '#':
		return p.at > 0 && isSpace(p.src[p.at-1])
	case ',', '[', ']', '{':
		return context != inBlock
	case '}':
		return context&inBraces != 0
	case ':':
		if context == flowEntry|inBraces {
			return p.byteAt(p.at+1) != '/' // A colon before a slash, as in a URL, is text.
		}
		isFirstLineOfBracedValue := context == flowValue|inBraces && !continued
		return p.atIndicator(':') && !isFirstLineOfBracedValue
	}
	return false
}

// readPlain reads a plain scalar, and returns its text and the offset of its end. It reads a tab as
// a space.
// The scalar continues on the following lines that are indented by more than parent columns.
func (p *parser) readPlain(context scalarContext, parent int) (text string, end int) {
	var earlier []byte // the text of the lines before the current one
	for {
		from := p.at
		p.skipPlainLine(context, earlier != nil)
		line := strings.TrimRight(p.src[from:p.at], " \t")

		// Look ahead on a copy, because the parser must stay here if the scalar ends.
		next := *p
		breaks := next.skipWhiteSpace()
		atIndentedLine := breaks > 0 && next.indent > parent
		if !atIndentedLine || next.atDocumentEnd() || next.endsPlain(context, onLaterLine) {
			text = strings.ReplaceAll(string(earlier)+line, "\t", " ")
			return text, from + len(line)
		}

		*p = next
		earlier = append(earlier, line...)
		earlier = appendFolded(earlier, breaks)
	}
}

// skipPlainLine moves past the part of a plain scalar that is on the current line. continued is true if the
// scalar started on an earlier line.
func (p *parser) skipPlainLine(context scalarContext, continued bool) {
	from := p.at
	for {
		if context&flowValue != 0 {
			p.checkMissingComma(from)
		}
		if p.endsPlain(context, continued) {
			return
		}
		p.at++
	}
}

// checkMissingComma fails if the parser, while reading a value, is at a colon that looks like the end
// of a key. The parameter from is the offset at which the value's text starts on the current line.
func (p *parser) checkMissingComma(from int) {
	if p.peek() != ':' || strings.IndexByte(" \t\r\n,[]{}", p.byteAt(p.at+1)) < 0 {
		return
	}

	// The suspected key is the last word before the colon, and the error points to its start.
	text := strings.TrimRight(p.src[from:p.at], " \t")
	keyStart := strings.LastIndexAny(text, " \t") + 1
	key := text[keyStart:]
	at := p.position()
	at.Column -= utf8.RuneCountInString(p.src[from+keyStart : p.at])

	const format = "invalid YAML: %.40q looks like a key: add a comma before it, or put the whole value in quotes if it is text"
	p.fail(at, format, key+":")
}

// appendFolded appends the text that consecutive line breaks stand for. A single break is a space,
// and each further break is a newline.
func appendFolded(text []byte, breaks int) []byte {
	if breaks == 1 {
		return append(text, ' ')
	}
	return appendNewlines(text, breaks-1)
}

func appendNewlines(text []byte, n int) []byte {
	for range n {
		text = append(text, '\n')
	}
	return text
}

// readQuoted reads a scalar in single or double quotes and returns its text.
func (p *parser) readQuoted() string {
	start := p.position()
	quote := p.peek()
	p.at++

	var text []byte
	for !p.atDocumentEnd() {
		switch c := p.peek(); {
		case isSpace(c):
			from := p.at
			breaks := p.skipWhiteSpace()
			if breaks > 0 {
				text = appendFolded(text, breaks)
			} else {
				text = append(text, p.src[from:p.at]...)
			}
		case c == '\\' && quote == '"':
			text = p.appendEscape(text)
		case c != quote:
			text = append(text, c)
			p.at++
		case quote == '\'' && p.byteAt(p.at+1) == '\'': // Two single quotes stand for one.
			text = append(text, c)
			p.at += 2
		default: // This is the closing quote.
			p.at++
			return string(text)
		}
	}

	style := "single"
	if quote == '"' {
		style = "double"
	}
	p.fail(start, "invalid YAML: the %s-quoted text has no closing quote", style)
	return ""
}

// escapedRunes maps the character after a backslash to the character that the two stand for.
var escapedRunes = map[byte]rune{
	'0': 0, 'a': '\a', 'b': '\b', 't': '\t', '\t': '\t', 'n': '\n', 'v': '\v', 'f': '\f', 'r': '\r', 'e': 0x1b,
	' ': ' ', '"': '"', '/': '/', '\\': '\\', 'N': 0x85, '_': 0xa0, 'L': 0x2028, 'P': 0x2029,
}

// escapeDigits maps the letter of a numeric escape sequence to its number of hexadecimal digits.
var escapeDigits = map[byte]int{'x': 2, 'u': 4, 'U': 8}

// appendEscape reads the escape sequence at the current offset and appends its value to text.
func (p *parser) appendEscape(text []byte) []byte {
	next := p.byteAt(p.at + 1)
	if isBreak(next) { // An escaped line break is dropped, but the empty lines after it are kept.
		p.at++
		breaks := p.skipWhiteSpace()
		return appendNewlines(text, breaks-1)
	}
	if c, known := escapedRunes[next]; known {
		p.at += 2 // Skip the backslash and its character.
		return utf8.AppendRune(text, c)
	}

	// As in JSON, two escapes can form a UTF-16 surrogate pair.
	c := p.readNumericEscape()
	if utf16.IsSurrogate(c) && strings.HasPrefix(p.src[p.at:], `\u`) {
		c = utf16.DecodeRune(c, p.readNumericEscape())
	}
	return utf8.AppendRune(text, c)
}

// readNumericEscape reads an escape sequence such as \x41 or \u0041, and returns its character.
func (p *parser) readNumericEscape() rune {
	// An unknown letter has no digits, which ParseUint rejects. A number of 31 bits fits in a rune.
	start := p.at + len(`\x`)
	end := start + escapeDigits[p.byteAt(p.at+1)]
	if end <= len(p.src) {
		if code, err := strconv.ParseUint(p.src[start:end], 16, 31); err == nil {
			p.at = end
			return rune(code)
		}
	}
	p.fail(p.position(), `invalid YAML: unknown escape sequence: write \\ for a backslash, or use single quotes`)
	return utf8.RuneError
}

// parseBlockScalar parses a literal (|) or folded (>) scalar, whose lines are indented by more than
// parent columns.
func (p *parser) parseBlockScalar(parent int) Value {
	v := Value{At: p.position(), Kind: Scalar, Span: Span{From: p.at}}
	folded := p.peek() == '>'
	chomping, indent := p.readBlockHeader(parent)
	v.To = p.at
	v.Header = v.Span

	p.skipBlanks()
	p.skipComment()
	if !isBreak(p.peek()) {
		p.fail(p.position(), "invalid YAML: the text of a block must start on the line after \"%c\"", p.src[v.From])
	}

	// The chomping indicator keeps all final line breaks ('+'), none ('-'), or by default one.
	text, finalBreaks := p.readBlockLines(&v.Span, parent, indent, folded)
	if chomping == '+' {
		text = appendNewlines(text, finalBreaks)
	} else if chomping != '-' && len(text) > 0 {
		text = appendNewlines(text, min(finalBreaks, 1))
	}
	v.Text = replaceInvalidUTF8(string(text))
	return v
}

// unknownIndent is the indentation of a block scalar until its header or its first line of text sets it.
const unknownIndent = -1

// readBlockLines reads the lines of a block scalar, and extends span to the last visible character. If indent is
// unknown, the first line of text sets it, provided that it exceeds parent. If folded is true, adjacent lines are
// joined. The results are the text and the number of line breaks that follow it.
func (p *parser) readBlockLines(span *Span, parent, indent int, folded bool) (text []byte, breaks int) {
	breaks = -1 // The break that ends the header does not count.
	previousFolds := false
	for p.skipBreak() {
		breaks++
		hasOnlySpaces := isBreak(p.byteAt(p.lineStart + p.indent))
		isEmpty := hasOnlySpaces && (indent == unknownIndent || p.indent <= indent)
		if isEmpty {
			p.at += p.indent
			continue
		}

		if indent == unknownIndent && p.indent > parent {
			indent = p.indent
		}
		leavesBlock := indent == unknownIndent || p.indent < indent || p.atMarker()
		if leavesBlock {
			break
		}

		p.skipToBreak()
		line := p.src[p.lineStart+indent : p.at]
		folds := folded && !isBlank(line[0]) // A line with extra indentation keeps the breaks around it.
		if previousFolds && folds {
			text = appendFolded(text, breaks)
		} else {
			text = appendNewlines(text, breaks)
		}
		text = append(text, line...)
		breaks = 0
		previousFolds = folds

		if visible := strings.TrimRight(line, " \t"); visible != "" {
			span.To = p.lineStart + indent + len(visible)
		}
	}
	return text, breaks
}

// readBlockHeader reads the header of a block scalar, such as "|2-". It returns the chomping
// indicator ('+', '-' or 0) and the indentation of the text, which is unknownIndent if the header has none.
func (p *parser) readBlockHeader(parent int) (chomping byte, indent int) {
	indent = unknownIndent
	for {
		p.at++ // Skip the "|" or ">", or the previous indicator.
		switch c := p.peek(); {
		case chomping == 0 && (c == '+' || c == '-'):
			chomping = c
		case indent == unknownIndent && '1' <= c && c <= '9':
			indent = max(parent, 0) + int(c-'0')
		default:
			return chomping, indent
		}
	}
}
