package yaml

import (
	"bytes"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// DecodeText returns the content of a text file in the same form on every system: as UTF-8 without a byte
// order mark, with LF in place of CRLF.
func DecodeText(src []byte) []byte {
	return bytes.ReplaceAll(toUTF8(src), []byte("\r\n"), []byte("\n"))
}

// toUTF8 removes a byte order mark. It converts a file that starts with a UTF-16 byte order mark, and returns
// a file without a mark unchanged.
func toUTF8(src []byte) []byte {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), src)
	if err != nil {
		return src // The caller's parser reports the invalid content.
	}
	return text
}
