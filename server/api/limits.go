package api

import (
	"fmt"
	"time"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
)

// Limits holds a server's resource limits and timeouts. The fields that have JSON keys are sent to
// clients.
type Limits struct {
	Viewers     int `json:"viewers"`  // maximum number of connections to one session
	Connections int `json:"-"`        // maximum number of connections to all sessions
	Students    int `json:"-"`        // maximum number of students in one class
	Nodes       int `json:"nodes"`    // maximum number of nodes in a cluster
	Entries     int `json:"entries"`  // maximum number of entries in one AppendEntries request
	Branches    int `json:"branches"` // maximum number of branches in one session
	Events      int `json:"events"`   // maximum number of events in one branch; a large event counts as several
	// ExportEvents is the maximum number of events in a text export, which is much larger than the run itself.
	ExportEvents int     `json:"-"`
	PolicySteps  int     `json:"policySteps"` // maximum number of steps in one policy action
	RequestRate  float64 `json:"requestRate"` // requests per second in one session; bursts can be twice as large
	FrameBytes   int64   `json:"frameBytes"`  // maximum size of a frame from a client
	BodyBytes    int64   `json:"bodyBytes"`   // maximum size of an HTTP request body
	SessionBytes int64   `json:"-"`           // maximum size of the stored changes of one session or class
	// SessionEvents limits the events of all branches of one session together, whether or not they are in memory.
	// It does not prevent a stored session from loading.
	SessionEvents int `json:"-"`
	// CachedEvents is the number of events in memory above which a hub frees memory. It never causes a request to fail.
	CachedEvents int `json:"-"`
	// Retention is how long an unused session is stored. A welcome frame reports 0 if sessions last only until the
	// server stops.
	Retention    Duration      `json:"retention"`
	SearchTime   Duration      `json:"searchTime"` // time limit of one search; 0 disables the model checker
	SearchStates int           `json:"-"`          // maximum number of states in one model checker search
	SearchBytes  int64         `json:"-"`          // maximum memory that one search may reserve
	IdleTimeout  time.Duration `json:"-"`          // time after which a session without participants is unloaded
	// InactiveTimeout is the time after which a session with participants but no activity is unloaded.
	InactiveTimeout time.Duration `json:"-"`
	HelloTimeout    time.Duration `json:"-"` // time allowed for the first frame of a new connection
	WriteTimeout    time.Duration `json:"-"` // time allowed for a client to accept a frame before it is disconnected
	PingInterval    time.Duration `json:"-"` // time between pings, each of which comes with a keepalive frame
	ShutdownGrace   time.Duration `json:"-"` // time allowed for connections to close during shutdown

	// Continue, if not nil, is called frequently during a simulation. It returns false to stop the run.
	Continue func() bool `json:"-"`
}

// DefaultLimits returns limits that are suitable for one small machine.
func DefaultLimits() Limits {
	return Limits{
		Viewers:         1200,
		Connections:     6000,
		Students:        1000,
		Nodes:           9,
		Entries:         64,
		Branches:        64,
		Events:          lang.MaxEvents,
		SessionEvents:   1_000_000,
		CachedEvents:    2_000_000,
		ExportEvents:    20_000,
		PolicySteps:     lang.MaxMoves,
		RequestRate:     100,
		FrameBytes:      64 << 10,
		BodyBytes:       budget.MaxLinkLength + 4<<10,
		SessionBytes:    32 << 20,
		Retention:       Duration(30 * 24 * time.Hour),
		SearchTime:      Duration(time.Minute),
		SearchStates:    2_000_000,
		SearchBytes:     768 << 20,
		IdleTimeout:     30 * time.Minute,
		InactiveTimeout: 12 * time.Hour,
		HelloTimeout:    10 * time.Second,
		WriteTimeout:    10 * time.Second,
		PingInterval:    10 * time.Second,
		ShutdownGrace:   5 * time.Second,
	}
}

// Budget returns the limits that apply to playing a single run.
func (l Limits) Budget() budget.Limits {
	return budget.Limits{Nodes: l.Nodes, Entries: l.Entries, Events: l.Events, Continue: l.Continue}
}

// Yield calls l.Continue, which may abort a canceled job. Long computations must call it frequently.
func (l Limits) Yield() {
	if l.Continue != nil {
		l.Continue()
	}
}

// ValidateConfig is like [budget.Limits.ValidateConfig], but returns an [Error] with the code
// [Refused].
func (l Limits) ValidateConfig(c sim.Config, actions ...sim.Action) error {
	if err := l.Budget().ValidateConfig(c, actions...); err != nil {
		return Errorf(Refused, "%v", err)
	}
	return nil
}

// ValidateScenario is like [Limits.ValidateConfig] for every run of s.
func (l Limits) ValidateScenario(s *lang.Scenario) error {
	actions := s.Actions()
	for _, run := range s.Runs() {
		if err := l.ValidateConfig(run.Config, actions...); err != nil {
			return err
		}
	}
	return nil
}

// Validate returns an error that names the first required limit that is not positive.
func (l Limits) Validate() error {
	required := []struct {
		name  string
		value float64
	}{
		{"--max-viewers", float64(l.Viewers)},
		{"--max-connections", float64(l.Connections)},
		{"--max-students", float64(l.Students)},
		{"--max-nodes", float64(l.Nodes)},
		{"--max-events", float64(l.Events)},
		{"the session event limit", float64(l.SessionEvents)},
		{"the limit on cached events", float64(l.CachedEvents)},
		{"the export limit", float64(l.ExportEvents)},
		{"the policy step limit", float64(l.PolicySteps)},
		{"--max-body-bytes", float64(l.BodyBytes)},
		{"the session storage limit", float64(l.SessionBytes)},
		{"the search memory limit", float64(l.SearchBytes)},
		{"--idle-timeout", float64(l.IdleTimeout)},
		{"--inactive-timeout", float64(l.InactiveTimeout)},
	}

	for _, limit := range required {
		if limit.value <= 0 {
			return fmt.Errorf("%s must be greater than 0", limit.name)
		}
	}
	return nil
}
