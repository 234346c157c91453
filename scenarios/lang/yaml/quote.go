package yaml

import (
	"regexp"
	"strconv"
)

var (
	plainScalarPattern = regexp.MustCompile(`^[A-Za-z0-9](?:[A-Za-z0-9 _./=§()-]*[A-Za-z0-9_./=§()-])?$`)
	yamlKeywordPattern = regexp.MustCompile(`^(?i:true|false|yes|no|on|off|null|y|n)$`)
	// blockScalarPattern matches text that is printable and has no leading indentation or trailing spaces.
	blockScalarPattern = regexp.MustCompile(`^[^\s\pC\pZ](?:[^\pC\p{Zl}\p{Zp}]*[^\s\pC\pZ])?(?:\n+[^\pC\p{Zl}\p{Zp}]*[^\s\pC\pZ])*\n?$`)
)

// QuoteIfNeeded formats text as a YAML scalar, quoting it unless it is safe as a plain scalar.
func QuoteIfNeeded(text string) string {
	if plainScalarPattern.MatchString(text) && !yamlKeywordPattern.MatchString(text) {
		return text
	}
	return strconv.Quote(text)
}

// FitsBlockScalar reports whether a literal block scalar preserves text exactly.
func FitsBlockScalar(text string) bool { return blockScalarPattern.MatchString(text) }
