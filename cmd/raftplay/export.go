package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftplay/raft/export"
	"raftplay/scenarios"
	"raftplay/web/render"
)

// exportFormats are those of the journal, and what else a run can be written as.
var exportFormats = append(slices.Clone(export.Formats), "scenario", "svg", "png", "html")

// formatOf returns the format that a file's ending stands for, "" if none.
func formatOf(file string) string {
	ending := strings.TrimPrefix(strings.ToLower(filepath.Ext(file)), ".")
	for _, format := range export.Formats {
		if export.Endings[format] == ending {
			return format
		}
	}
	return map[string]string{"table": "table", "yaml": "scenario", "yml": "scenario", "svg": "svg", "png": "png", "html": "html", "htm": "html"}[ending]
}

var exportCommand = subcommand{
	name:  "export",
	usage: "export [-format FORMAT] [-section N] [-at start|end|EVENT] [-theme light|dark] [-width PX] [-legend] [-unfolded] [-animate] [-o FILE] NAME|FILE|LINK|-",
	about: `Plays a scenario of the library, of a file or of standard input, or the run that a link carries, and
writes it as a picture, a page, a diagram, a document, data or a scenario. A page, html, is one file that
plays the run in a browser without a server or a network, asks what a lesson asks, and prints. Only a
scenario can be played again: JSON, the journal, is for other programs. The letters of a PNG are Latin,
Greek and Cyrillic; an SVG has all.

With -animate an SVG plays the run by itself, also as an image in a README or on a slide: it needs no script.
It stands still, complete, for readers who ask for less motion, and on paper. To print a long run, write a
page: its diagrams are cut where sheets end.`,
	examples: []string{
		"raftplay export -legend -o two-leaders.svg test_command_2_leaders_2",
		"raftplay export -section 2 -theme dark -o lesson.png lesson.yaml",
		"raftplay export -section 3 -animate -o election.svg leader-crash",
		"raftplay export -o lesson.html leader-crash",
		"raftplay export -o first-election.md first-election",
		"raftplay export -format scenario 'https://raft.example.org/#/r/1eJw…' > my-run.yaml",
	},
	words: func(flag string) []string {
		switch flag {
		case "format":
			return exportFormats
		case "theme":
			return []string{"light", "dark"}
		}
		return libraryNames(flag)
	},
	run: exportRun,
}

// exportOptions are what the flags of export set.
type exportOptions struct {
	format, file string
	at           string // where a page opens
	picture      render.Options
}

func exportRun(f *flag.FlagSet, parse func() error, s streams) (int, error) {
	var e exportOptions
	f.StringVar(&e.format, "format", "", "what to write: "+strings.Join(exportFormats, ", ")+"; if not given, as the file's ending says")
	f.StringVar(&e.file, "o", "", "the file to write, in place of what it holds; standard output if not given, or -")
	f.StringVar(&e.at, "at", "start", "of a page, html: where it opens: start, end, or the number of an event")
	f.IntVar(&e.picture.Section, "section", 0, "only this section, 1, 2, 3, …; 0 is all")
	f.StringVar(&e.picture.Theme, "theme", "light", "of a picture: light or dark")
	f.IntVar(&e.picture.Width, "width", 0, "of a picture, 480 to 2400 pixels; 0 is as the nodes need it. A PNG has twice as many, unless it is large")
	f.BoolVar(&e.picture.Legend, "legend", false, "explain the signs below a picture")
	f.BoolVar(&e.picture.Unfolded, "unfolded", false, "show every message in a picture, also those of heartbeats that change nothing")
	f.BoolVar(&e.picture.Animate, "animate", false, "make an SVG that plays by itself, row by row, and waits where something matters; for a section, or a short run")
	if err := parse(); err != nil {
		return 0, err
	}
	if f.NArg() != 1 {
		return 0, fmt.Errorf("one run is wanted, %d are given, after all flags: \"raftplay export -h\" shows how", f.NArg())
	}
	if err := e.check(f); err != nil {
		return 0, err
	}
	p, err := playNamed(f.Arg(0), s.in)
	if err != nil {
		return 0, err
	}
	if err := e.save(p, s.out); err != nil {
		return 0, err
	}
	return p.report(s.err), nil
}

// save writes the run into its file, or to standard output.
func (e *exportOptions) save(o outcome, out io.Writer) error {
	written, err := e.write(o)
	if err != nil {
		return err
	}
	if e.file != "" && e.file != "-" {
		return os.WriteFile(e.file, written, 0o644)
	}
	_, err = out.Write(written)
	return err
}

// check finds the format, and what does not go with it.
func (e *exportOptions) check(f *flag.FlagSet) error {
	if e.format == "" {
		e.format = formatOf(e.file)
	}
	switch {
	case e.format == "" && (e.file == "" || e.file == "-"):
		return fmt.Errorf("say what to write: -format with one of %s, or -o with a file whose ending says it", strings.Join(exportFormats, ", "))
	case e.format == "":
		return fmt.Errorf("the ending of %s says no format: give -format with one of %s", e.file, strings.Join(exportFormats, ", "))
	case !slices.Contains(exportFormats, e.format):
		return fmt.Errorf("unknown format %q: the formats are %s", e.format, strings.Join(exportFormats, ", "))
	case e.format == "scenario" && e.picture.Section != 0:
		return errors.New("a scenario plays from the beginning: leave out -section")
	case e.format != "svg" && e.picture.Animate:
		return fmt.Errorf("-animate is for svg, not for %s", e.format)
	case e.format == "html" && e.picture.Section != 0:
		return errors.New("a page has all sections: leave out -section, and choose with -at where it opens")
	}
	var err error
	f.Visit(func(set *flag.Flag) {
		if set.Name == "at" && e.format != "html" {
			err = fmt.Errorf("-at is for a page, html, not for %s", e.format)
		}
		if slices.Contains([]string{"theme", "width", "legend", "unfolded"}, set.Name) && e.format != "svg" && e.format != "png" {
			err = fmt.Errorf("-%s is for pictures, svg and png, not for %s", set.Name, e.format)
		}
	})
	return err
}

// write returns the run in the format.
func (e *exportOptions) write(o outcome) ([]byte, error) {
	switch e.format {
	case "scenario":
		scenario := *o.scenario // a link's run may have another configuration
		scenario.Config = o.run.Config()
		return scenarios.Encode(&scenario, o.run.Actions())
	case "html":
		return handoutOf(o, e.at)
	case "svg", "png":
		svg, err := render.SVG(o.document(), e.picture)
		if err != nil || e.format == "svg" {
			return svg, err
		}
		return render.PNG(svg)
	}
	return export.Export(e.format, o.document(), e.picture.Section)
}
