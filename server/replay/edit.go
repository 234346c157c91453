package replay

import (
	"context"
	"errors"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
	"raftplay/server/api"
)

// EditResult is the source of a scenario after an optional edit, and the outline of that source.
type EditResult struct {
	Source  string        `json:"source"`
	Outline *edit.Outline `json:"outline"` // nil if the source is not valid YAML
}

// EditScenario applies change to a scenario's source and returns the new source with its outline. If
// change is nil, it returns only the outline of the unchanged source.
//
// An edit that adds an expectation plays the scenario up to that point, and gives up when
// ctx is done. If the edit fails because of errors in the source, the error is a
// [lang.ErrorList].
func EditScenario(ctx context.Context, source string, change *edit.Edit, limits api.Limits) (EditResult, error) {
	if change == nil {
		outline, _ := edit.ParseOutline([]byte(source)) // A source that is not valid YAML has no outline.
		return EditResult{Source: source, Outline: outline}, nil
	}

	edited, err := applyEdit(ctx, source, *change, limits)
	var sourceErrors lang.ErrorList
	if errors.As(err, &sourceErrors) {
		return EditResult{}, sourceErrors
	}
	if err != nil {
		return EditResult{}, api.Errorf(api.Refused, "%v", err)
	}

	outline, err := edit.ParseOutline(edited)
	if err != nil {
		return EditResult{}, err
	}
	return EditResult{Source: string(edited), Outline: outline}, nil
}

// applyEdit returns source after change. A new expectation describes the state of the run at its position.
func applyEdit(ctx context.Context, source string, change edit.Edit, limits api.Limits) ([]byte, error) {
	if change.Do == edit.AddExpect {
		var err error
		if change, err = fillExpectation(ctx, source, change, limits); err != nil {
			return nil, err
		}
	}
	return edit.Apply([]byte(source), change)
}

// fillExpectation plays the scenario up to the position of e and returns e with an expectation that
// describes the state there.
func fillExpectation(ctx context.Context, source string, e edit.Edit, limits api.Limits) (edit.Edit, error) {
	player, err := newPlayer(ctx, source, e.Section, limits)
	if err != nil {
		return e, err
	}
	if err := player.PlayThrough(e.Section, e.Step); err != nil {
		return e, err
	}
	return e.WithCurrentState(player), nil
}

// newPlayer parses source and returns a player for the run of the given section. It stops when it exceeds limits
// or ctx is done.
func newPlayer(ctx context.Context, source string, section int, limits api.Limits) (*lang.Player, error) {
	scenario, err := lang.Parse("scenario.yaml", []byte(source))
	if err != nil {
		return nil, err
	}
	if err := limits.ValidateScenario(scenario); err != nil {
		return nil, err
	}

	player, err := scenario.RunOfSection(section).NewPlayer()
	if err != nil {
		return nil, err
	}
	player.Continue = newContinueFunc(ctx, player.Run(), limits)
	return player, nil
}
