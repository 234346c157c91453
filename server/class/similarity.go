package class

import (
	"cmp"
	"fmt"
	"strings"
)

// solutionKey is equal for two submissions that solve a challenge with the same steps.
type solutionKey struct{ challenge, fingerprint string }

func (h *Submission) solutionKey() solutionKey {
	return solutionKey{h.Challenge, cmp.Or(h.Fingerprint, h.Link)} // Older versions stored no fingerprint.
}

// solutionGroups holds the groups of students who submitted the same solution.
type solutionGroups map[solutionKey]solutionGroup

type solutionGroup struct {
	size   int
	number int // number among the challenge's groups, starting at 1; 0 if size is 1
}

// groupSolutions groups the students' best submissions. It ignores unsolved submissions, which earn
// no stars.
func (s *State) groupSolutions() solutionGroups {
	groups, counts := solutionGroups{}, map[string]int{}
	for i := range s.Students {
		for _, h := range s.Students[i].Submissions {
			if !h.Solved {
				continue
			}
			group := groups[h.solutionKey()]
			if group.size++; group.size == 2 {
				counts[h.Challenge]++
				group.number = counts[h.Challenge]
			}
			groups[h.solutionKey()] = group
		}
	}
	return groups
}

// describeMatches tells the teacher which other solutions are identical to h, or returns "" if none
// is. The wording is neutral, because short solutions can coincide.
func (g solutionGroups) describeMatches(h *Submission) string {
	if !h.Solved {
		return ""
	}
	var matches []string
	if h.MatchesPublished {
		matches = append(matches, "the published solution")
	}
	switch group := g[h.solutionKey()]; {
	case group.size == 2:
		matches = append(matches, fmt.Sprintf("1 other student (group %d)", group.number))
	case group.size > 2:
		matches = append(matches, fmt.Sprintf("%d other students (group %d)", group.size-1, group.number))
	}
	if len(matches) == 0 {
		return ""
	}
	return "same steps as " + strings.Join(matches, " and ")
}
