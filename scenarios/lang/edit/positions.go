package edit

import "strings"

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
