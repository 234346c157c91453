package trace

import (
	"bytes"
	"encoding/json"
	"testing"
)

// Encoded strings decode to the original text and are safe to embed in HTML.
func TestJSONStringsRoundTripAndAreHTMLSafe(t *testing.T) {
	for r := range rune(0x2100) {
		b := appendJSONString(nil, string(r))
		var decoded string
		if err := json.Unmarshal(b, &decoded); err != nil || decoded != string(r) {
			t.Errorf("%q is encoded as %s and decoded as %q (error %v)", r, b, decoded, err)
		}
		if bytes.ContainsAny(b, "<>&\u2028\u2029") {
			t.Errorf("%q is not escaped", r)
		}
	}
}
