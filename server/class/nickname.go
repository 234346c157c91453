package class

import (
	"strconv"
	"strings"
	"unicode"

	"github.com/mtibben/confusables"
	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// uniqueName returns name, with a number appended if another student has a nickname that looks the
// same. It ignores the student with the given ID.
func (s *State) uniqueName(name string, id int) string {
	taken := map[string]bool{}
	for i := range s.Students {
		if p := &s.Students[i]; !p.Removed && i+1 != id {
			taken[p.skeletons[0]], taken[p.skeletons[1]] = true, true
		}
	}
	keys := nameSkeletons(name)
	for n := 1; ; n++ {
		suffix := ""
		if n > 1 {
			suffix = " " + strconv.Itoa(n)
		}
		if key := confusables.Skeleton(suffix); !taken[keys[0]+key] && !taken[keys[1]+key] {
			return name + suffix
		}
	}
}

// nameSkeletons returns the confusable skeletons of a nickname (Unicode Technical Standard #39,
// section 4). Two nicknames share a skeleton if they differ only in case, character width, the
// encoding of accents, joiners or look-alike characters.
//
// There are two skeletons because case folding and the confusable mapping disagree: "I" is the
// capital of "i", but it looks like "l". One skeleton folds the case first, and the other maps
// look-alikes first.
func nameSkeletons(name string) [2]string {
	name = strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cf, unicode.Variation_Selector) {
			return -1
		}
		return r
	}, name)
	fold := func(text string) string { return confusables.Skeleton(cases.Fold().String(norm.NFKC.String(text))) }
	return [2]string{fold(name), fold(confusables.Skeleton(name))}
}
