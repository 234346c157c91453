package session

import (
	"cmp"
	"context"

	"raftplay/raft/sim"
	"raftplay/server/api"
)

// Info describes the session to the holder of a key.
func (s *Session) Info(key string) (info api.Session, err error) {
	may, err := s.allowed(key)
	if err != nil {
		return info, err
	}
	err = s.do(func() {
		info = api.Session{May: may, Config: sim.SettingsOf(s.config), Branches: s.infos(), Viewers: len(s.participants) + s.elsewhere}
	})
	return info, err
}

// infos returns what the branches are at this moment.
func (s *Session) infos() []api.BranchInfo {
	infos := make([]api.BranchInfo, len(s.branches))
	for i, b := range s.branches {
		infos[i] = s.info(b)
		if script := infos[i].Script; script != nil { // the session goes on writing to it
			copied := *script
			infos[i].Script = &copied
		}
	}
	return infos
}

// watching tells those who hold the view key why they cannot act.
const watching = "This is a view link: you are watching. Who started the session can act."

// welcome returns what a new participant is told first, but for the scenario.
func (s *Session) welcome(p *Participant) api.Welcome {
	w := api.Welcome{
		Is: "welcome", Version: api.Version, Engine: sim.Newest().Version, Session: s.ID, May: p.may,
		Config: sim.SettingsOf(s.config), Branches: s.infos(), Viewers: len(s.participants) + s.elsewhere, Limits: s.hub.Limits,
	}
	w.Limits.Kept = s.hub.Kept()
	if p.may == api.MayAct || s.damaged != "" {
		w.ViewKey = s.ViewKey
	}
	if p.may != api.MayAct {
		w.MayNot = cmp.Or(s.damaged, watching)
	}
	return w
}

// write writes a welcome, with the scenario, when it is its reader's turn: a scenario can be long.
func (s *Session) write(w api.Welcome, who string) (text []byte, err error) {
	err = s.hub.Work(context.Background(), who, func(work *Work) error {
		if s.scenario != nil {
			work.Reads(s.scenario.Text)
			w.Scenario = api.ScenarioOf(s.scenario)
		}
		text = api.Encode(w)
		return nil
	})
	return text, err
}
