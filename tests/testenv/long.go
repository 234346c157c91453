package testenv

import (
	"runtime/debug"
	"slices"
	"strings"
)

// IsLong reports whether the tests were built with the tag long, as ./check -long builds them.
// Only then may a test assert CPU time or heap size, because those vary with the machine's load.
//
// It is not a constant behind a build constraint, because almost every test imports this
// package, and the linters would compile all of them a second time for the tag.
var IsLong = hasBuildTag("long")

func hasBuildTag(tag string) bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-tags" && slices.Contains(strings.Split(s.Value, ","), tag)
	})
}
