package experiment

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"
)

const maxValues = 8 // maxValues limits the values of the varied setting.

// These are the kinds of setting, which determine the syntax of a value.
const (
	Number = "number" // Number is a whole number, such as "75".
	Range  = "range"  // Range is two whole numbers, such as "150-300". A single number is both bounds.
	Choice = "choice" // Choice is the name of one of the setting's Choices.
)

// A Setting is an input of an experiment. It has the same name and syntax in forms, links, requests and flags.
type Setting struct {
	Name    string  `json:"name"`
	Label   string  `json:"label"`
	Kind    string  `json:"kind"`
	Unit    string  `json:"unit,omitempty"`
	Min     int64   `json:"min,omitempty"` // Min and Max are the inclusive bounds of a Number or a Range.
	Max     int64   `json:"max,omitempty"`
	Choices []Value `json:"choices,omitempty"`
	Default string  `json:"default"`
	Usage   string  `json:"-"` // Usage describes the flag, with its placeholder in backquotes.
}

// A Value is a valid value of a setting.
type Value struct {
	Name  string `json:"name"`  // Name is the standard spelling, such as "150-300".
	Label string `json:"label"` // Label is the text to display, such as "150–300 ms".

	low, high int64
}

// Allowed returns the bounds or the choices of the setting, such as "3 to 9" or "equal, different".
func (s Setting) Allowed() string {
	if s.Kind != Choice {
		return fmt.Sprintf("%d to %d", s.Min, s.Max)
	}
	var names []string
	for _, choice := range s.Choices {
		names = append(names, choice.Name)
	}
	return strings.Join(names, ", ")
}

// syntaxByKind holds the words that precede [Setting.Allowed] in the error for an invalid value.
var syntaxByKind = map[string]string{Number: "a whole number from", Range: "a range LOW-HIGH from", Choice: "one of"}

// parse converts text to a value of the setting. The error says which values are allowed.
func (s Setting) parse(text string) (Value, error) {
	text = strings.TrimSpace(text)
	for _, choice := range s.Choices {
		if choice.Name == text {
			return choice, nil
		}
	}

	low, high, ok := s.parseBounds(text)
	if !ok {
		return Value{}, fmt.Errorf("%s: %.30q is not %s %s", s.Name, text, syntaxByKind[s.Kind], s.Allowed())
	}

	name := fmt.Sprint(low)
	label := humanize.Comma(low)
	if s.Kind == Range {
		name += "-" + fmt.Sprint(high)
		label += "–" + humanize.Comma(high)
	}
	return Value{Name: name, Label: label + " " + s.Unit, low: low, high: high}, nil
}

// parseBounds parses a range such as "150-300", or a single number, which is both bounds. ok is false
// unless the text suits the setting's kind and limits.
func (s Setting) parseBounds(text string) (low, high int64, ok bool) {
	text = strings.Replace(text, "–", "-", 1) // Labels write a range with an en dash.
	lowText, highText, isRange := strings.Cut(text, "-")
	if !isRange {
		highText = lowText
	}

	low, lowErr := strconv.ParseInt(strings.TrimSpace(lowText), 10, 64)
	high, highErr := strconv.ParseInt(strings.TrimSpace(highText), 10, 64)
	if lowErr != nil || highErr != nil {
		return 0, 0, false
	}

	fitsKind := s.Kind == Range || (s.Kind == Number && !isRange)
	isInBounds := s.Min <= low && low <= high && high <= s.Max
	return low, high, fitsKind && isInBounds
}

// parseList converts a comma-separated list to at most maxValues distinct values of the setting.
func (s Setting) parseList(list string) ([]Value, error) {
	var values []Value
	for item := range strings.SplitSeq(list, ",") {
		value, err := s.parse(item)
		if err != nil {
			return nil, err
		}
		if slices.Contains(values, value) || len(values) == maxValues {
			return nil, fmt.Errorf("%s: list at most %d values, without duplicates", s.Name, maxValues)
		}
		values = append(values, value)
	}
	return values, nil
}

// A Plan is an experiment with valid settings. It is safe for concurrent use.
type Plan struct {
	*Experiment
	Values []Value // Values holds the values of the varied setting.
	Runs   int     // Runs is the number of seeds for each value.

	fixed map[string]Value // fixed holds the other settings by name.
}

// NewPlan validates settings for the named experiment. Omitted settings have their defaults. An error about
// a setting starts with the setting's name and a colon.
func NewPlan(name string, settings map[string]string) (*Plan, error) {
	experiment, err := experimentByName(name)
	if err != nil {
		return nil, err
	}
	texts, err := experiment.withDefaults(settings)
	if err != nil {
		return nil, err
	}

	// An experiment varies its first setting, and each of the others has one value.
	varied := experiment.Settings[0]
	values, err := varied.parseList(texts[varied.Name])
	if err != nil {
		return nil, err
	}
	fixed := map[string]Value{}
	for _, setting := range experiment.Settings[1:] {
		value, err := setting.parse(texts[setting.Name])
		if err != nil {
			return nil, err
		}
		fixed[setting.Name] = value
	}

	return &Plan{Experiment: experiment, Values: values, Runs: int(fixed["runs"].low), fixed: fixed}, nil
}

// experimentByName returns the named element of [List]. If there is none, the error lists the valid names.
func experimentByName(name string) (*Experiment, error) {
	var names []string
	for i := range List {
		if List[i].Name == name {
			return &List[i], nil
		}
		names = append(names, List[i].Name)
	}
	return nil, fmt.Errorf("unknown experiment %.30q: the experiments are %s", name, strings.Join(names, ", "))
}

// withDefaults returns a copy of settings that has the default text for each omitted setting. It
// returns an error if the experiment lacks one of the settings.
func (e *Experiment) withDefaults(settings map[string]string) (map[string]string, error) {
	texts := map[string]string{}
	for _, setting := range e.Settings {
		texts[setting.Name] = setting.Default
	}

	// Sorting makes the error the same on every call.
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		if texts[name] == "" { // Every setting has a default.
			return nil, fmt.Errorf("%.30s: the %s experiment has no such setting", name, e.Name)
		}
		texts[name] = settings[name]
	}
	return texts, nil
}
