package player

import (
	"errors"
	"reflect"
	"slices"

	"raftplay/raft/sim"
)

// FollowActions advances the script for as long as its steps match actions, and reports whether it
// matched all of the actions. After the last action, it also evaluates the following expectations,
// stopping at the first question so that the reader can answer it.
//
// Sections need not match, because they may have been retitled, split or merged since the actions
// were recorded. The script's run has the recorded sections, so that it has the same events.
func (s *Script) FollowActions(actions []sim.Action) bool {
	for !s.Progress.Done {
		n, same := s.matchNextStep(actions)
		if !same {
			return len(actions) == 0
		}
		if err := s.playRecordedStep(actions[:n]); err != nil {
			return false
		}

		actions = actions[n:]
		if len(actions) == 0 && s.AtQuestion() {
			break
		}
	}
	return len(actions) == 0
}

// matchNextStep reports whether the recorded actions begin with the actions that the scenario's
// next step would perform, ignoring section titles. If they do, n is the number of actions in that
// step. It does not play the step.
//
// The start of a section that was not recorded matches with n = 0. The start of a recorded section
// that the scenario lacks matches with n = 1, as if it were the next step.
func (s *Script) matchNextStep(actions []sim.Action) (n int, same bool) {
	next, known := s.nextActions()
	if len(next) > 0 && len(actions) > 0 {
		isScripted := beginsSection(next)
		isRecorded := beginsSection(actions)
		if isScripted && !isRecorded {
			return 0, true
		}
		if isRecorded && !isScripted {
			return 1, true
		}
	}

	if !known || len(next) > len(actions) {
		return 0, false
	}
	return len(next), slices.EqualFunc(next, actions[:len(next)], equalIgnoringTitle)
}

// beginsSection reports whether the first of actions starts a section.
func beginsSection(actions []sim.Action) bool {
	return len(actions) > 0 && actions[0].Do == sim.BeginSection
}

// equalIgnoringTitle reports whether two actions are equal apart from their section titles.
func equalIgnoringTitle(a, b sim.Action) bool {
	a.Title, b.Title = "", ""
	return reflect.DeepEqual(a, b)
}

// playRecordedStep plays the next step, given the recorded actions that match it. Where the recording and
// the scenario begin sections at different steps or with different titles, the run follows the recording.
func (s *Script) playRecordedStep(recorded []sim.Action) error {
	isRecorded := beginsSection(recorded)
	isScripted := s.player.AtSectionStart()
	switch {
	case isRecorded && isScripted:
		s.player.RetitleNextSection(recorded[0].Title)
	case isScripted:
		s.sectionsDiffer = true
		s.player.OmitNextSection()
	case isRecorded:
		// The scenario has no step for this section, so the script stays where it is.
		s.sectionsDiffer = true
		s.Progress.SectionStarts = s.sectionStarts
		err := s.Run().Apply(recorded[0])
		s.Progress.Events = s.Run().Journal().Len()
		return err
	}
	return s.PlayStep()
}

// nextActions returns the actions that the next step will perform. known is false if the step
// cannot be resolved in the current state.
func (s *Script) nextActions() (actions []sim.Action, known bool) {
	run := s.Run()
	actions, err := s.player.NextActions()
	if err != nil {
		return nil, false
	}

	// A policy that has nothing to do adds no action to the run. Its first move, tried on a copy, reveals that case.
	if len(actions) == 1 && actions[0].Do == sim.RunPolicy {
		first := actions[0]
		first.Count = 1
		if err := run.Cluster().Clone().Apply(first); errors.Is(err, sim.ErrNothingToDo) {
			return nil, true
		}
	}
	return actions, true
}
