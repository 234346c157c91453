package yaml

import (
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// DecodeText returns the content of a text file as UTF-8 without a byte order mark. It converts a
// file that starts with a UTF-16 byte order mark, and returns a file without a mark unchanged.
func DecodeText(src []byte) []byte {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), src)
	if err != nil {
		return src // The caller's parser reports the invalid content.
	}
	return text
}
