package scenarios_test

import (
	"slices"
	"testing"

	"raftplay/raft/puzzle"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

// The course names only scenarios that exist, each once, and it omits no lesson, challenge or incident.
func TestCourseMatchesLibrary(t *testing.T) {
	categoryOfKind := map[string]string{
		"lesson": "lessons", "test": "lessons", "challenge": "challenges", "example": "examples", "incident": "incidents", "summary": "",
	}
	named := map[string]bool{}
	for _, unit := range scenarios.Course {
		for _, item := range slices.Concat(unit.Items, unit.Practice, unit.Covered) {
			// The summary shares its progress with any scenario of its name, so there must be none.
			if category, found := categoryOfKind[item.Kind]; !found || category != scenarios.CategoryOf(item.Name) {
				t.Errorf("unit %q: there is no %s %s", unit.Title, item.Kind, item.Name)
			}
			if named[item.Name] {
				t.Errorf("unit %q: %s is repeated", unit.Title, item.Name)
			}
			named[item.Name] = true
		}
	}
	for _, name := range scenarios.List() {
		belongsInCourse := slices.Contains([]string{"lessons", "challenges", "incidents"}, scenarios.CategoryOf(name))
		if belongsInCourse && !named[name] {
			t.Errorf("%s is not in the course", name)
		}
	}
}

func TestPositionsCountOneKind(t *testing.T) {
	got := []int{
		scenarios.LessonPosition("one-node"), scenarios.LessonPosition("joint-consensus"), scenarios.LessonPosition("final-test"),
		scenarios.ChallengePosition("fewest-deliveries"), scenarios.ChallengePosition("lost-entry"), scenarios.ChallengePosition("one-node"),
	}
	if want := []int{1, 17, 0, 1, 22, 0}; !slices.Equal(got, want) {
		t.Errorf("the positions are %v, want %v", got, want)
	}
}

func TestEveryPuzzleTopicHasALesson(t *testing.T) {
	for _, topic := range puzzle.QuizTopics {
		if name := scenarios.PuzzleLessons[topic]; scenarios.LessonPosition(name) == 0 {
			t.Errorf("the topic %s belongs to %q, which is not a lesson", topic, name)
		}
	}
}

// Only a question about whether logs can occur may show logs that cannot.
func TestFinalTestAsksAboutPossibleLogs(t *testing.T) {
	var asked []lang.AskedQuestion
	for _, run := range load(t, "final-test").Runs() {
		asked = append(asked, play(t, run).AskedQuestions()...)
	}
	if len(asked) != 16 {
		t.Errorf("the final test has %d questions, but its description and its pass mark assume 16", len(asked))
	}
	for _, q := range asked {
		if q.Puzzle != nil && q.Topic != "occurrence" && puzzle.CanOccur(*q.Puzzle, nil).Verdict != puzzle.Yes {
			t.Errorf("the logs %q cannot occur", q.Puzzle)
		}
	}
}
