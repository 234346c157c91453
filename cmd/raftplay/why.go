package main

import (
	"errors"
	"flag"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"raftplay/web/render/jsvm"
)

var whyCommand = subcommand{
	name:  "why",
	usage: "why [-at EVENT] NAME|FILE|LINK|- EVENT|commit NODE/INDEX|entry NODE/INDEX|vote NODE|role NODE|term NODE",
	about: `Plays a run and tells why something is so in it, as the page does: the reason in one sentence, then the
events that led there. An event is asked about for what it decided; the numbers of events are those of the page.`,
	examples: []string{
		"raftplay why leader-crash commit N-2/3  # entry 3 is committed at N-2",
		"raftplay why -at 30 lesson.yaml role N-1",
		"raftplay why commit-rule 122",
	},
	words: libraryNames,
	run:   whyRun,
}

// explain is the page's own "why?".
var explain = jsvm.Function{Module: "js/model/causes.js", Call: `(journal, { target, upTo }, { why }) => why(journal, target, { upTo })`}

// explanation is what it answers.
type explanation struct {
	Because string `json:"because"`
	Steps   []struct {
		Seq  int    `json:"seq"`
		Text string `json:"text"`
	} `json:"steps"`
}

func whyRun(f *flag.FlagSet, parse func() error, s streams) (int, error) {
	at := f.Int("at", 0, "ask as of this event; 0 is the run's end")
	if err := parse(); err != nil {
		return 0, err
	}
	if f.NArg() < 2 {
		return 0, errors.New("a run is wanted, and what to explain of it: \"raftplay why -h\" shows how")
	}
	p, err := playNamed(f.Arg(0), s.in)
	if err != nil {
		return 0, err
	}
	journal := p.run.Journal()
	if *at < 0 || *at > journal.Len() {
		return 0, fmt.Errorf("-at %d: the run has the events 1 to %d", *at, journal.Len())
	}
	if *at == 0 {
		*at = journal.Len()
	}
	target, err := asked(f.Args()[1:], journal.Len(), len(journal.At(*at).Nodes)-1)
	if err != nil {
		return 0, err
	}
	var found explanation
	if err := explain.Ask(journal, map[string]any{"target": target, "upTo": *at}, &found); err != nil {
		return 0, err
	}
	if len(found.Steps) == 0 {
		fmt.Fprintf(s.out, "Nothing led to that by event %d: it is not so, or it was so from the start.\n", *at)
		return differs, nil
	}
	fmt.Fprintf(s.out, "%s\n\n", found.Because)
	for _, step := range found.Steps {
		fmt.Fprintf(s.out, "%6d  %s\n", step.Seq, step.Text)
	}
	return p.report(s.err), nil
}

var place = regexp.MustCompile(`^N-(\d+)(?:/(\d+))?$`)

// asked reads what is to be explained, as the page's modules name it (Target in
// causes.js), of a run with so many events and nodes.
func asked(words []string, events, nodes int) (map[string]int, error) {
	what := words[0]
	if event, err := strconv.Atoi(what); err == nil && len(words) == 1 {
		if event < 1 || event > events {
			return nil, fmt.Errorf("there is no event %d: the run has 1 to %d", event, events)
		}
		return map[string]int{"event": event}, nil
	}
	indexed := what == "commit" || what == "entry"
	if !indexed && what != "vote" && what != "role" && what != "term" {
		return nil, fmt.Errorf("%q is nothing that can be explained: give the number of an event, or commit, entry, vote, role or term and a node", what)
	}
	found := place.FindStringSubmatch(strings.Join(words[1:], " "))
	if found == nil || indexed != (found[2] != "") {
		return nil, fmt.Errorf("%s wants a node%s", what, map[bool]string{true: " and an index, like N-2/3", false: ", like N-2"}[indexed])
	}
	node, err := strconv.Atoi(found[1])
	if err != nil || node < 1 || node > nodes {
		return nil, fmt.Errorf("there is no N-%s: the nodes are N-1 to N-%d", found[1], nodes)
	}
	target := map[string]int{what: node}
	if indexed {
		if target["index"], err = strconv.Atoi(found[2]); err != nil || target["index"] < 1 {
			return nil, fmt.Errorf("%s is no index: the first entry has 1", found[2])
		}
	}
	return target, nil
}
