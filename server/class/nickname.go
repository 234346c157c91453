package class

import (
	"slices"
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
	// Two names look the same if they share a skeleton (Unicode Technical Standard #39).
	taken := map[string]bool{}
	for i := range s.Students {
		p := &s.Students[i]
		if studentID := i + 1; p.Removed || studentID == id {
			continue
		}
		for _, skeleton := range p.skeletons {
			taken[skeleton] = true
		}
	}

	skeletons := nameSkeletons(name)
	isTakenWith := func(suffix string) bool {
		ending := confusables.Skeleton(suffix)
		return slices.ContainsFunc(skeletons[:], func(skeleton string) bool { return taken[skeleton+ending] })
	}

	suffix := ""
	for n := 2; isTakenWith(suffix); n++ {
		suffix = " " + strconv.Itoa(n)
	}
	return name + suffix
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
