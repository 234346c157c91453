package sim

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize"

	"raftplay/raft"
	"raftplay/raft/engine"
)

// These constants define the trials of [Cluster.CheckTiming]. Durations are multiples of the median voter's
// longest election timeout.
const (
	timingTrials    = 32   // timingTrials is the number of seeds. The trials end earlier if they find a problem.
	timingDuration  = 20   // timingDuration is the length of one trial.
	timingMaxMoves  = 1500 // timingMaxMoves ends a trial early, so that the cost is bounded for all settings.
	timingMaxLosses = 8    // timingMaxLosses is the number of lost leaders that is tolerated in all trials together.
	timingMaxWait   = 3    // timingMaxWait is the average wait for the first leader that is tolerated.
)

// timingSuspect is the worst instance of one kind of suspicious setting, or zero if there is none.
type timingSuspect struct {
	ratio      float64 // ratio is at least 1, and is higher for a worse setting.
	cause, fix string
}

// consider makes a setting the suspect if its duration reaches limit, by a higher ratio than
// that of the current suspect.
func (s *timingSuspect) consider(duration, limit int64, cause, fix string) {
	if ratio := float64(duration) / float64(limit); ratio >= 1 && ratio > s.ratio {
		*s = timingSuspect{ratio: ratio, cause: cause, fix: fix}
	}
}

// linkTiming holds the durations that matter for the messages from one voter to another, in
// milliseconds of cluster time.
type linkTiming struct {
	sender, receiver       *NodeConfig
	latencyMin, latencyMax int64
	interval               int64 // interval is the sender's heartbeat interval.
	timeoutMin, timeoutMax int64 // These bound the receiver's election timeout.
	trip                   int64 // trip is the longest round trip, including disk flushes.
	// These phrases name the nodes and disks. They omit the nodes if all voters have the same settings.
	ofSender, ofReceiver, direction, path, flushes string
}

// newLinkTiming returns the timing of the link between two voters. isUniform is true if all voters and links have the
// same settings, so that the phrases need not name the nodes.
func (c *Cluster) newLinkTiming(from, to raft.NodeID, isUniform bool) linkTiming {
	sender, receiver := c.nodeConfigs[from], c.nodeConfigs[to]
	link := c.linkSettings(from, to)
	t := linkTiming{
		sender:     sender,
		receiver:   receiver,
		latencyMin: link.LatencyMin,
		latencyMax: link.LatencyMax,
		interval:   sender.ToClusterTime(sender.Heartbeat),
		timeoutMin: receiver.ToClusterTime(receiver.ElectionMin),
		timeoutMax: receiver.ToClusterTime(receiver.ElectionMax),
		trip:       link.LatencyMax + c.MaxLatency(to, from),
	}

	if !isUniform {
		t.ofSender = " of " + from.String()
		t.ofReceiver = " of " + to.String()
		t.path = fmt.Sprintf(" between %s and %s", min(from, to), max(from, to))
		t.direction = fmt.Sprintf(" from %s to %s", from, to)
	}
	if c.config.Disk.Buffered { // A candidate and its voter each flush a vote.
		t.trip += sender.longestFlush() + receiver.longestFlush()
		t.flushes = c.describeFlushes(min(from, to), max(from, to))
	}
	return t
}

// describeFlushes returns a remark on the longest disk flushes of two nodes that can follow the
// duration of their round trip.
func (c *Cluster) describeFlushes(a, b raft.NodeID) string {
	first, second := c.nodeConfigs[a].longestFlush(), c.nodeConfigs[b].longestFlush()
	if first == second {
		return formatText(", including two disk flushes of %v ms", first)
	}
	return formatText(", including disk flushes of %v ms on %s and %v ms on %s", first, a, second, b)
}

// longestFlush returns the upper bound of the node's disk latency, in milliseconds.
func (n *NodeConfig) longestFlush() int64 { return n.DiskLatency[1] }

// toOwnTime converts a duration in cluster time to the value of a setting that lasts that long on the node's clock.
func (n *NodeConfig) toOwnTime(ms int64) int64 { return max(ms*n.ClockPerMille/normalClockPerMille, 1) }

// describeClock returns a remark on the node's clock that can follow a duration, or "" if the clock
// runs at the normal speed.
func (n *NodeConfig) describeClock() string {
	if n.ClockPerMille == normalClockPerMille {
		return ""
	}
	return fmt.Sprintf(", because its clock runs at %g times the normal speed", float64(n.ClockPerMille)/1000)
}

func (t linkTiming) describeTimeout() string {
	clock := t.receiver.describeClock()
	if t.timeoutMin == t.timeoutMax {
		return formatText("the election timeout%s (fixed at %v ms%s)", t.ofReceiver, t.timeoutMin, clock)
	}
	return formatText("the election timeout%s (%v–%v ms%s)", t.ofReceiver, t.timeoutMin, t.timeoutMax, clock)
}

// adviseTimeout advises a range of election timeouts that starts at low milliseconds of cluster time. ok is false if
// the range exceeds the longest timeout that can be configured.
func (t linkTiming) adviseTimeout(low int64) (advice string, ok bool) {
	ownLow, ownHigh := t.receiver.toOwnTime(low), t.receiver.toOwnTime(2*low)
	return formatText("Lengthen the timeout to about %v–%v ms", ownLow, ownHigh), ownHigh <= maxDurationMs
}

// considerHeartbeatGap reports to s if the longest gap between two heartbeats reaches the shortest election timeout.
// That gap is the heartbeat interval plus the spread of the latency, and the report blames the larger of the two.
func (t linkTiming) considerHeartbeatGap(s *timingSuspect) {
	const heartbeatsPerTimeout = 3 // The advice fits this many heartbeats into the shortest timeout.
	spread := t.latencyMax - t.latencyMin
	gap := t.interval + spread
	lengthenTimeout, canLengthen := t.adviseTimeout(heartbeatsPerTimeout * gap)

	if spread > t.interval {
		cause := formatText("The latency%s (%v–%v ms) varies too much for %s, "+
			"so heartbeats can arrive %v ms apart and followers time out (§5.6).",
			t.direction, t.latencyMin, t.latencyMax, t.describeTimeout(), gap)
		fix := "Make the latency vary less."
		if canLengthen {
			fix = lengthenTimeout + ", or make the latency vary less."
		}
		s.consider(gap, t.timeoutMin, cause, fix)
		return
	}

	cause := formatText("The heartbeat interval%s (%v ms%s) is too long for %s, "+
		"so followers time out between heartbeats (§5.6).",
		t.ofSender, t.interval, t.sender.describeClock(), t.describeTimeout())

	fix := "Shorten the interval, and make the latency vary less."
	if canLengthen {
		fix = lengthenTimeout + "."
	}

	// Advise a specific interval only if that alone would bring the gap below the timeout.
	advisedInterval := t.sender.toOwnTime(t.timeoutMin / heartbeatsPerTimeout)
	advisedGap := t.sender.ToClusterTime(advisedInterval) + spread
	if advisedInterval < t.sender.Heartbeat && advisedGap < t.timeoutMin {
		fix = formatText("Shorten the interval to about %v ms, or lengthen the timeout.", advisedInterval)
	}
	s.consider(gap, t.timeoutMin, cause, fix)
}

// advisedTrips is the number of round trips that an advised election timeout, or the width of its range, allows for.
const advisedTrips = 5

func (t linkTiming) describeTrip() string {
	return formatText("round trip%s (up to %v ms%s)", t.path, t.trip, t.flushes)
}

// considerRoundTrip compares the round trip with the shortest election timeout.
func (t linkTiming) considerRoundTrip(s *timingSuspect) {
	cause := formatText("The %s is too long for %s, so nodes time out before messages arrive (§5.6).",
		t.describeTrip(), t.describeTimeout())
	fix := "Reduce the latency."
	if lengthenTimeout, ok := t.adviseTimeout(advisedTrips * t.trip); ok {
		fix = lengthenTimeout + ", or reduce the latency."
	}

	// A node hears of a victory 3/2 round trips after the election has started.
	s.consider(3*t.trip, 2*t.timeoutMin, cause, fix)
}

// FitElectionTimeout returns the range of election timeouts from low to high milliseconds, unless a round trip between
// two nodes is too long for it. In that case, it returns the range that [Cluster.CheckTiming] advises for the longest
// round trip, if that range can be configured. It assumes that every disk is as fast as the fastest one, because a
// single slow disk is better repaired than waited for.
func (c *Cluster) FitElectionTimeout(low, high int64) (int64, int64) {
	remaining := raft.FirstNodes(c.size) &^ c.removed
	var trip int64
	fastestFlush := int64(maxDurationMs)
	for _, from := range remaining.IDs() {
		fastestFlush = min(fastestFlush, c.nodeConfigs[from].longestFlush())
		for _, to := range remaining.Without(from).IDs() {
			trip = max(trip, c.MaxLatency(from, to)+c.MaxLatency(to, from))
		}
	}
	if c.config.Disk.Buffered { // A candidate and its voter each flush a vote.
		trip += 2 * fastestFlush
	}
	if 3*trip < 2*low { // See considerRoundTrip.
		return low, high
	}

	advisedLow := advisedTrips * trip
	if 2*advisedLow > maxDurationMs {
		return low, high
	}
	return advisedLow, 2 * advisedLow
}

// considerTimeoutRange compares the round trip with the width of the range of election timeouts.
func (t linkTiming) considerTimeoutRange(s *timingSuspect) {
	cause := formatText("The range of %s is too narrow for the %s, so candidates split the vote (§5.2, §9.3).",
		t.describeTimeout(), t.describeTrip())
	advisedWidth := max(t.timeoutMin, advisedTrips*t.trip)
	advisedMax := t.receiver.toOwnTime(t.timeoutMin + advisedWidth)
	fix := formatText("Use a range of timeouts such as %v–%v ms.", t.receiver.ElectionMin, advisedMax)
	if advisedMax > maxDurationMs {
		fix = "Widen the range, or reduce the latency."
	}

	// Adding 1 to both sides keeps the ratio finite for a fixed timeout, whose width is 0.
	const narrowTrips = 3 // A range is suspicious if it spans at most this many round trips.
	width := t.timeoutMax - t.timeoutMin
	s.consider(narrowTrips*t.trip+1, width+1, cause, fix)
}

// timingSuspects holds the worst instance of each kind of suspicious setting.
type timingSuspects struct{ heartbeat, roundTrip, narrow timingSuspect }

// findTimingSuspects returns the worst settings of each kind on the links between the voters.
func (c *Cluster) findTimingSuspects(voters []raft.NodeID) (s timingSuspects) {
	differsFromFirst := func(id raft.NodeID) bool { return c.NodeConfig(id) != c.NodeConfig(voters[0]) }
	isUniform := len(c.linkOverrides) == 0 && !slices.ContainsFunc(voters, differsFromFirst)

	for _, to := range voters {
		for _, from := range raft.SetOf(voters...).Without(to).IDs() {
			link := c.newLinkTiming(from, to, isUniform)
			link.considerHeartbeatGap(&s.heartbeat)
			link.considerRoundTrip(&s.roundTrip)
			link.considerTimeoutRange(&s.narrow)
		}
	}
	return s
}

// findCulprit returns the suspect that best explains slow elections (if isSlow is true) or lost leaders (otherwise).
// It returns the zero value if there is no suspect.
func (s timingSuspects) findCulprit(isSlow bool) timingSuspect {
	// Each ratio compares a duration with its limit, and is 0 if the setting is not suspicious. s.roundTrip.ratio
	// compares a whole election with the timeout, so it is scaled down to a single round trip.
	const tripsPerElection = 1.5
	tripRatio := s.roundTrip.ratio / tripsPerElection

	// Late heartbeats can depose a leader, but they cannot delay the first election.
	isHeartbeatWorst := s.heartbeat.ratio > 0 && s.heartbeat.ratio >= tripRatio
	if !isSlow && isHeartbeatWorst {
		return s.heartbeat
	}

	// Split votes explain slow elections, unless the round trip exceeds the timeout.
	if tripRatio >= 1 {
		return s.roundTrip
	}
	blamesRange := isSlow && s.narrow.ratio != 0
	if tripRatio > 0 && !blamesRange {
		return s.roundTrip
	}
	return s.narrow
}

// DescribeTiming returns a sentence that names the worst setting among the given voters, or "" if none is suspicious.
// Unlike [Cluster.CheckTiming], it runs no trials, so the caller must know that the timing is at fault. isSlow is true
// if elections fail, and false if leaders are lost.
func (c *Cluster) DescribeTiming(voters raft.NodeSet, isSlow bool) string {
	return c.findTimingSuspects(voters.IDs()).findCulprit(isSlow).cause
}

// CheckTiming returns a warning with the cause, the consequence and the fix if the voters' current timers, latencies
// and disks keep them from electing a leader promptly and keeping it (§5.6). Otherwise, and for another implementation,
// it returns "". Arithmetic selects suspicious settings, and deterministic trials without faults decide whether they
// are a problem. The cause's durations are in cluster time, so they reflect clock speeds. The fix gives values for the
// settings, which a node measures on its own clock.
func (c *Cluster) CheckTiming() string {
	if c.config.Implementation != nil {
		return ""
	}

	remaining := raft.FirstNodes(c.size) &^ c.removed
	isNonVoter := func(id raft.NodeID) bool { return !c.Observe(id).Configuration.AllVoters().Has(id) }
	voters := slices.DeleteFunc(remaining.IDs(), isNonVoter)
	suspects := c.findTimingSuspects(voters)
	if suspects == (timingSuspects{}) {
		return ""
	}

	timeouts := make([]int64, len(voters))
	for i, id := range voters {
		timeouts[i] = c.nodeConfigs[id].ToClusterTime(c.nodeConfigs[id].ElectionMax)
	}
	slices.Sort(timeouts)
	medianTimeout := timeouts[len(timeouts)/2]

	effect, isSlow := c.runTimingTrials(voters, medianTimeout)
	culprit := suspects.findCulprit(isSlow)
	if effect == "" || culprit.ratio == 0 {
		return ""
	}
	return culprit.cause + " " + effect + " " + culprit.fix
}

// runTimingTrials runs new clusters that have the settings of the voters, and describes how they lose their
// leaders or are slow to elect one. It returns "" if they do neither, and isSlow is true only for slow elections.
// timeout is the unit of the trials' durations, in milliseconds.
func (c *Cluster) runTimingTrials(voters []raft.NodeID, timeout int64) (effect string, isSlow bool) {
	config, links := c.timingTrialSettings(voters)
	maxTotalWaitMs := timingTrials * timingMaxWait * timeout

	var totalLosses, totalMs, totalWaitMs int64
	for trials := uint64(1); trials <= timingTrials; trials++ {
		config.Seed = trials
		trial, _ := New(config) // The settings come from a valid cluster.
		trial.linkOverrides = links

		losses, waitMs := trial.watchLeaders(timingDuration * timeout)
		totalLosses += losses
		totalWaitMs += waitMs
		totalMs += trial.now

		if totalLosses > timingMaxLosses {
			const format = "In %.1f simulated seconds without faults, a leader was lost %v times."
			seconds := float64(totalMs) / 1000
			return formatText(format, seconds, totalLosses), false
		}
		if totalWaitMs > maxTotalWaitMs {
			const format = "In %v simulated starts without faults, the first election took at least %v ms on average."
			return formatText(format, trials, totalWaitMs/int64(trials)), true
		}
	}
	return "", false
}

// timingTrialSettings returns the settings of a cluster that has only the voters, renumbered from 1. Its timers run,
// and its links have the voters' latencies but no faults.
func (c *Cluster) timingTrialSettings(voters []raft.NodeID) (Config, []linkOverride) {
	config := Config{
		Nodes:   len(voters),
		Rules:   c.config.Rules,
		Timers:  c.timers,
		Clients: c.config.Clients,
		Disk:    c.config.Disk,
	}
	config.Timers.Running = true

	var links []linkOverride
	for i, from := range voters {
		config.Overrides[i+1] = c.NodeConfig(from)
		for j, to := range voters {
			link := c.linkSettings(from, to)
			settings := NetworkSettings{Latency: &[2]int64{link.LatencyMin, link.LatencyMax}}
			links = append(links, linkOverride{from: raft.NodeID(i + 1), to: raft.NodeID(j + 1), settings: settings})
		}
	}
	return config, links
}

// watchLeaders runs a new cluster for durationMs, or for timingMaxMoves if that is shorter. It returns how often a
// leader stepped down, and the wait for the first leader, which is the whole run if none was elected.
func (c *Cluster) watchLeaders(durationMs int64) (losses, waitMs int64) {
	var leaders raft.NodeSet
	firstElectedAt := durationMs
	c.OnStep(func(_ *engine.Input, n engine.Observation) {
		if n.Role == raft.Leader {
			leaders = leaders.With(n.ID)
			firstElectedAt = min(firstElectedAt, c.now)
		} else if leaders.Has(n.ID) {
			leaders = leaders.Without(n.ID)
			losses++
		}
	})

	until := &StopCondition{When: Elapsed, Ms: durationMs}
	// If the action is rejected, no time passes and both results are 0.
	_ = c.Apply(Action{Do: RunPolicy, Policy: Timed, Until: until, Count: timingMaxMoves})
	return losses, min(firstElectedAt, c.now)
}

// formatText is like [fmt.Sprintf], but writes each int64 with thousands separators, as the page writes times.
func formatText(format string, args ...any) string {
	for i, arg := range args {
		if n, ok := arg.(int64); ok {
			args[i] = humanize.Comma(n)
		}
	}
	return fmt.Sprintf(format, args...)
}
