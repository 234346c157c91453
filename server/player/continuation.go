package player

import (
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/server/api"
)

// MaxContinuationBytes is the size of the encoded events at which a continuation ends early. A typical
// one has a fortieth of that.
const MaxContinuationBytes = 3 << 20

// ContinueOriginal returns what would happen in original if time passed until replay ends, so that a comparison can
// show two runs of equal duration. checker must have checked all of original, which may have released its history.
// Neither is modified. yield is called after each move.
//
// The result is nil if original is long enough, if its timers are manual, or if its nodes cannot continue.
func ContinueOriginal(original, replay *sim.Run, checker *invariant.Checker, yield func()) *api.Continuation {
	end := original.Journal().Last()
	missingMs := replay.Journal().Last().Time - end.Time
	if !end.Running || missingMs <= 0 {
		return nil
	}

	run := original.ForkWithoutHistory()
	checker = checker.Clone()
	var writer api.EventWriter
	encodeNewEvents := func() {
		lastEncoded := end.Seq + writer.Buffer.Len()
		for seq := lastEncoded + 1; seq <= run.Journal().Len(); seq++ {
			e := run.Journal().Event(seq)
			checker.Check(e)
			writer.Add(e)
		}
		writer.Flush()
	}

	err := run.ApplyWhile(passTime(missingMs), func() bool {
		yield()
		encodeNewEvents()
		return writer.Bytes < MaxContinuationBytes
	})
	if err != nil {
		return nil
	}
	encodeNewEvents() // ApplyWhile calls back only between moves.

	return &api.Continuation{
		From:       end.Seq,
		Events:     writer.Buffer,
		Violations: api.ViolationsOf(checker),
		Bytes:      writer.Bytes,
	}
}
