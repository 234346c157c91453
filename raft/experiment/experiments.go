// Package experiment measures how a cluster's timing depends on one setting. An experiment plays the
// seeds 1 to N on the simulator for each value of that setting, and each run yields one [Result].
//
// A run depends only on its [Plan], value and seed, so callers can divide the runs among goroutines or
// requests in any way. It consists of ordinary actions, so [Plan.Record] can turn it into a shareable run.
package experiment

// An Experiment describes a measurement and its settings. The page's form and the command's flags derive from it.
type Experiment struct {
	Name        string `json:"name"`
	Title       string `json:"title"`
	Description string `json:"description"`
	Question    string `json:"question"`             // Question is the heading of the results.
	Caption     string `json:"caption"`              // Caption explains the chart.
	Measure     string `json:"measure"`              // Measure names the measured time.
	Definition  string `json:"definition,omitempty"` // Definition defines the measure, if its name is not enough.
	// Unfinished is the heading for the number of runs that exceeded Limit, or "" if none can.
	Unfinished string `json:"unfinished"`
	// Limit is the longest time that a run measures, in simulated milliseconds.
	Limit int64 `json:"limit"`
	// IsShare means that every run lasts Limit, and that times are shown as percentages of it.
	IsShare bool     `json:"isShare"`
	Details []Detail `json:"details,omitempty"`
	// Settings starts with the varied setting, which takes a comma-separated list.
	Settings []Setting `json:"settings"`

	configure func(*trial)        // configure adjusts the trial's configuration before its cluster is created.
	play      func(*trial) Result // play causes the fault in a cluster that has a leader, and measures its effect.
}

var (
	nodesSetting = Setting{
		Name: "nodes", Label: "Nodes", Kind: Number, Min: 3, Max: 9,
		Default: "5", Usage: "simulate `N` nodes",
	}
	heartbeatSetting = Setting{
		Name: "heartbeat", Label: "Heartbeat interval", Kind: Number, Unit: "ms", Min: 5, Max: 2000,
		Default: "75", Usage: "send heartbeats every `N` ms",
	}
	latencySetting = Setting{
		Name: "latency", Label: "Message latency", Kind: Range, Unit: "ms", Min: 0, Max: 200,
		Default: "5-10", Usage: "deliver each message after `LOW-HIGH` ms",
	}
)

var (
	leaderDeposed = Detail{Name: "leader_deposed", Label: "New leader deposed", Statistic: Count}
	leaderChanges = Detail{Name: "leader_changes", Label: "Leader changes per run", Statistic: Mean}
	longestOutage = Detail{Name: "longest_outage_ms", Label: "Longest outage", Statistic: Longest}
)

func runsSetting(runs string) Setting {
	return Setting{
		Name: "runs", Label: "Runs per value", Kind: Number, Min: 1, Max: 10_000,
		Default: runs, Usage: "play `N` seeds for each value",
	}
}

func timeoutSetting(ranges string) Setting {
	return Setting{
		Name: "timeout", Label: "Election timeout", Kind: Range, Unit: "ms", Min: 10, Max: 5000,
		Default: ranges, Usage: "use election timeouts of `LOW-HIGH` ms",
	}
}

func diskSetting(latency string) Setting {
	return Setting{
		Name: "disk", Label: "Disk latency", Kind: Range, Unit: "ms", Min: 0, Max: 200,
		Default: latency, Usage: "flush each write in `LOW-HIGH` ms",
	}
}

// List holds every experiment.
var List = []Experiment{{
	Name: "failover", Title: "Failover time",
	Description: "Each run crashes the leader and measures how long it takes to elect a new one. " +
		"It also checks whether the new leader is deposed within the maximum election timeout.",
	Question: "How long did it take to elect a new leader?",
	Caption:  "Each curve shows the fraction of runs that had a new leader within a given time.",
	Measure:  "Time without a leader", Unfinished: "No leader", Limit: 20_000,
	Details: []Detail{leaderDeposed},
	Settings: []Setting{
		timeoutSetting("150-155,150-175,150-200,150-300"), nodesSetting, runsSetting("1000"),
		heartbeatSetting, latencySetting, diskSetting("0-0"),
		{Name: "logs", Label: "Followers' logs", Kind: Choice,
			Default: "equal", Usage: "set the `LENGTHS` of the followers' logs",
			Choices: []Value{
				{Name: "equal", Label: "Equal"},
				{Name: "different", Label: "Different lengths"},
			}},
	},
	configure: configureFailover,
	play:      playFailover,
}, {
	Name: "latency", Title: "Commit latency",
	Description: "Each run slows down a part of an idle cluster and measures how long the leader takes to commit one write. " +
		"Unless it writes in parallel, the leader flushes the entry before sending it.",
	Question: "How long did it take to commit a write?",
	Caption:  "Each curve shows the fraction of runs in which the leader committed the write within a given time of receiving it.",
	Measure:  "Commit latency", Unfinished: "Not committed", Limit: 5000,
	Settings: []Setting{
		{Name: "slow", Label: "Slow part", Kind: Choice,
			Default: "none,follower,follower-disk,majority,leader-disk", Usage: "slow down `PART`",
			Choices: []Value{
				{Name: "none", Label: "Nothing"}, {Name: "follower", Label: "Link to one follower"},
				{Name: "follower-disk", Label: "One follower's disk"},
				{Name: "majority", Label: "Links to a majority"}, {Name: "leader-disk", Label: "The leader's disk"},
				{Name: "leader-disk-parallel", Label: "Leader's disk, parallel write"},
			}},
		nodesSetting, runsSetting("1000"),
		{Name: "delay", Label: "Extra delay", Kind: Number, Unit: "ms", Min: 1, Max: 1000,
			Default: "50", Usage: "add `N` ms to the slow part"},
		latencySetting,
		diskSetting("1-3"),
	},
	configure: configureLatency,
	play:      playLatency,
}, {
	Name: "availability", Title: "Availability",
	Description: "In each run, one node loses messages from the other nodes but can still send. " +
		"As in etcd's library (v3.7.0), CheckQuorum combines the leader's step-down with leader stickiness.",
	Question: "How much of the time was the cluster without service?",
	Caption:  "The bars show the mean of the runs.",
	Definition: "A client sends a write every 50 ms for 5 seconds. Those 50 ms are without service unless a leader accepts the write and commits it " +
		"within 500 ms.",
	Measure: "Time without service", Limit: windowMs, IsShare: true,
	Details: []Detail{leaderChanges, longestOutage},
	Settings: []Setting{
		{Name: "options", Label: "Options", Kind: Choice,
			Default: "neither,pre-vote,check-quorum,both", Usage: "turn on `OPTIONS`",
			Choices: []Value{
				{Name: "neither", Label: "Neither option"}, {Name: "pre-vote", Label: "PreVote"},
				{Name: "check-quorum", Label: "CheckQuorum"}, {Name: "both", Label: "Both options"},
				{Name: "step-down", Label: "Step-down alone"}, {Name: "stickiness", Label: "Stickiness alone"},
			}},
		{Name: "receiver", Label: "Node that loses messages", Kind: Choice,
			Default: "follower", Usage: "drop messages that are sent to `NODE`",
			Choices: []Value{
				{Name: "follower", Label: "A follower"}, {Name: "leader", Label: "The leader"},
			}},
		{Name: "loss", Label: "Messages lost", Kind: Number, Unit: "%", Min: 1, Max: 100,
			Default: "100", Usage: "drop `N` percent of the receiver's messages"},
		nodesSetting, runsSetting("250"), timeoutSetting("150-300"), heartbeatSetting, latencySetting,
	},
	configure: configureAvailability,
	play:      playAvailability,
}}
