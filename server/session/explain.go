package session

import (
	"slices"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/why/checklist"
	"raftplay/raft/why/violation"
	"raftplay/server/api"
)

// ExplainRequest is a request to explain the invariant violations of a branch, or to answer a "Why not?"
// question. It changes nothing, so it is not a [Request], and read-only participants may send it too.
type ExplainRequest struct {
	api.FrameHead
	Branch   int                 `json:"branch"`
	Question *checklist.Question `json:"question,omitempty"`
	At       int                 `json:"at,omitempty"` // At is the event after which Question is asked.
}

// ExplainViolations explains the invariant violations of branch id, in the order of the branch's
// list of violations. key may be the edit key or the view key.
func (s *Session) ExplainViolations(job *Job, key string, id int) ([]violation.Explanation, error) {
	frame, err := s.explainBranch(job, key, id)
	return frame.Explanations, err
}

// Explain executes r and returns the response. key may be the edit key or the view key.
func (s *Session) Explain(job *Job, key string, r ExplainRequest) (api.ExplanationsFrame, error) {
	if r.Question != nil {
		return s.answerQuestion(job, key, r)
	}
	return s.explainBranch(job, key, r.Branch)
}

// answerQuestion answers r.Question on a copy of the branch, so that the session can continue meanwhile.
func (s *Session) answerQuestion(job *Job, key string, r ExplainRequest) (frame api.ExplanationsFrame, err error) {
	var run *sim.Run
	var isChallenge bool
	err = s.withBranch(job, key, r.Branch, func(b *branch) error {
		frame.DoneFrame = api.DoneFrame{Type: "done", Branch: b.id, Length: b.length()}
		isChallenge = b.attempt != nil

		// Forks of such a run share nodes, so they cannot be used outside the event loop.
		if b.run.Config().Implementation != nil {
			return api.Errorf(api.Refused, "%v", checklist.ErrOtherImplementation)
		}
		run = b.run.Clone()
		return nil
	})
	if err != nil {
		return frame, err
	}

	run.Cluster().SetYield(job.Yield)
	answer, err := checklist.WhyNot(run, r.At, *r.Question, job.Yield)
	if err != nil {
		return frame, api.Errorf(api.Refused, "%v", err)
	}

	if isChallenge { // The cause and the remedy could give away the solution.
		answer.Cause = nil
		answer.Remedy = checklist.Hint{}
	}
	frame.Answer = &answer
	return frame, nil
}

// explainBranch analyzes a snapshot of the branch, so that the session can continue meanwhile.
func (s *Session) explainBranch(job *Job, key string, id int) (frame api.ExplanationsFrame, err error) {
	var run *sim.Run
	var violations []invariant.Violation
	err = s.withBranch(job, key, id, func(b *branch) error {
		frame.DoneFrame = api.DoneFrame{Type: "done", Branch: b.id, Length: b.length()}
		violations = slices.Clone(b.checker.Violations())
		if len(violations) > 0 {
			run = b.run.Clone()
		}
		return nil
	})
	if err != nil || len(violations) == 0 {
		frame.Explanations = []violation.Explanation{} // It is encoded as [] instead of null.
		return frame, err
	}

	frame.Explanations = violation.Explain(violation.RunOf(run), violations, job.Yield)
	return frame, nil
}
