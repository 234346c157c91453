package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftplay/raft/check"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/budget"
	"raftplay/server/link"
	"raftplay/server/script"
)

// source is a scenario's file and the trace table that is expected of it, or a
// link that carries a run.
type source struct {
	file     string
	text     []byte
	table    []byte
	hasTable bool
	inside   bool   // the library's
	isLink   bool   // then there is nothing else but
	link     string // the payload
}

// outcome is a run that came of a source.
type outcome struct {
	run      *sim.Run
	scenario *scenarios.Scenario  // whose words belong to it
	failures []string             // what did not come as the scenario says, or as the link's run did
	wrongAt  int                  // the event after which the first of them shows; 0 if that is not known
	attempt  *scenarios.Judgement // of a link: what came of it as an attempt at a challenge, nil if it is none
	unread   string               // the file with the words that the link's run left behind, if it is not here
	stopped  bool                 // the last of them is a step that could not be played: the run ends before it
}

// document returns the run with its words, for export.
func (o outcome) document() export.Document { return o.scenario.Document(o.run) }

// find finds what is to be played: "-" is standard input, a name is the library's, also in the address
// that opens it, an address with a run in it is a link, all else is a file or the run of a link
// without its address.
func find(name string, in io.Reader) (source, error) {
	if found := inGallery.FindStringSubmatch(name); found != nil {
		name = found[1]
	}
	if name == "-" {
		text, err := io.ReadAll(io.LimitReader(in, scenarios.MaxFile+1))
		if carried, is := payload(strings.TrimSpace(string(text))); is {
			return source{isLink: true, link: carried}, err
		}
		return source{file: "standard input", text: text}, err
	}
	if slices.Contains(scenarios.List(), name) {
		text, err := scenarios.Source(name)
		table, missing := scenarios.Table(name)
		return source{file: name + ".yaml", text: text, table: table, hasTable: missing == nil, inside: true}, err
	}
	if carried, is := payload(name); is {
		return source{isLink: true, link: carried}, nil
	}
	if shortLink.MatchString(name) {
		return source{}, errors.New("this short link is kept by its server: open it in a browser, and copy the link that carries the run")
	}
	if sessionAddress.MatchString(name) {
		return source{}, errors.New("this session is live on its server: open it in a browser, press Share, and copy the link that carries the run")
	}
	text, err := readFile(name)
	if err != nil && link.IsPayload(name) {
		return source{isLink: true, link: name}, nil
	}
	if errors.Is(err, os.ErrNotExist) && filepath.Ext(name) != "" { // no name of the library has an ending
		return source{}, fmt.Errorf("there is no file %q", name)
	}
	if errors.Is(err, os.ErrNotExist) {
		return source{}, fmt.Errorf("%q%s is neither a file nor a link, nor a scenario of the library, which has %s", name, scenarios.Near(name, scenarios.List()), strings.Join(scenarios.List(), ", "))
	}
	if err != nil {
		return source{}, err
	}
	table, err := os.ReadFile(tableFile(name))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return source{}, err
	}
	return source{file: name, text: text, table: table, hasTable: err == nil}, nil
}

var (
	address        = regexp.MustCompile(`^\S*(?:#/r/|/embed(?:\?[^#\s]*)?#)(\S*?)(?:\?view=\w+)?$`)
	shortLink      = regexp.MustCompile(`^https?://\S*(?:/s/|#/k/|/embed(?:\?[^#\s]*)?#k/)\w+(?:\?view=\w+)?$`)
	inGallery      = regexp.MustCompile(`^https?://\S*#/scenario/([\w-]+)$`)
	sessionAddress = regexp.MustCompile(`^https?://\S*#/s/\S+$`)
)

// payload returns what an address carries, if it is one that carries a run.
func payload(name string) (string, bool) {
	found := address.FindStringSubmatch(name)
	if found == nil || shortLink.MatchString(name) {
		return "", false
	}
	return found[1], true
}

// libraryNames are what a shell offers as an argument, and rules where they are switched. What stands behind another flag is not known.
func libraryNames(flag string) []string {
	switch flag {
	case "":
		return scenarios.List()
	case "rules":
		return ruleSwitches()
	}
	return nil
}

// playNamed finds what is to be played, and plays it.
func playNamed(name string, in io.Reader) (outcome, error) {
	found, err := find(name, in)
	if err != nil {
		return outcome{}, err
	}
	return found.play()
}

// report tells what did not come as the scenario says, or as the link's run did, and
// returns the status.
func (o outcome) report(to io.Writer) int {
	for _, failure := range o.failures {
		fmt.Fprintln(to, failure)
	}
	if o.unread != "" {
		fmt.Fprintf(to, "the link's run belongs to %s, whose words it does not carry: where that file is, this tells more\n", o.unread)
	}
	if o.attempt != nil && o.attempt.Actions > 0 {
		fmt.Fprintln(to, o.attempt)
	}
	if len(o.failures) > 0 {
		return differs
	}
	return fine
}

// play plays the source to its end.
func (s source) play() (outcome, error) {
	if s.isLink {
		return playLink(s.link)
	}
	scenario, err := scenarios.ParseFile(s.file, s.text)
	if err != nil {
		return outcome{}, err
	}
	player, err := scenario.Play()
	var stop scenarios.Mistakes
	if err != nil && !errors.As(err, &stop) {
		return outcome{}, err
	}
	o := outcome{run: player.Run(), scenario: scenario, failures: player.Failures(), wrongAt: player.FailedAt()}
	if stop != nil {
		o.failures, o.stopped = append(o.failures, stop.Error()+"; the run ends before this step"), true
		o.wrongAt = cmp.Or(o.wrongAt, o.run.Journal().Len())
	} else {
		o.failures = append(o.failures, scenario.TryChallenge(nil)...)
	}
	return o, nil
}

func playLink(carried string) (outcome, error) {
	r, err := link.Unpack(carried)
	if err != nil {
		return outcome{}, err
	}
	unread, err := findWords(&r)
	if err != nil {
		return outcome{}, err
	}
	scenario, err := r.LoadScenario()
	if err != nil {
		return outcome{}, err
	}
	played, err := r.Play(budget.DefaultLimits())
	if err != nil {
		return outcome{}, err
	}
	if scenario == nil {
		scenario = scenarios.Untitled(played.Run.Config())
	}
	o := outcome{run: played.Run, scenario: scenario, unread: unread}
	if o.attempt, err = script.Judge(scenario, played.Run); err != nil {
		return outcome{}, err
	}
	if played.Differs != nil {
		o.failures = []string{played.Differs.Text}
	}
	for _, v := range scenario.Unexpected(check.Journal(o.run.Journal()).Violations()) {
		o.failures = append(o.failures, fmt.Sprintf("an invariant was broken: %s", v))
	}
	return o, nil
}

// findWords gives a link's run the words that it left behind: those of a scenario of somebody's own, if its file is in this
// directory. Else it returns the file's name.
func findWords(r *link.Run) (unread string, err error) {
	if r.Scenario == "" || r.Source != "" || slices.Contains(scenarios.List(), r.Scenario) || filepath.Base(r.Scenario) != r.Scenario {
		return "", nil
	}
	file := r.Scenario + ".yaml"
	text, err := readFile(file)
	if errors.Is(err, os.ErrNotExist) {
		return file, nil
	}
	r.Source = string(text)
	return "", err
}

// readFile reads a file, but no more of it than it takes to see that it is too large.
func readFile(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a directory: name its files, as in %s", name, filepath.Join(name, "*.yaml"))
	}
	return io.ReadAll(io.LimitReader(f, scenarios.MaxFile+1))
}

// tableFile returns where the trace table of a scenario file is kept.
func tableFile(file string) string {
	return strings.TrimSuffix(strings.TrimSuffix(file, ".yaml"), ".yml") + ".table"
}
