package checklist

import (
	"regexp"
	"strings"

	"raftplay/raft"
)

// voterReason is a sentence that says why a voter has not been counted.
type voterReason struct {
	voter raft.NodeID
	text  string
}

// voterPlaceholder stands for the voter in the template of a [voterReason].
const voterPlaceholder = "{voter}"

// nodeMention matches a node's name, including any possessive ending.
var nodeMention = regexp.MustCompile(`N-\d+(’s)?`)

// template returns the sentence with voterPlaceholder in place of the first plain mention of its voter.
func (r voterReason) template() string {
	for _, span := range nodeMention.FindAllStringIndex(r.text, -1) {
		start, end := span[0], span[1]
		if r.text[start:end] == r.voter.String() {
			return r.text[:start] + voterPlaceholder + r.text[end:]
		}
	}
	return r.text
}

// mergeReasons returns the sentences in order, and combines those that differ only in the voter's name.
func mergeReasons(reasons []voterReason) (sentences []string) {
	var templates []string // in order of first occurrence
	votersByTemplate := map[string]raft.NodeSet{}
	for _, r := range reasons {
		template := r.template()
		if votersByTemplate[template] == 0 {
			templates = append(templates, template)
		}
		votersByTemplate[template] = votersByTemplate[template].With(r.voter)
	}

	for _, template := range templates {
		sentences = append(sentences, fillTemplate(template, votersByTemplate[template]))
	}
	return sentences
}

// fillTemplate puts voters in place of voterPlaceholder, with words that keep the rest of the sentence in the singular.
func fillTemplate(template string, voters raft.NodeSet) string {
	before, after, found := strings.Cut(template, voterPlaceholder)
	names := listNodes(voters)
	switch {
	case !found:
		return template
	case voters.Len() == 1:
		return before + names + after
	case before == "":
		return "Each of " + names + after
	case strings.Contains(before, " not "): // "Not to each" would suggest that some voters are exempt.
		if clause, isRelative := strings.CutPrefix(after, ", which"); isRelative {
			after = ", each of which" + clause
		}
		return before + strings.Replace(names, " and ", " or ", 1) + after
	}
	return before + "each of " + names + after
}
