package report

// Headings holds the headings of a report's sections. The terminal and the page both use them.
var Headings = struct {
	FixFirst       string `json:"fixFirst"`
	OtherMistake   string `json:"otherMistake"`
	SuspectedCause string `json:"suspectedCause"`
	Consequence    string `json:"consequence"`
	OtherSymptom   string `json:"otherSymptom"`
	FoundAgain     string `json:"foundAgain"`
	Fixed          string `json:"fixed"`
	StillFailing   string `json:"stillFailing"`
	Inconclusive   string `json:"inconclusive"`
	Problems       string `json:"problems"`
	Passed         string `json:"passed"`
	NotChecked     string `json:"notChecked"`
	Required       string `json:"required"`
	Fault          string `json:"fault"`
	Cause          string `json:"cause"`
	UnknownCause   string `json:"unknownCause"`
	Exchange       string `json:"exchange"`
	Final          string `json:"final"`
	Rule           string `json:"rule"`
	BeyondCourse   string `json:"beyondCourse"`
}{
	FixFirst:       "What to fix first",
	OtherMistake:   "Related mistake",
	SuspectedCause: "Possible mistake",
	Consequence:    "Consequence",
	OtherSymptom:   "Probably the same cause",
	FoundAgain:     "Not fixed after all, because another schedule still fails",
	Fixed:          "Fixed since the last check",
	StillFailing:   "Also still failing since the last check",
	Inconclusive:   "Not reproduced, but not shown to be fixed",
	Problems:       "Problems with the check (not counted as bugs)",
	Passed:         "Passed in the schedules that were tried",
	NotChecked:     "Not checked",
	Required:       "Required, but not checked",
	Fault:          "Where it failed",
	Cause:          "Likely cause",
	UnknownCause:   "Cause unknown",
	Exchange:       "The exchange that repeats",
	Final:          "At the end",
	Rule:           "The rule",
	BeyondCourse:   "Why the course's tests may pass",
}
