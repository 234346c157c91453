package class

import (
	"strings"
	"unicode/utf8"

	"raftplay/server/api"
	"raftplay/server/sanitize"
)

// Request asks a class for a change. Each has the form of the frame that asks for it.
type Request interface {
	// plan returns the entry that is to be kept, as somebody asks for it, or why it cannot be. It keeps to what is in the
	// state, and changes none of it.
	plan(s *State, by int) (Entry, error)
}

// leading is a request that is the teacher's alone.
type leading interface{ leads() }

// ofTeacher is the head of such a request.
type ofTeacher struct{ api.FrameHead }

func (ofTeacher) leads() {}

// plan returns the entry of a request, if its sender may ask for it.
func plan(s *State, by int, r Request) (Entry, error) {
	me := s.Person(by)
	switch r.(type) {
	case join, news: // nobody's in the class
		return r.plan(s, by)
	case leading:
		if by != teacher {
			return Entry{}, api.Errorf(api.Rights, "only the class's teacher can do that")
		}
		return r.plan(s, by)
	case Name, Leave: // also while one waits
	default:
		if me != nil && me.Waits {
			return Entry{}, api.Errorf(api.Rights, "you wait at the door: the teacher lets you in")
		}
	}
	switch {
	case by == teacher:
		return Entry{}, api.Errorf(api.Rights, "this is for those who joined the class, not for its teacher")
	case me == nil:
		return Entry{}, api.Errorf(api.NotFound, "you are not one of those who joined the class")
	}
	return r.plan(s, by)
}

// The limits of names and titles, in characters, and of how many challenges a class has.
const (
	mostName       = 30
	mostTitle      = 100
	mostChallenges = 50
)

// oneLine returns a text that others see, with single spaces, or an error if it cannot be one.
func oneLine(what, text string, most int) (string, error) {
	text = strings.Join(strings.Fields(text), " ")
	if n := utf8.RuneCountInString(text); n < 1 || n > most || !sanitize.Line(text) {
		return "", api.Errorf(api.Impossible, "%s has 1 to %d printable characters, and none that nobody sees", what, most)
	}
	return text, nil
}

// named returns the person whom a request of the teacher's is about.
func named(s *State, who int) (*Person, error) {
	p := s.Person(who)
	if p == nil {
		return nil, api.Errorf(api.NotFound, "there is no person %d in the class: they may have been removed", who)
	}
	return p, nil
}

// news asks for nothing but that the class is as other servers have kept it.
type news struct{}

func (news) plan(*State, int) (Entry, error) { return Entry{}, nil }

// join is what the door asks for. The key is new.
type join struct {
	name, key string
	most      int // people, with those who wait
}

func (r join) plan(s *State, _ int) (Entry, error) {
	name, err := oneLine("a nickname", r.name, mostName)
	switch {
	case err != nil:
		return Entry{}, err
	case s.Door == DoorClosed:
		return Entry{}, api.Errorf(api.Rights, "the door of this class is closed: ask the teacher to open it")
	case s.there() >= r.most:
		return Entry{}, api.Errorf(api.Limit, "the class has %d people, which is the limit", r.most)
	}
	return Entry{Do: joined, Who: len(s.People) + 1, Key: r.key, Name: s.distinct(name, 0), On: s.Door == DoorAsk}, nil
}

// there returns how many people are in the class or wait at its door.
func (s *State) there() (n int) {
	for i := range s.People {
		if !s.People[i].Gone {
			n++
		}
	}
	return n
}

// Name gives its sender another name.
type Name struct {
	api.FrameHead
	Name string `json:"name"`
}

func (r Name) plan(s *State, by int) (Entry, error) {
	if s.Person(by).Named {
		return Entry{}, api.Errorf(api.Rights, "the class's teacher has given you this name: ask for another one")
	}
	return rename(s, r.Name, Entry{Who: by})
}

// rename completes an entry that gives somebody another name.
func rename(s *State, name string, e Entry) (Entry, error) {
	name, err := oneLine("a nickname", name, mostName)
	e.Do, e.Name = renamed, s.distinct(name, e.Who)
	return e, err
}

// Leave takes its sender out of the class, with all that the class has of them.
type Leave struct{ api.FrameHead }

func (Leave) plan(s *State, by int) (Entry, error) { return aboutPeople(s, removed, by) }

// Hand puts its sender's hand up, or takes it down.
type Hand struct {
	api.FrameHead
	Up bool `json:"up"`
}

func (r Hand) plan(s *State, by int) (Entry, error) {
	return switched(s.Person(by).Hand, Entry{Do: handed, Who: by, On: r.Up})
}

// Answer answers the question on the screens.
type Answer struct {
	api.FrameHead
	Question int  `json:"question"`
	Answer   *int `json:"answer"` // the choice's place, from 0, the node, or the message
}

func (r Answer) plan(s *State, by int) (Entry, error) {
	switch q, err := onScreen(s, r.Question); {
	case err != nil:
		return Entry{}, err
	case q.Over:
		return Entry{}, api.Errorf(api.Stale, "it is too late: the answer was shown already")
	case r.Answer == nil || !q.allows(*r.Answer):
		return Entry{}, api.Errorf(api.Impossible, "this is no answer to the question: it must be a %s's number", q.finds())
	}
	return Entry{Do: answered, Who: by, Number: r.Question, Answer: *r.Answer}, nil
}

// onScreen returns the question on the screens, if it is the one that a request is about.
func onScreen(s *State, number int) (*Asked, error) {
	if s.Asked == nil || s.Asked.Number != number {
		return nil, api.Errorf(api.Stale, "question %d is not on the screens", number)
	}
	return s.Asked, nil
}

// Work tells that its sender is at a run of their own, or back at the stage.
type Work struct {
	api.FrameHead
	Session string `json:"session"`
	ViewKey string `json:"viewKey"`
}

func (r Work) plan(s *State, by int) (Entry, error) {
	own, err := runOf(r.Session, r.ViewKey)
	was := s.Person(by).Own
	switch {
	case err != nil:
		return Entry{}, err
	case own != nil && s.Locked:
		return Entry{}, api.Errorf(api.Impossible, "eyes on the stage: the teacher lets you try for yourselves later")
	case own.is(was):
		return Entry{}, nil
	}
	return Entry{Do: worked, Who: by, Run: own}, nil
}

// mostID is more than the ids and keys of sessions have characters.
const mostID = 64

// runOf returns the run that a session's id and view key name, nil without an id.
func runOf(session, viewKey string) (*Run, error) {
	switch {
	case session == "" && viewKey == "":
		return nil, nil
	case session == "" || viewKey == "" || len(session) > mostID || len(viewKey) > mostID:
		return nil, api.Errorf(api.Frame, "a run needs a session and its viewKey")
	}
	return &Run{Session: session, ViewKey: viewKey}, nil
}

// Hands is a hand-in with its verdict. The best of each challenge counts.
type Hands struct{ HandIn }

func (r Hands) plan(s *State, by int) (Entry, error) {
	if err := hasChallenge(s, r.Challenge); err != nil {
		return Entry{}, err
	}
	for _, h := range s.Person(by).HandIns {
		if h.Challenge == r.Challenge && !r.better(h) {
			return Entry{}, nil
		}
	}
	return Entry{Do: handedIn, Who: by, HandIn: &r.HandIn}, nil
}
