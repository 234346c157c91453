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

		// Count the questions among the completed steps of this branch's run, and all those of earlier runs.
		runIndex := s.rootOf(b).id - 1
		passedInRun, _ := slices.BinarySearch(s.questionSteps[runIndex], b.script.Completed())
		if b.script.AtQuestion() {
			passedInRun-- // The latest question has been asked, but not passed.
		}
		passed = max(passed, s.countQuestions(runIndex)+passedInRun)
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

	encodeFrame := func() []byte {
		scenario := api.NewScenario(s.scenario.WithoutAnswers(passed)).MarkCustom(s.scenario)
		return api.Encode(api.ScenarioFrame{Type: "scenario", Scenario: scenario})
	}
	return &studentScenario{passed: passed, frame: sync.OnceValue(encodeFrame)}
}

// withoutAnswers returns info without the parts of its progress that can answer a question.
func withoutAnswers(info api.BranchInfo) api.BranchInfo {
	if info.Script == nil || len(info.Script.Questions) == 0 {
		return info
	}

	// The progress is shared with the caller, so only a copy may change.
	progress := *info.Script
	progress.Repeated = nil
	progress.Questions = slices.Clone(progress.Questions)
	for i := range progress.Questions {
		progress.Questions[i].Message = 0
	}
	info.Script = &progress
	return info
}
