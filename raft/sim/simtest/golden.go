package simtest

import (
	"encoding/json"
	"fmt"
	"regexp"

	"raftplay/raft"
)

var booleanObject = regexp.MustCompile(`\{(?:"\w+":(?:true|false),?)+\}`)

// AbbreviateRules shortens every complete rule set in compact JSON text, so that a golden file does
// not change when a rule is added. It keeps the rules that differ from the default profile, and
// replaces the others with the placeholder "OTHER-RULES". An incomplete set is left unchanged.
func AbbreviateRules(text string) string {
	profile := raft.Profiles[0]
	return booleanObject.ReplaceAllStringFunc(text, func(object string) string {
		var rules map[string]bool
		err := json.Unmarshal([]byte(object), &rules)
		if err != nil || len(rules) != len(raft.RuleList) {
			return object
		}

		differences := ""
		for _, rule := range raft.RuleList {
			on, listed := rules[rule.Name]
			if !listed {
				return object
			}
			if on != rule.IsEnabled(profile.Rules) {
				differences += fmt.Sprintf("%q:%t,", rule.Name, on)
			}
		}
		return fmt.Sprintf(`{%s"OTHER-RULES":%q}`, differences, profile.Name)
	})
}
