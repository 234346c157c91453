package class

import (
	"cmp"
	"unicode/utf8"

	"raftplay/raft"
	"raftplay/server/api"
	"raftplay/server/sanitize"
)

// Question is a question to the class, as it was asked. It has choices, or a node or a message is
// to be found.
type Question struct {
	Words   string         `json:"words"`
	Find    string         `json:"find,omitempty"` // what is to be found, if no right one is given
	Choices []api.Choice   `json:"choices,omitempty"`
	Node    int            `json:"node,omitempty"`    // the right one
	Message int            `json:"message,omitempty"` // the id of the right one
	Why     string         `json:"why,omitempty"`     // the node or the message is right
	Wrong   map[int]string `json:"wrong,omitempty"`   // what is said of another node, or of a message to it
	Others  string         `json:"others,omitempty"`  // and of those that wrong does not have
	At      *Spot          `json:"at,omitempty"`
	Lesson  *Step          `json:"lesson,omitempty"` // that it is from
}

// Spot is where on the diagram a question belongs: at a node, or at a message.
type Spot struct {
	Node    int `json:"node,omitempty"`
	Message int `json:"message,omitempty"`
}

// Step is a step of a lesson, counted as everywhere from 1.
type Step struct {
	Section int `json:"section"`
	Step    int `json:"step"`
}

// What can be found.
const (
	findChoice  = "choice"
	findNode    = "node"
	findMessage = "message"
)

// finds returns what its answers are.
func (q *Question) finds() string {
	switch {
	case q.Node > 0:
		return findNode
	case q.Message > 0:
		return findMessage
	}
	return cmp.Or(q.Find, findChoice)
}

// right returns the right answer, false if there is none, as in a poll.
func (q *Question) right() (answer int, is bool) {
	if q.Node > 0 || q.Message > 0 {
		return q.Node + q.Message, true
	}
	for i, c := range q.Choices {
		if c.Right {
			return i, true
		}
	}
	return 0, false
}

// allows reports whether an answer is one.
func (q *Question) allows(answer int) bool {
	switch q.finds() {
	case findNode:
		return answer >= 1 && answer <= raft.MaxNodes
	case findMessage:
		return answer >= 1
	}
	return answer >= 0 && answer < len(q.Choices)
}

// The limits of a question.
const (
	mostWords   = 600 // characters of each text
	mostChoices = 8
)

// check returns an error unless the question can be asked, and cleans its texts.
func (q *Question) check() error {
	given := 0
	for find, is := range map[string]bool{findChoice: len(q.Choices) > 0, findNode: q.Node != 0, findMessage: q.Message != 0} {
		if is || find == q.Find {
			given++
		}
	}
	rights := 0
	texts := []*string{&q.Words, &q.Why, &q.Others}
	for i := range q.Choices {
		c := &q.Choices[i]
		if c.Right {
			rights++
		}
		if c.Text = sanitize.Clean(c.Text); c.Text == "" {
			return api.Errorf(api.Impossible, "choice %d has no text", i+1)
		}
		texts = append(texts, &c.Text, &c.Why)
	}
	switch {
	case given != 1:
		return api.Errorf(api.Impossible, "a question has choices, or a node or a message is to be found: one of them")
	case q.finds() == findChoice && len(q.Choices) < 2 || len(q.Choices) > mostChoices:
		return api.Errorf(api.Impossible, "there are %d choices: a question has 2 to %d", len(q.Choices), mostChoices)
	case rights > 1:
		return api.Errorf(api.Impossible, "%d choices are right: one can be, or none", rights)
	case q.Node < 0 || q.Node > raft.MaxNodes || q.Message < 0 || len(q.Wrong) > raft.MaxNodes:
		return api.Errorf(api.Impossible, "the question names a node or a message that cannot be")
	}
	for node, text := range q.Wrong {
		text = sanitize.Clean(text)
		texts = append(texts, &text)
		q.Wrong[node] = text
	}
	for _, text := range texts {
		if *text = sanitize.Clean(*text); utf8.RuneCountInString(*text) > mostWords {
			return api.Errorf(api.Impossible, "a text of the question is longer than %d characters: %.40s…", mostWords, *text)
		}
	}
	if q.Words == "" {
		return api.Errorf(api.Impossible, "the question has no words")
	}
	return nil
}
