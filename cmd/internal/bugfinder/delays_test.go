package bugfinder

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func TestBlockedCallsAndDelaysAreFoundAtTheirMethods(t *testing.T) {
	options := buildPatterns(t)
	calibrate := func(t *testing.T, switches string, saved ...Saved) *Result {
		opts := options(switches)
		opts.Saved = saved
		return mustCalibrate(t, opts)
	}
	keepsTimer := ruleCause(raft.RuleStrictTimerReset)
	for switches, want := range map[string]struct {
		kind   Kind
		cause  Cause
		method string
	}{
		"BLOCK":         {BlockedCall, ReturnsAtOnce, "Start"},
		"BLOCKCHAN":     {BlockedCall, ReturnsAtOnce, "Start"},
		"BLOCKFOLLOWER": {BlockedCall, ReturnsAtOnce, "Start"},
		"BLOCKMINORITY": {BlockedCall, ReturnsAtOnce, "Start"},
		"BLOCKSNAP":     {BlockedCall, ReturnsAtOnce, "Snapshot"},
		"BLOCKSTATE":    {BlockedCall, ReturnsAtOnce, "GetState"},
		"BLOCKBRIEFLY":  {NeedlessDelay, ReturnsAtOnce, "Start"},
		"NOPUSH":        {NeedlessDelay, SendsAtOnce, "Start"},
		"TIMER":         {NeedlessDelay, keepsTimer, "RequestVote"},
		"SAMETERM":      {NeedlessDelay, keepsTimer, "RequestVote"},
	} {
		t.Run(switches, func(t *testing.T) {
			result := calibrate(t, switches)
			f := onlyFinding(t, result)
			isSevere := f.Severity == Violation
			if f.Kind != want.kind || f.Cause != want.cause || !strings.HasSuffix(f.Handler(), "."+want.method) || isSevere != (f.Kind == BlockedCall) {
				t.Errorf("got a finding at %s:\n%s", f.Handler(), describe(result))
			}
			if f.Kind != NeedlessDelay {
				return
			}
			for retriedOn, stillFails := range map[string]bool{switches: true, "": false} {
				if retried := calibrate(t, retriedOn, f.Saved).Retried; len(retried) != 1 || retried[0].StillFailing != stillFails || retried[0].Doubt != "" {
					t.Errorf("with the switches %q, the saved finding gave %+v", retriedOn, retried)
				}
			}
		})
	}
	for _, switches := range []string{"LINGER", "STEPDOWN", "PREVOTE NOOP EAGER"} {
		t.Run(switches+" is correct", func(t *testing.T) {
			if result := calibrate(t, switches); len(result.Findings) > 0 {
				t.Error(describe(result))
			}
		})
	}
}

func TestOnlyNodesThatResetTheirTimersGetTheWarning(t *testing.T) {
	testenv.SkipIfSample(t)
	for seed := range uint64(5) {
		for _, d := range unusualDesigns {
			if result := mustCalibrate(t, Options{NewNode: designed(withRules(d.on), d.design), Course: MIT, Seed: seed}); len(result.Findings) > 0 {
				t.Errorf("%s, seed %d: %s", d.name, seed, describe(result))
			}
		}
		for _, course := range []Course{MIT, TinyKV, ""} {
			result := mustCalibrate(t, Options{NewNode: externaltest.Factory(labNode("strictTimerReset")), Course: course, Seed: seed})
			if f := onlyFinding(t, result); f.Cause != ruleCause(raft.RuleStrictTimerReset) {
				t.Errorf("course %q, seed %d: %s", course, seed, describe(result))
			}
		}
	}
}

func TestARaceIsLocatedWhereTheLockWasReleased(t *testing.T) {
	s := newLabSearch(t, buildPatterns(t)("GAP").NewNode)
	s.misread.entries = false
	for _, c := range receivesSnapshot.changes {
		for point := uint64(1); ; point++ {
			r := s.pauseAt(receivesSnapshot, point)
			if r == nil {
				break
			}
			s.resumeAfter(c, r)
			s.conclude(targetedSchedule{name: rechecksState}, r)
		}
	}
	s.finish()
	f := onlyFinding(t, &s.result)
	s.opts.ReadSource = os.DirFS("lab/labtest/testdata/patterns").(fs.ReadFileFS).ReadFile
	if s.sourceLine(f.Handler()) != "rf.mu.Unlock()" || !strings.HasSuffix(f.Handler(), ".InstallSnapshot") {
		t.Errorf("got a finding at %s:\n%s", f.Handler(), describe(&s.result))
	}
	if slices.ContainsFunc(f.OtherSymptoms, f.IsOtherMistake) {
		t.Errorf("other code is blamed too: %+v", f.OtherSymptoms)
	}
}

func TestMainPartsThatCouldNotRunAreUnchecked(t *testing.T) {
	testenv.SkipIfSample(t)
	failsOn := func(op nodeproto.Op) externaltest.Options {
		node := labNode()
		node.Intercept = func(_ int, request *nodeproto.Request, _ *nodeproto.Reply) error {
			if request.Op == op {
				return errors.New("unsupported")
			}
			return nil
		}
		return node
	}
	spins := intercepted(func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) {
		if request.Op == nodeproto.Propose {
			reply.Fault = &nodeproto.Fault{Kind: nodeproto.BusyLoop} // This is only a warning.
		}
	})
	noSnapshots := labNode()
	noSnapshots.Capabilities = []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanTick}
	for name, test := range map[string]struct {
		node externaltest.Options
		want Part
	}{
		"the host fails on a command":  {failsOn(nodeproto.Propose), replication},
		"the host fails on a restart":  {failsOn(nodeproto.Restart), persistence},
		"the host fails on a snapshot": {failsOn(nodeproto.TakeSnapshot), snapshots},
		"a warning ends calibration":   {spins, replication},
		"a part is not implemented":    {noSnapshots, NoPart},
	} {
		result := checkBriefly(t, Options{NewNode: externaltest.Factory(test.node), Course: MIT})
		if got := result.Unchecked; got&test.want != test.want || test.want == NoPart && got != NoPart {
			t.Errorf("%s: got the parts %b, want %b:\n%s", name, got, test.want, describe(result))
		}
	}
}
