package lang

import (
	"cmp"
	"fmt"
	"strings"

	"raftplay/scenarios/lang/yaml"
)

// Size limits for a scenario, in bytes.
const (
	// MaxSize is the size limit in bytes for untrusted scenarios, such as those sent to a server.
	MaxSize = 256 << 10
	// MaxFileSize is the size limit in bytes for local scenario files. It is large enough to save
	// any run.
	MaxFileSize = 8 << 20
)

// maxErrors is the maximum number of errors reported for one file.
const maxErrors = 20

// ParseError is an error at a position in a scenario file.
type ParseError struct {
	File   string
	Line   int // line number, starting at 1
	Column int // column number in characters, starting at 1
	Text   string
}

// Error formats the error as "file:line:column: text".
func (m ParseError) Error() string {
	return fmt.Sprintf("%s:%d:%d: %s", m.File, m.Line, m.Column, m.Text)
}

func (m ParseError) position() yaml.Position { return yaml.Position{Line: m.Line, Column: m.Column} }

// ErrorList holds up to 20 errors of one scenario file, in file order.
type ErrorList []ParseError

// Error returns the errors, one per line.
func (m ErrorList) Error() string {
	lines := make([]string, len(m))
	for i := range m {
		lines[i] = m[i].Error()
	}
	return strings.Join(lines, "\n")
}

// yamlReader parses the YAML of one file and collects its errors.
type yamlReader struct {
	file        string
	maxSize     int // size limit in bytes; 0 means MaxSize
	errs        ErrorList
	definitions schema // shared schema definitions; non-nil only while generating the schema

	texts      []readerText // see [yamlReader.recordText]
	unusedKeys []ParseError // see [yamlReader.warnIfUnused]
}

func (r *yamlReader) addError(at yaml.Position, format string, args ...any) {
	if !r.hasMaxErrors() {
		r.errs = append(r.errs, ParseError{r.file, max(at.Line, 1), max(at.Column, 1), formatMessage(format, args...)})
	}
}

// hasMaxErrors reports whether further errors would be discarded, so that parsing can stop.
func (r *yamlReader) hasMaxErrors() bool { return len(r.errs) >= maxErrors }

// maxMessageBytes limits the length of an error or a warning, which can quote its input.
const maxMessageBytes = 8 << 10

// formatMessage formats an error or a warning. It cuts the middle out of a message that is longer
// than maxMessageBytes, because the problem and the fix are at the two ends.
func formatMessage(format string, args ...any) string {
	return elideMiddle(fmt.Sprintf(format, args...), maxMessageBytes)
}

// elideMiddle replaces the middle of text with an ellipsis if text is longer than limit bytes.
func elideMiddle(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	kept := (limit - len("…")) / 2
	return strings.ToValidUTF8(text[:kept]+"…"+text[len(text)-kept:], "")
}

// parseYAML parses src as YAML. After a syntax or size error it returns an empty document.
func (r *yamlReader) parseYAML(src []byte) yaml.Document {
	if limit := cmp.Or(r.maxSize, MaxSize); len(src) > limit {
		start := yaml.Position{Line: 1, Column: 1}
		r.addError(start, "the file has %d bytes (a scenario may have at most %d)", len(src), limit)
		return yaml.Document{}
	}
	document, err := yaml.Parse(src)
	if err != nil {
		r.addError(err.At, "%s", err.Text)
		return yaml.Document{}
	}
	return document
}

// ParseTree parses a scenario of at most [MaxSize] bytes without interpreting its keys. If src is not
// a YAML mapping, the error is an [ErrorList] for the file with the given name.
func ParseTree(name string, src []byte) (yaml.Document, error) {
	r := yamlReader{file: name}
	document := r.parseYAML(src)
	if root := document.Root; len(r.errs) == 0 && root.Kind != yaml.Mapping {
		r.addError(root.At, "a scenario must be a mapping, not %s", root.Kind)
	}
	if len(r.errs) > 0 {
		return yaml.Document{}, r.errs
	}
	return document, nil
}
