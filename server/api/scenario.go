package api

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"

	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
	"raftplay/server/sanitize"
)

// Scenario is the form of a scenario that is sent to clients.
type Scenario struct {
	Name        string   `json:"name"`
	Title       string   `json:"title"`
	Summary     string   `json:"summary,omitempty"`
	Description string   `json:"description"`
	SkipIntro   bool     `json:"skipIntro,omitempty"`
	Takeaway    string   `json:"takeaway,omitempty"`
	Tags        []string `json:"tags"`
	Nodes       int      `json:"nodes"`
	// BehaviorVersion is the simulator behavior version that defines Profile. It is empty for the latest version.
	BehaviorVersion string    `json:"behaviorVersion,omitempty"`
	Profile         string    `json:"profile"`
	Sections        []Section `json:"sections"`
	Source          string    `json:"source,omitempty"`
	// Custom is true if a user wrote the scenario. Only sessions report it.
	Custom bool `json:"custom,omitempty"`
	// ContentHash is the [HashContent] of a custom scenario's text, which tells it apart from a
	// local file of the same name.
	ContentHash string `json:"contentHash,omitempty"`

	LessonNumber int `json:"lessonNumber,omitempty"` // position in the sequence of lessons, starting at 1

	lang.Display

	Challenge *Challenge       `json:"challenge,omitempty"`
	Finding   *lang.Finding    `json:"finding,omitempty"`
	Search    *SuggestedSearch `json:"search,omitempty"`

	// Markdown holds the parsed form of the scenario's Markdown texts.
	Markdown MarkdownTrees `json:"markdown,omitempty"`
}

// Fix is a change of rules that prevents the failure of the steps up to the end of a section. A client shows its
// effect with a replay request.
type Fix struct {
	Rules map[string]bool `json:"rules"`
	Text  string          `json:"text"`
	// Show and Highlights replace those of the fix's section, unless they are absent.
	Show       []string         `json:"show,omitzero"`
	Highlights []lang.Highlight `json:"highlights,omitzero"`
}

// SuggestedSearch holds model checker settings that find the problem a scenario demonstrates,
// starting from the initial state.
type SuggestedSearch struct {
	Goal   string            `json:"goal"`
	Budget modelcheck.Budget `json:"budget"`
	Bounds modelcheck.Bounds `json:"bounds"`
}

// suggestSearch returns model checker settings that look for the first invariant violation that the
// scenario expects. If it expects none, they look for the known effect of a rule that the scenario
// disables. The result is nil if neither exists.
func suggestSearch(s *lang.Scenario) *SuggestedSearch {
	search := SuggestedSearch{}
	if violations := s.ExpectedViolations(); len(violations) > 0 {
		search.Goal = violations[0].String()
	} else if cost := modelcheck.RuleEffectGoal(s.Config.Rules); cost != nil {
		search.Goal = cost.Name
	} else {
		return nil
	}
	search.Budget, search.Bounds = modelcheck.BudgetForActions(s.ActionsWithoutMistakes())
	return &search
}

// Section is a titled group of steps in a scenario.
type Section struct {
	Title string     `json:"title"`
	Text  string     `json:"text"`
	Stage lang.Stage `json:"stage,omitempty"`
	Uses  []string   `json:"uses"`
	Tests []string   `json:"tests"`
	Steps []Step     `json:"steps"`

	lang.Display
	Highlights []lang.Highlight `json:"highlights,omitempty"`
	Fix        *Fix             `json:"fix,omitempty"`
	StartOver  *StartOver       `json:"startOver,omitempty"`
}

// StartOver marks a section that begins a new run. In a session, run number n is the branch with the ID n.
type StartOver struct {
	Steps []string `json:"steps"` // the text of each step of the setup
}

func newStartOver(from *lang.StartOver) *StartOver {
	if from == nil {
		return nil
	}
	out := &StartOver{Steps: []string{}}
	for _, step := range from.Steps {
		out.Steps = append(out.Steps, sanitize.Clean(step.Text))
	}
	return out
}

// Step is one step of a section: an action, an expectation, a question, a task or a repetition.
type Step struct {
	Text     string    `json:"text"`
	Expect   bool      `json:"expect"`
	Question *Question `json:"question,omitempty"`
	Task     *Task     `json:"task,omitempty"`
}

// cleanTexts returns texts with invisible characters removed. The result is never nil, so it is
// encoded as a JSON array.
func cleanTexts(texts []string) []string {
	cleaned := make([]string, len(texts))
	for i, text := range texts {
		cleaned[i] = sanitize.Clean(text)
	}
	return cleaned
}

// NewScenario converts s to its wire form, without the source. It removes invisible characters from
// the text, because the author may be another user.
func NewScenario(s *lang.Scenario) *Scenario {
	out := &Scenario{
		Name:        s.Name,
		Title:       sanitize.Clean(s.Title),
		Description: sanitize.Clean(s.Description),
		Tags:        cleanTexts(s.Tags),
		Summary:     sanitize.Clean(s.Summary),
		Takeaway:    sanitize.Clean(s.Takeaway),
		SkipIntro:   s.SkipIntro,
		Display:     s.Display,
		Nodes:       s.Config.Nodes,
		Profile:     s.Profile,
		Sections:    []Section{},
		Challenge:   newChallenge(s),
		Search:      suggestSearch(s),
	}
	if s.BehaviorVersion != sim.LatestVersion().Version {
		out.BehaviorVersion = s.BehaviorVersion
	}
	out.LessonNumber = scenarios.LessonPosition(s.Name)

	if f := s.Finding; f != nil {
		out.Finding = &lang.Finding{Warning: f.Warning, Cause: f.Cause, Steps: slices.Clone(f.Steps)}
		for i, step := range f.Steps {
			out.Finding.Steps[i].Text = sanitize.Clean(step.Text)
		}
	}
	for i := range s.Sections {
		out.Sections = append(out.Sections, newSection(&s.Sections[i]))
	}

	out.Markdown = out.parseMarkdown()
	return out
}

// newSection converts a section to its wire form, without invisible characters.
func newSection(from *lang.Section) Section {
	out := Section{
		Title:      sanitize.Clean(from.Title),
		Text:       sanitize.Clean(from.Text),
		Stage:      from.Stage,
		Uses:       cleanTexts(from.Uses),
		Tests:      cleanTexts(from.Tests),
		Steps:      []Step{},
		Display:    from.Display,
		Highlights: from.Highlights,
		StartOver:  newStartOver(from.StartOver),
	}
	if fix := from.Fix; fix != nil {
		out.Fix = &Fix{Rules: fix.Rules, Text: sanitize.Clean(fix.Text), Show: fix.Show, Highlights: fix.Highlights}
	}

	for _, step := range from.Steps {
		out.Steps = append(out.Steps, Step{
			Text:     sanitize.Clean(step.Text),
			Expect:   step.Expect != nil,
			Question: newQuestion(step.Question),
			Task:     newTask(step.Task),
		})
	}
	return out
}

// MarkCustom sets Custom and ContentHash unless original, from which s derives, is built in. It returns s.
func (s *Scenario) MarkCustom(original *lang.Scenario) *Scenario {
	if !original.IsBuiltIn() {
		s.Custom = true
		s.ContentHash = HashContent(original.Text)
	}
	return s
}

// HashContent returns a short hash of a scenario's text. It ignores a byte order mark and the kind of line ending.
func HashContent(text string) string {
	sum := sha256.Sum256(yaml.DecodeText([]byte(text)))
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}

// Progress records how far a branch has played its scenario. Sections and steps are numbered from
// 1, and step 0 is the start of a section.
type Progress struct {
	Section int  `json:"section"` // section of the last step played, or 0 before the first step
	Step    int  `json:"step"`    // last step played within Section
	Done    bool `json:"done"`
	// Events is the number of events in the run after the last step played.
	Events    int                 `json:"events"`
	Results   []ExpectationResult `json:"results"`
	Questions []AskedQuestion     `json:"questions,omitempty"` // questions reached so far
	Tasks     []ReachedTask       `json:"tasks,omitempty"`     // tasks reached so far
	// Repeated is the next step, if it is inside a repeat step or a task's solution.
	Repeated *RepeatedStep `json:"repeated,omitempty"`

	// SectionStarts holds the first event of each titled section reached so far. It is set only if
	// the run was recorded with different sections, so that its section events do not mark them.
	SectionStarts []int `json:"sectionStarts,omitempty"`
}

// RepeatedStep is a step inside a repeat step. [Progress.Step] advances past the repeat step only
// when its last repetition has ended.
type RepeatedStep struct {
	Text       string `json:"text"`
	Expect     bool   `json:"expect"`
	Repetition string `json:"repetition"` // such as "repetition 2 of 5"
}

// ExpectationResult is the outcome of evaluating one expectation.
type ExpectationResult struct {
	Section int    `json:"section"`
	Step    int    `json:"step"`
	Event   int    `json:"event"` // event after which the expectation was evaluated, or at which it failed
	Text    string `json:"text"`
	Passed  bool   `json:"passed"`
	Actual  string `json:"actual,omitempty"` // description of the actual state, if the expectation failed
}
