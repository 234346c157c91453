package httpio

import "fmt"

// Limits on the shape of a JSON request body or frame. No valid request comes close to them.
const (
	maxJSONDepth    = 32
	maxJSONValues   = 32 << 10
	maxJSONKeyBytes = 1024
)

// checkJSONLimits returns an error if text exceeds a limit. It allocates nothing, and
// leaves syntax errors for the decoder to report.
func checkJSONLimits(text []byte) error {
	var depth, values int
	var stringStart, stringEnd int // offsets of the quotes around the latest string
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '"':
			stringStart = i
			stringEnd = findClosingQuote(text, stringStart)
			i = stringEnd
		case ':': // The latest string was a key.
			if size := stringEnd - stringStart - 1; size > maxJSONKeyBytes {
				return fmt.Errorf("the key at offset %d has %d bytes (maximum %d)", stringStart, size, maxJSONKeyBytes)
			}
		case '[', '{':
			depth++
			values++ // This counts the first element, and each comma counts one more.
		case ']', '}':
			depth--
		case ',':
			values++
		}

		if depth > maxJSONDepth {
			return fmt.Errorf("values are nested more than %d levels deep at offset %d", maxJSONDepth, i)
		}
		if values > maxJSONValues {
			return fmt.Errorf("there are more than %d values before offset %d", maxJSONValues, i)
		}
	}
	return nil
}

// findClosingQuote returns the offset of the quote that ends the JSON string whose opening quote is at start. The
// result is at least len(text) if the string does not end.
func findClosingQuote(text []byte, start int) int {
	i := start + 1
	for i < len(text) && text[i] != '"' {
		if text[i] == '\\' {
			i++ // Skip the escaped character, which may be a quote.
		}
		i++
	}
	return i
}
