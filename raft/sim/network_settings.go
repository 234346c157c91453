package sim

import (
	"fmt"
	"math"
	"strings"
)

// NetworkSettings is the serialized form of [Network]. Every field is optional.
type NetworkSettings struct {
	// Latency is the minimum and maximum message delay in milliseconds.
	Latency *[2]int64 `json:"latency,omitempty"`
	// LossPercent is the share of messages that are lost.
	LossPercent *Percent `json:"lossPercent,omitempty"`
	// DuplicatePercent is the share of messages that arrive twice.
	DuplicatePercent *Percent `json:"duplicatePercent,omitempty"`
	Reorder          *bool    `json:"reorder,omitempty"`
}

// Percent is a percentage from 0 to 100, in steps of 0.1.
type Percent float64

// PercentOf converts thousandths, in which the simulator computes, to a percentage.
func PercentOf(thousandths int) Percent { return Percent(thousandths) / 10 }

// Thousandths is the inverse of [PercentOf].
func (p Percent) Thousandths() int { return int(math.Round(float64(p) * 10)) }

// validate returns an error that names the setting if p is out of range or too precise. A nil p is valid.
func (p *Percent) validate(name string) error {
	if p == nil {
		return nil
	}
	if *p < 0 || *p > 100 || PercentOf(p.Thousandths()) != *p {
		return fmt.Errorf("%s is %g: it must be from 0 to 100 in steps of 0.1", name, *p)
	}
	return nil
}

// Settings returns settings that spell out every value of n.
func (n Network) Settings() *NetworkSettings {
	return &NetworkSettings{
		Latency:          &[2]int64{n.LatencyMin, n.LatencyMax},
		LossPercent:      new(PercentOf(n.Loss)),
		DuplicatePercent: new(PercentOf(n.Duplicate)),
		Reorder:          &n.Reorder,
	}
}

// diffNetwork returns the settings in which after differs from before.
func diffNetwork(before, after Network) NetworkSettings {
	oldLatency := [2]int64{before.LatencyMin, before.LatencyMax}
	newLatency := [2]int64{after.LatencyMin, after.LatencyMax}
	return NetworkSettings{
		Latency:          nilIfDefault(oldLatency, newLatency),
		LossPercent:      nilIfDefault(PercentOf(before.Loss), PercentOf(after.Loss)),
		DuplicatePercent: nilIfDefault(PercentOf(before.Duplicate), PercentOf(after.Duplicate)),
		Reorder:          nilIfDefault(before.Reorder, after.Reorder),
	}
}

// validate returns an error for the first invalid setting that s specifies.
func (s *NetworkSettings) validate() error {
	if s.Latency != nil {
		low, high := s.Latency[0], s.Latency[1]
		if low < 0 || high < low || high > maxDurationMs {
			return fmt.Errorf("network.latency is %d to %d: it must be an ascending range within 0 to %d",
				low, high, maxDurationMs)
		}
	}
	return firstError(
		s.LossPercent.validate("network.lossPercent"),
		s.DuplicatePercent.validate("network.duplicatePercent"))
}

// With returns n with the settings that s specifies, which must be valid.
func (n Network) With(s *NetworkSettings) Network {
	if s.Latency != nil {
		n.LatencyMin, n.LatencyMax = s.Latency[0], s.Latency[1]
	}
	if s.LossPercent != nil {
		n.Loss = s.LossPercent.Thousandths()
	}
	if s.DuplicatePercent != nil {
		n.Duplicate = s.DuplicatePercent.Thousandths()
	}
	setIfPresent(&n.Reorder, s.Reorder)
	return n
}

// describe lists the settings that s specifies, such as "latency 100 to 120 ms, loss 5%". It returns
// "" if there are none.
func (s *NetworkSettings) describe() string {
	var parts []string
	if s.Latency != nil {
		parts = append(parts, "latency "+formatMsRange(*s.Latency))
	}
	if s.LossPercent != nil {
		parts = append(parts, fmt.Sprintf("loss %g%%", *s.LossPercent))
	}
	if s.DuplicatePercent != nil {
		parts = append(parts, fmt.Sprintf("duplication %g%%", *s.DuplicatePercent))
	}
	if s.Reorder != nil {
		parts = append(parts, "reordering "+formatOnOff(*s.Reorder))
	}
	return strings.Join(parts, ", ")
}

func formatOnOff(isOn bool) string {
	if isOn {
		return "on"
	}
	return "off"
}
