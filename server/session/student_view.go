package session

import (
	"slices"
	"sync"

	"raftplay/server/api"
)

// In a class, only the teacher may see the answers to a lesson's questions, and students learn them
// from the class when the teacher reveals them. A student's view of a session therefore has no
// answers, and its lesson ends at the first question that the run has not continued past.

// SetPresented records whether a class presents the session. That protects the answers in a session that
// was not created in the class.
func (s *Session) SetPresented(isPresented bool) { s.isPresented.Store(isPresented) }

// hidesAnswers reports whether the client that has key gets the student's view of the session.
func (s *Session) hidesAnswers(key string) bool {
	if s.scenario == nil {
		return false
	}
	if permission, _ := s.Authorize(key); permission == api.MayAct {
		return s.IsRestricted()
	}
	return s.Class != "" || s.isPresented.Load()
}

// countPassedQuestions returns the number of the lesson's questions that any branch has continued
// past.
func (s *Session) countPassedQuestions() (passed int) {
	for _, b := range s.branches {
		if b.script == nil || b.script.Completed() == 0 {
			continue
		}
		run := s.rootOf(b).id - 1
		n, _ := slices.BinarySearch(s.questionSteps[run], b.script.Completed())
		if b.script.AtQuestion() {
			n--
		}
		passed = max(passed, s.countQuestions(run)+n)
	}
	return passed
}

// countQuestions returns the number of questions in the scenario's runs numbered 1 through runs.
func (s *Session) countQuestions(runs int) (count int) {
	for _, steps := range s.questionSteps[:runs] {
		count += len(steps)
	}
	return count
}

// studentScenario is the student's view of a session's scenario at one point of the lesson.
type studentScenario struct {
	passed int           // result of countPassedQuestions
	frame  func() []byte // frame returns the cached scenario frame.
}

// updateStudentScenario returns the student's view of the scenario. It returns previous, which may
// be nil, if that is still current.
func (s *Session) updateStudentScenario(previous *studentScenario) *studentScenario {
	passed := s.countPassedQuestions()
	if previous != nil && previous.passed == passed {
		return previous
	}
	return &studentScenario{passed, sync.OnceValue(func() []byte {
		return api.Encode(api.ScenarioFrame{Type: "scenario", Scenario: api.NewScenario(s.scenario.WithoutAnswers(passed)).MarkCustom(s.scenario)})
	})}
}

// withoutAnswers returns info without the parts of its progress that can answer a question.
func withoutAnswers(info api.BranchInfo) api.BranchInfo {
	if info.Script == nil || len(info.Script.Questions) == 0 {
		return info
	}
	progress := *info.Script
	progress.Questions, progress.Repeated = slices.Clone(progress.Questions), nil
	for i := range progress.Questions {
		progress.Questions[i].Message = 0
	}
	info.Script = &progress
	return info
}
