package sim

import (
	"fmt"
	"maps"
	"slices"

	"raftplay/raft"
)

// Settings is the serialized form of a [Config], used in the API, links and data files. Every field
// is optional. A setting has the same name, unit and keywords as in a scenario file.
type Settings struct {
	BehaviorVersion string          `json:"behaviorVersion,omitempty"` // BehaviorVersion supplies the profiles and defaults. Empty selects the latest.
	Nodes           *int            `json:"nodes,omitempty"`
	Profile         string          `json:"profile,omitempty"`
	Rules           map[string]bool `json:"rules,omitempty"` // Rules turns individual rules on or off, using the names in raft.RuleList.
	Params
	Timers  *TimerSettings   `json:"timers,omitempty"`
	Network *NetworkSettings `json:"network,omitempty"`
	// Overrides holds per-node settings, keyed by node name, such as "N-2".
	Overrides map[string]*NodeSettings `json:"overrides,omitempty"`
	Clients   *ClientSettings          `json:"clients,omitempty"`
	Disk      *DiskSettings            `json:"disk,omitempty"`
	SendMode  string                   `json:"sendMode,omitempty"` // SendMode is "immediate" or "manual". See Config.ManualSend.
	// Implementation names the Raft implementation that the nodes run. Empty selects package raft.
	Implementation string  `json:"implementation,omitempty"`
	Seed           *uint64 `json:"seed,omitempty"`
}

// TimerSettings is the serialized form of [Timers]. Durations are in virtual milliseconds.
type TimerSettings struct {
	Mode              string    `json:"mode,omitempty"` // Mode is "manual" or "running". See Timers.Running.
	ElectionTimeout   *[2]int64 `json:"electionTimeout,omitempty"`
	HeartbeatInterval *int64    `json:"heartbeatInterval,omitempty"`
}

// ClientSettings is the serialized form of [Clients].
type ClientSettings struct {
	Count   *int   `json:"count,omitempty"`
	Timeout *int64 `json:"timeout,omitempty"` // Timeout is in milliseconds. Zero disables it.
}

// DiskSettings is the serialized form of [Disk].
type DiskSettings struct {
	Mode    string    `json:"mode,omitempty"`    // Mode is "instant" or "buffered". See Disk.Buffered.
	Latency *[2]int64 `json:"latency,omitempty"` // Latency is the minimum and maximum flush time in milliseconds.
}

// modeSetting is a setting with two keywords, which a [Config] holds as a bool.
type modeSetting struct{ name, off, on string }

var (
	timerModes = modeSetting{"timers.mode", "manual", "running"}
	diskModes  = modeSetting{"disk.mode", "instant", "buffered"}
	sendModes  = modeSetting{"sendMode", "immediate", "manual"}
)

// parse stores the meaning of keyword in isOn. An empty keyword leaves isOn unchanged.
func (m modeSetting) parse(keyword string, isOn *bool) error {
	switch keyword {
	case "":
	case m.off, m.on:
		*isOn = keyword == m.on
	default:
		return fmt.Errorf("%s is %.20q: it must be %s or %s", m.name, keyword, m.off, m.on)
	}
	return nil
}

func (m modeSetting) format(isOn bool) string {
	if isOn {
		return m.on
	}
	return m.off
}

// formatIfChanged returns the keyword for isOn, or "" if isOn is the default.
func (m modeSetting) formatIfChanged(isOnByDefault, isOn bool) string {
	if isOn == isOnByDefault {
		return ""
	}
	return m.format(isOn)
}

func setIfPresent[T any](to *T, from *T) {
	if from != nil {
		*to = *from
	}
}

// Config converts the settings to a validated [Config], filling in the defaults of their behavior
// version. It returns an error that names the first invalid setting.
func (s Settings) Config() (Config, error) {
	version, err := VersionByName(s.BehaviorVersion)
	if err != nil {
		return DefaultConfig(), err
	}
	c := version.Defaults
	setIfPresent(&c.Nodes, s.Nodes)
	if s.Profile != "" {
		p, err := version.Profile(s.Profile)
		if err != nil {
			return c, err
		}
		c.Rules = p.Rules
	}
	if err := setRules(&c.Rules, s.Rules); err != nil {
		return c, err
	}
	s.applyTo(&c.Rules)
	if t := s.Timers; t != nil {
		if err := timerModes.parse(t.Mode, &c.Timers.Running); err != nil {
			return c, err
		}
		setIfPresent(&c.Timers.Heartbeat, t.HeartbeatInterval)
		if t.ElectionTimeout != nil {
			c.Timers.ElectionMin, c.Timers.ElectionMax = t.ElectionTimeout[0], t.ElectionTimeout[1]
		}
	}
	if s.Network != nil {
		if err := s.Network.validate(); err != nil {
			return c, err
		}
		c.Network = c.Network.With(s.Network)
	}
	if s.Clients != nil {
		setIfPresent(&c.Clients.Count, s.Clients.Count)
		setIfPresent(&c.Clients.Timeout, s.Clients.Timeout)
	}
	if s.Disk != nil {
		if err := diskModes.parse(s.Disk.Mode, &c.Disk.Buffered); err != nil {
			return c, err
		}
		if s.Disk.Latency != nil {
			c.Disk.LatencyMin, c.Disk.LatencyMax = s.Disk.Latency[0], s.Disk.Latency[1]
		}
	}
	if err := sendModes.parse(s.SendMode, &c.ManualSend); err != nil {
		return c, err
	}
	if err := c.SetImplementation(s.Implementation); err != nil {
		return c, err
	}
	setIfPresent(&c.Seed, s.Seed)
	if err := c.SetOverrides(s.Overrides); err != nil {
		return c, err
	}
	if err := c.Validate(); err != nil {
		return c, err
	}
	return c, nil
}

// setRules turns the named rules in r on or off. It returns an error for an unknown name.
func setRules(r *raft.Rules, states map[string]bool) error {
	for _, name := range slices.Sorted(maps.Keys(states)) {
		rule, err := raft.RuleByName(name)
		if err != nil {
			return err
		}
		rule.Set(r, states[name])
	}
	return nil
}

// overrideSettings returns the per-node overrides of c, keyed by node name, or nil if there are
// none.
func overrideSettings(c *Config) map[string]*NodeSettings {
	var out map[string]*NodeSettings
	for id := range c.Overrides {
		if overrides := c.Overrides[id].overrides(c); overrides != nil {
			if out == nil {
				out = map[string]*NodeSettings{}
			}
			out[raft.NodeID(id).String()] = overrides
		}
	}
	return out
}

// SettingsOf returns settings that spell out every value of c, including every rule. It sets
// Profile only if the rules exactly match a profile of some behavior version.
func SettingsOf(c Config) Settings {
	s := Settings{
		Nodes: &c.Nodes, Rules: RulesByName(c.Rules), Params: ParamsOf(c.Rules),
		Timers:  &TimerSettings{timerModes.format(c.Timers.Running), &[2]int64{c.Timers.ElectionMin, c.Timers.ElectionMax}, &c.Timers.Heartbeat},
		Network: c.Network.Settings(),
		Seed:    &c.Seed, SendMode: sendModes.format(c.ManualSend),
		Overrides: overrideSettings(&c), Clients: &ClientSettings{&c.Clients.Count, &c.Clients.Timeout},
		Disk: &DiskSettings{diskModes.format(c.Disk.Buffered), &[2]int64{c.Disk.LatencyMin, c.Disk.LatencyMax}},
	}
	if c.Implementation != nil {
		s.Implementation = c.Implementation.Name()
	}
	for _, version := range BehaviorVersions {
		for _, p := range version.Profiles {
			if p.Rules == c.Rules {
				s.Profile = p.Name
			}
		}
	}
	return s
}

// RulesByName returns the on/off state of every rule in r, keyed by rule name.
func RulesByName(r raft.Rules) map[string]bool {
	rules := map[string]bool{}
	for _, rule := range raft.RuleList {
		rules[rule.Name] = rule.IsEnabled(r)
	}
	return rules
}

// MinimalSettings returns minimal settings for c. They name the closest profile and contain only the
// values that differ from that profile and from the latest version's defaults.
func MinimalSettings(c Config) Settings {
	var s Settings
	d := DefaultConfig()
	profiles := LatestVersion().Profiles
	profile, rules := profiles[0], diffRules(c.Rules, profiles[0].Rules)
	for _, p := range profiles[1:] {
		if other := diffRules(c.Rules, p.Rules); len(other) < len(rules) {
			profile, rules = p, other
			s.Profile = p.Name
		}
	}
	s.Rules = rules
	s.Nodes = nilIfDefault(d.Nodes, c.Nodes)
	s.Params = diffParams(c.Rules, profile.Rules)
	s.Seed = nilIfDefault(d.Seed, c.Seed)
	s.Overrides = overrideSettings(&c)
	clients := ClientSettings{nilIfDefault(d.Clients.Count, c.Clients.Count), nilIfDefault(d.Clients.Timeout, c.Clients.Timeout)}
	if clients != (ClientSettings{}) {
		s.Clients = &clients
	}
	if disk := (DiskSettings{diskModes.formatIfChanged(d.Disk.Buffered, c.Disk.Buffered),
		nilIfDefault([2]int64{d.Disk.LatencyMin, d.Disk.LatencyMax}, [2]int64{c.Disk.LatencyMin, c.Disk.LatencyMax})}); disk != (DiskSettings{}) {
		s.Disk = &disk
	}
	s.SendMode = sendModes.formatIfChanged(d.ManualSend, c.ManualSend)
	if c.Implementation != nil {
		s.Implementation = c.Implementation.Name()
	}
	if t := (TimerSettings{
		timerModes.formatIfChanged(d.Timers.Running, c.Timers.Running),
		nilIfDefault([2]int64{d.Timers.ElectionMin, d.Timers.ElectionMax}, [2]int64{c.Timers.ElectionMin, c.Timers.ElectionMax}),
		nilIfDefault(d.Timers.Heartbeat, c.Timers.Heartbeat),
	}); t != (TimerSettings{}) {
		s.Timers = &t
	}
	if network := (NetworkSettings{
		nilIfDefault([2]int64{d.Network.LatencyMin, d.Network.LatencyMax}, [2]int64{c.Network.LatencyMin, c.Network.LatencyMax}),
		nilIfDefault(PercentOf(d.Network.Loss), PercentOf(c.Network.Loss)),
		nilIfDefault(PercentOf(d.Network.Duplicate), PercentOf(c.Network.Duplicate)),
		nilIfDefault(d.Network.Reorder, c.Network.Reorder),
	}); network != (NetworkSettings{}) {
		s.Network = &network
	}
	return s
}

// nilIfDefault returns a pointer to value, or nil if value equals defaultValue.
func nilIfDefault[T comparable](defaultValue, value T) *T {
	if value == defaultValue {
		return nil
	}
	return &value
}

// diffRules returns the state of each rule in r that differs from other, or nil if none differs.
func diffRules(r, other raft.Rules) map[string]bool {
	if r == other {
		return nil // This is the usual case, and the loop copies both sets for every rule.
	}
	var rules map[string]bool
	for _, rule := range raft.RuleList {
		if on := rule.IsEnabled(r); on != rule.IsEnabled(other) {
			if rules == nil {
				rules = map[string]bool{}
			}
			rules[rule.Name] = on
		}
	}
	return rules
}

// Params is the serialized form of the numeric parameters in [raft.Params]. A nil field leaves the
// parameter at its default.
type Params struct {
	MaxEntries    *int `json:"maxEntries,omitempty"`
	SnapshotAfter *int `json:"snapshotAfter,omitempty"`
	ChunkSize     *int `json:"chunkSize,omitempty"`
	ClockDrift    *int `json:"clockDrift,omitempty"`
	MaxSessions   *int `json:"maxSessions,omitempty"`
	RetainEntries *int `json:"retainEntries,omitempty"`
}

// Fields returns pointers to the fields in the order of [raft.Params], so that callers can read or
// set them in a loop.
func (s *Params) Fields() []**int {
	return []**int{&s.MaxEntries, &s.SnapshotAfter, &s.ChunkSize, &s.ClockDrift, &s.MaxSessions, &s.RetainEntries}
}

// applyTo copies the non-nil parameters into r.
func (s *Params) applyTo(r *raft.Rules) {
	for i, n := range s.Fields() {
		if *n != nil {
			raft.Params[i].Set(r, **n)
		}
	}
}

// diffParams returns the parameters of r that differ from those of defaults.
func diffParams(r, defaults raft.Rules) (s Params) {
	for i, n := range s.Fields() {
		*n = nilIfDefault(raft.Params[i].Get(defaults), raft.Params[i].Get(r))
	}
	return s
}

// ParamsOf returns every numeric parameter of r.
func ParamsOf(r raft.Rules) (s Params) {
	for i, n := range s.Fields() {
		value := raft.Params[i].Get(r)
		*n = &value
	}
	return s
}
