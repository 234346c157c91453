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
	// BehaviorVersion supplies the profiles and defaults. Empty selects the latest.
	BehaviorVersion string `json:"behaviorVersion,omitempty"`
	Nodes           *int   `json:"nodes,omitempty"`
	Profile         string `json:"profile,omitempty"`
	// Rules turns individual rules on or off, using the names in raft.RuleList.
	Rules map[string]bool `json:"rules,omitempty"`
	Params
	Timers  *TimerSettings   `json:"timers,omitempty"`
	Network *NetworkSettings `json:"network,omitempty"`
	// Overrides holds per-node settings, keyed by node name, such as "N-2".
	Overrides map[string]*NodeSettings `json:"overrides,omitempty"`
	Clients   *ClientSettings          `json:"clients,omitempty"`
	Disk      *DiskSettings            `json:"disk,omitempty"`
	// SendMode is "immediate" or "manual". See Config.ManualSend.
	SendMode string `json:"sendMode,omitempty"`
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
	timerModes = modeSetting{name: "timers.mode", off: "manual", on: "running"}
	diskModes  = modeSetting{name: "disk.mode", off: "instant", on: "buffered"}
	sendModes  = modeSetting{name: "sendMode", off: "immediate", on: "manual"}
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
	if err := s.applyRules(&c.Rules, version); err != nil {
		return c, err
	}
	if err := s.Timers.applyTo(&c.Timers); err != nil {
		return c, err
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
	if err := s.Disk.applyTo(&c.Disk); err != nil {
		return c, err
	}
	if err := sendModes.parse(s.SendMode, &c.ManualSend); err != nil {
		return c, err
	}
	if err := c.SetImplementation(s.Implementation); err != nil {
		return c, err
	}
	setIfPresent(&c.Seed, s.Seed)

	// The overrides come last, because a node inherits the cluster-wide settings that it omits.
	if err := c.SetOverrides(s.Overrides); err != nil {
		return c, err
	}
	return c, c.Validate()
}

// applyRules sets rules to the profile that s names, if any, as version defines it. It then applies the individual
// rules and parameters of s.
func (s Settings) applyRules(rules *raft.Rules, version BehaviorVersion) error {
	if s.Profile != "" {
		profile, err := version.Profile(s.Profile)
		if err != nil {
			return err
		}
		*rules = profile.Rules
	}

	if err := setRules(rules, s.Rules); err != nil {
		return err
	}
	s.applyParams(rules)
	return nil
}

// applyTo copies the settings that s specifies into timers. s may be nil.
func (s *TimerSettings) applyTo(timers *Timers) error {
	if s == nil {
		return nil
	}

	if err := timerModes.parse(s.Mode, &timers.Running); err != nil {
		return err
	}
	setIfPresent(&timers.Heartbeat, s.HeartbeatInterval)
	if s.ElectionTimeout != nil {
		timers.ElectionMin, timers.ElectionMax = s.ElectionTimeout[0], s.ElectionTimeout[1]
	}
	return nil
}

// applyTo copies the settings that s specifies into disk. s may be nil.
func (s *DiskSettings) applyTo(disk *Disk) error {
	if s == nil {
		return nil
	}

	if err := diskModes.parse(s.Mode, &disk.Buffered); err != nil {
		return err
	}
	if s.Latency != nil {
		disk.LatencyMin, disk.LatencyMax = s.Latency[0], s.Latency[1]
	}
	return nil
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
		Nodes:  &c.Nodes,
		Rules:  RulesByName(c.Rules),
		Params: ParamsOf(c.Rules),
		Timers: &TimerSettings{
			Mode:              timerModes.format(c.Timers.Running),
			ElectionTimeout:   &[2]int64{c.Timers.ElectionMin, c.Timers.ElectionMax},
			HeartbeatInterval: &c.Timers.Heartbeat,
		},
		Network:   c.Network.Settings(),
		Overrides: overrideSettings(&c),
		Clients:   &ClientSettings{Count: &c.Clients.Count, Timeout: &c.Clients.Timeout},
		Disk: &DiskSettings{
			Mode:    diskModes.format(c.Disk.Buffered),
			Latency: &[2]int64{c.Disk.LatencyMin, c.Disk.LatencyMax},
		},
		SendMode: sendModes.format(c.ManualSend),
		Seed:     &c.Seed,
	}
	if c.Implementation != nil {
		s.Implementation = c.Implementation.Name()
	}

	// The versions are listed oldest first, so the newest match wins.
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
	defaults := DefaultConfig()
	profile := findClosestProfile(c.Rules)
	s := Settings{
		Nodes:     nilIfDefault(defaults.Nodes, c.Nodes),
		Rules:     diffRules(c.Rules, profile.Rules),
		Params:    diffParams(c.Rules, profile.Rules),
		Timers:    nilIfZero(diffTimerSettings(defaults.Timers, c.Timers)),
		Network:   nilIfZero(diffNetwork(defaults.Network, c.Network)),
		Overrides: overrideSettings(&c),
		Clients:   nilIfZero(diffClients(defaults.Clients, c.Clients)),
		Disk:      nilIfZero(diffDisk(defaults.Disk, c.Disk)),
		SendMode:  sendModes.formatIfChanged(defaults.ManualSend, c.ManualSend),
		Seed:      nilIfDefault(defaults.Seed, c.Seed),
	}

	if defaultProfile := LatestVersion().Profiles[0]; profile.Name != defaultProfile.Name {
		s.Profile = profile.Name
	}
	if c.Implementation != nil {
		s.Implementation = c.Implementation.Name()
	}
	return s
}

// findClosestProfile returns the first of the latest version's profiles that differ from r in the fewest rules.
func findClosestProfile(r raft.Rules) raft.Profile {
	profiles := LatestVersion().Profiles
	closest := profiles[0]
	fewest := len(diffRules(r, closest.Rules))
	for _, profile := range profiles[1:] {
		if differences := len(diffRules(r, profile.Rules)); differences < fewest {
			closest, fewest = profile, differences
		}
	}
	return closest
}

// diffTimerSettings returns the settings in which timers differs from defaults.
func diffTimerSettings(defaults, timers Timers) TimerSettings {
	durations := diffTimers(defaults, timers)
	return TimerSettings{
		Mode:              timerModes.formatIfChanged(defaults.Running, timers.Running),
		ElectionTimeout:   durations.ElectionTimeout,
		HeartbeatInterval: durations.HeartbeatInterval,
	}
}

// diffClients returns the settings in which clients differs from defaults.
func diffClients(defaults, clients Clients) ClientSettings {
	return ClientSettings{
		Count:   nilIfDefault(defaults.Count, clients.Count),
		Timeout: nilIfDefault(defaults.Timeout, clients.Timeout),
	}
}

// diffDisk returns the settings in which disk differs from defaults.
func diffDisk(defaults, disk Disk) DiskSettings {
	defaultLatency := [2]int64{defaults.LatencyMin, defaults.LatencyMax}
	return DiskSettings{
		Mode:    diskModes.formatIfChanged(defaults.Buffered, disk.Buffered),
		Latency: nilIfDefault(defaultLatency, [2]int64{disk.LatencyMin, disk.LatencyMax}),
	}
}

// nilIfZero returns a pointer to value, or nil if value is the zero value.
func nilIfZero[T comparable](value T) *T {
	var zero T
	return nilIfDefault(zero, value)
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

// applyParams copies the non-nil parameters into r.
func (s *Params) applyParams(r *raft.Rules) {
	for i, field := range s.Fields() {
		if value := *field; value != nil {
			raft.Params[i].Set(r, *value)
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
