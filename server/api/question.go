package api

import (
	"maps"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/sanitize"
)

// Question asks the reader to predict what happens next in a lesson. It is answered by picking a
// choice, a node or a message.
type Question struct {
	Prompt  string      `json:"prompt"`
	Puzzle  string      `json:"puzzle,omitempty"`  // Puzzle is the text form of the logs to show with the prompt.
	Topic   string      `json:"topic,omitempty"`   // Topic is what a question about a puzzle asks, such as "election".
	Choices []Choice    `json:"choices,omitempty"` // exactly one choice is correct
	Node    raft.NodeID `json:"node,omitempty"`    // correct node, if the answer is a node
	// Message is true if the answer is a message, whose ID is in [AskedQuestion].
	Message bool `json:"message,omitempty"`
	// Explanation justifies the correct answer if that answer is a node or a message.
	Explanation string `json:"explanation,omitempty"`
	// Incorrect maps a node ID to the feedback for wrongly picking that node or a message sent to it.
	Incorrect map[raft.NodeID]string `json:"incorrect,omitempty"`
	// IncorrectDefault is the feedback for wrong answers that Incorrect does not cover.
	IncorrectDefault string `json:"incorrectDefault,omitempty"`
}

// Choice is one option of a multiple-choice question.
type Choice struct {
	Text        string `json:"text"`
	Correct     bool   `json:"correct"`
	Explanation string `json:"explanation"`
}

// AskedQuestion locates a lesson question that a run has reached, both in the scenario and in the
// run.
type AskedQuestion struct {
	Section int             `json:"section"`
	Step    int             `json:"step"`
	Event   int             `json:"event"`             // event after which the question is asked
	Message trace.MessageID `json:"message,omitempty"` // correct message, if the answer is a message
}

// newQuestion converts q to its wire form, without invisible characters. It returns nil if q is nil.
func newQuestion(q *lang.Question) *Question {
	if q == nil {
		return nil
	}
	out := &Question{
		Prompt:           sanitize.Clean(q.Prompt),
		Node:             q.Node,
		Message:          q.AsksForMessage(),
		Explanation:      sanitize.Clean(q.Explanation),
		Incorrect:        maps.Clone(q.Incorrect),
		IncorrectDefault: sanitize.Clean(q.IncorrectDefault),
	}
	for id, text := range out.Incorrect {
		out.Incorrect[id] = sanitize.Clean(text)
	}
	if q.Puzzle != nil {
		out.Puzzle = q.Puzzle.String()
		out.Topic = q.Topic
	}
	for _, c := range q.Choices {
		out.Choices = append(out.Choices, Choice{
			Text:        sanitize.Clean(c.Text),
			Correct:     c.Correct,
			Explanation: sanitize.Clean(c.Explanation),
		})
	}
	return out
}

// Task is a goal that the reader tries to reach with the allowed actions. The solution is not part of it.
type Task struct {
	Goal       string          `json:"goal"`
	Conditions []GoalCondition `json:"conditions"`
	Allowed    []AllowedAction `json:"allowed"`
	Hints      []string        `json:"hints"`
	// Mistakes is the feedback for each mistake; see [lang.UserAction.Mistake].
	Mistakes []string `json:"mistakes,omitempty"`
	// Requests is the result of [lang.Task.SuggestedRequests]; a challenge has none.
	Requests []sim.Action `json:"requests,omitempty"`
	// HoldsMessages is the result of [lang.Task.HoldsBlockedMessages]; false for a challenge.
	HoldsMessages bool `json:"holdsMessages,omitempty"`
}

// GoalCondition holds the texts of one of the conditions that make up a goal.
type GoalCondition struct {
	Description    string `json:"description"`
	SuccessMessage string `json:"successMessage,omitempty"` // text to show once the condition is met
}

// ReachedTask locates a task step that a run has reached, both in the scenario and in the run.
type ReachedTask struct {
	Section int    `json:"section"`
	Step    int    `json:"step"`
	Event   int    `json:"event"`            // event after which the task starts
	End     int    `json:"end,omitempty"`    // last event of the solution, or 0 if it has not been played
	Solved  int    `json:"solved,omitempty"` // see [lang.ReachedTask.Solved]
	Met     []bool `json:"met"`              // for each condition, whether it holds at the start
}

// Challenge is a goal that the reader tries to reach from the end of a scenario. The solution is
// not sent to clients.
type Challenge struct {
	Task
	Difficulty int `json:"difficulty"`
	// Stars holds the maximum number of actions that earns three stars, two stars and one star.
	Stars          [3]int `json:"stars"`
	SuccessMessage string `json:"successMessage"`          // text to show when the goal is reached
	FollowsLesson  bool   `json:"followsLesson,omitempty"` // see [lang.Challenge.FollowsLesson]
}

// AllowedAction is a kind of action that a task permits.
type AllowedAction struct {
	Do      sim.Verb `json:"do"`
	MaxUses int      `json:"maxUses,omitempty"` // MaxUses limits how often the action can be used. 0 means no limit.
}

func newChallenge(s *lang.Scenario) *Challenge {
	c := s.Challenge
	if c == nil {
		return nil
	}
	return &Challenge{*newGoal(&c.Task), c.Difficulty, c.Stars, sanitize.Clean(c.SuccessMessage), c.FollowsLesson}
}

// newTask converts t to its wire form, including the parts that derive from its solution. It returns nil if t is nil.
func newTask(t *lang.Task) *Task {
	if t == nil {
		return nil
	}
	out := newGoal(t)
	out.Requests = t.SuggestedRequests()
	out.HoldsMessages = t.HoldsBlockedMessages()
	for i := range out.Requests {
		out.Requests[i].Command = sanitize.Clean(out.Requests[i].Command)
	}
	return out
}

// newGoal converts the parts of t that do not depend on its solution.
func newGoal(t *lang.Task) *Task {
	out := &Task{
		Goal:       sanitize.Clean(t.Goal),
		Conditions: []GoalCondition{},
		Allowed:    []AllowedAction{},
		Hints:      cleanTexts(t.Hints),
	}
	for _, c := range t.Conditions {
		out.Conditions = append(out.Conditions, GoalCondition{
			Description:    sanitize.Clean(c.Description),
			SuccessMessage: sanitize.Clean(c.SuccessMessage),
		})
	}
	for _, m := range t.Mistakes {
		out.Mistakes = append(out.Mistakes, sanitize.Clean(m.Text))
	}
	for _, l := range t.Allowed {
		out.Allowed = append(out.Allowed, AllowedAction{Do: l.Do, MaxUses: l.MaxUses})
	}
	return out
}
