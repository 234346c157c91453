package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/cmd/internal/render"
	"raftplay/raft/export"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/static"
	"raftplay/web/handout"
)

// exportFormats lists every format that the export command can write.
var exportFormats = append(slices.Clone(runFormats), "scenario", "svg", "html", "link")

var errPNG = errors.New("the command line cannot write PNG images; use the svg format, " +
	"or open the run in the browser and choose Share, Export and Image to save a PNG")

// exportOptions holds the flags of the export command.
type exportOptions struct {
	outputOptions
	scenario scenarioOptions
	// Where a link or an HTML page opens or an image ends: "start", "end", an event number, or "" for the default.
	startAt   string
	only      string // The part of an image that a slide shows.
	section   int
	style     render.Style
	heading   link.Heading
	publicURL string
}

func newExportCommand() *cli.Command {
	var o exportOptions
	completions := withScenarioCompletions(map[string][]string{
		"format": exportFormats,
		"theme":  {"light", "dark"},
		"at":     {"start", "end"},
		"only":   {"cluster", "logs", "diagram"},
	})
	return &cli.Command{
		Name:      "export",
		Usage:     "Save a run as a link, image, web page, document or data file",
		ArgsUsage: "SCENARIO",
		Description: "Runs a scenario and writes the run as a share link, image, web page, diagram, document, " +
			"data file or scenario. " +
			scenarioArgumentHelp + "\n\n" +
			"The rst and markdown formats are one document, for Sphinx or GitHub. " +
			"Each section has its text, the Raft features that it uses, " +
			"a trace table and a sequence diagram, and verify --against reads its tables. " +
			"The html format is a single file that replays the run in a browser, " +
			"offline and with the lesson's questions. " +
			"Print it for a handout. " +
			"Only the link and scenario formats can be loaded back into Raftplay; " +
			"the json format is for other programs.\n\n" +
			"The image of a run is its summary, with the title, the note, and any changed rule or setting. " +
			"It is the ordinary diagram if the run is too long or too busy, or with --section, " +
			"--all-heartbeats or --name-messages. " +
			"If a share link opens on a comparison, a what-if or an explanation, its image shows that. " +
			"Images are SVG files. For a PNG file, open the run in the browser and choose Share, Export and Image.",
		Metadata: exampleMetadata(
			"raftplay export failover -o lesson.html",
			"raftplay export first-election -o first-election.md",
			"raftplay export test_command_2_leaders_2 -o two-leaders.svg",
			"raftplay export lesson.yaml --section 2 --theme dark -o lesson.svg",
			"raftplay export failover --section 3 --only logs -o slide.svg",
			"# Print a link that opens at event 30.",
			"raftplay export lesson.yaml --format link --at 30 --title 'A stale leader'",
			"# Draw the view that a share link opens.",
			"raftplay export 'https://raft.example.org/#/r/3…' -o view.svg",
			"# Turn a share link into a scenario file.",
			"raftplay export 'https://raft.example.org/#/r/3…' -o my-run.yaml",
		),
		Flags:         slices.Concat(o.flags(exportFormats), o.presentationFlags(), o.scenario.flags()),
		ShellComplete: newCompleter(scenarios.List(), completions),
		ArgValidator:  requireOneScenario,
		Action:        o.exportRun,
	}
}

// presentationFlags returns the flags that select what an export shows and how it looks.
func (o *exportOptions) presentationFlags() []cli.Flag {
	return []cli.Flag{
		sectionFlag(&o.section),
		&cli.StringFlag{Name: "at", Destination: &o.startAt,
			DefaultText: "start for html, otherwise the event of a share link, or end",
			Usage:       "open a link or an HTML page, or end an image, at this `EVENT`: " + eventSyntax},
		&cli.StringFlag{Name: "title", Destination: &o.heading.Title,
			DefaultText: "the title of the link or the scenario",
			Usage:       "give the run this `TITLE`"},
		&cli.StringFlag{Name: "note", Destination: &o.heading.Note,
			Usage: "show this `TEXT` below the title"},
		publicURLFlag(&o.publicURL),
		&cli.StringFlag{Name: "only", Destination: &o.only,
			Usage: "draw only this `PART`, as a 16:9 image for a slide: cluster, logs or diagram"},
		&cli.StringFlag{Name: "theme", Value: "light", Destination: &o.style.Theme,
			Usage: "draw an image in this `THEME`: light or dark"},
		&cli.IntFlag{Name: "width", Destination: &o.style.Width, DefaultText: "fit the nodes, or 1280 with --only",
			Usage: "make an image `N` pixels wide, from 480 to 2400"},
		&cli.BoolFlag{Name: "all-heartbeats", Destination: &o.style.AllHeartbeats,
			Usage: "include heartbeats that change nothing, which images normally collapse"},
		&cli.BoolFlag{Name: "name-messages", Destination: &o.style.NameMessages,
			Usage: "name every message and number every event in an image"},
	}
}

// exportRun plays the scenario that cmd names and saves its run. --title and --note override those of a share link.
func (o *exportOptions) exportRun(ctx context.Context, cmd *cli.Command) error {
	if err := o.validate(cmd); err != nil {
		return err
	}
	return o.scenario.play(ctx, cmd, func(_, result runResult) error {
		result.heading.Title = cmp.Or(o.heading.Title, result.heading.Title)
		result.heading.Note = cmp.Or(o.heading.Note, result.heading.Note)
		return o.saveRun(result, cmd.Writer, cmd.ErrWriter)
	})
}

// isSameFile reports whether paths a and b lead to the same existing file.
func isSameFile(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(infoA, infoB)
}

// rejectOverwritingInput returns an error if file is one of the files that cmd reads.
func rejectOverwritingInput(cmd *cli.Command, file string) error {
	if isStdout(file) {
		return nil
	}
	for _, name := range append(cmd.Args().Slice(), cmd.String("against")) {
		name = resolveShadowing(name)
		readsFile := name != "-" && !isLibraryName(name)
		if readsFile && isSameFile(name, file) {
			return fmt.Errorf("the output file %s is the file being read; choose another name", file)
		}
	}
	return nil
}

// formatFlags lists the flags that apply only to some formats.
var formatFlags = []struct {
	name    string
	formats []string
}{
	{"at", []string{"svg", "html", "link"}},
	{"title", []string{"rst", "puml", "mermaid", "markdown", "scenario", "svg", "html", "link"}},
	{"note", []string{"rst", "json", "markdown", "scenario", "svg", "html", "link"}},
	{"public-url", []string{"link"}},
	{"only", []string{"svg"}},
	{"theme", []string{"svg"}},
	{"width", []string{"svg"}},
	{"all-heartbeats", []string{"svg"}},
	{"name-messages", []string{"svg"}},
}

// validate fills in the default format, and returns an error for flags that do not apply to
// the format. It also rejects an output file that would overwrite the command's input.
func (o *exportOptions) validate(cmd *cli.Command) error {
	err := cmp.Or(rejectOverwritingInput(cmd, o.file), o.chooseFormat(exportFormats))
	opensAtEvent := o.format == "html" || o.format == "link"
	switch {
	case o.format == "png": // chooseFormat rejects it too, but errPNG says how to get such an image.
		return errPNG
	case err != nil:
		return err
	case o.format == "scenario" && o.section != 0:
		return errors.New("--section does not apply to the scenario format, which always holds the whole run")
	case opensAtEvent && o.section != 0:
		return fmt.Errorf("--section does not apply to %s; use --at to choose where the page opens", o.format)
	}

	for _, flag := range formatFlags {
		if cmd.IsSet(flag.name) && !slices.Contains(flag.formats, o.format) {
			return fmt.Errorf("--%s applies only to %s, not %s", flag.name, strings.Join(flag.formats, ", "), o.format)
		}
	}

	lacksDiagram := o.only == "cluster" || o.only == "logs"
	if lacksDiagram && (o.style.AllHeartbeats || o.style.NameMessages) {
		return fmt.Errorf("--all-heartbeats and --name-messages change the diagram, which --only %s leaves out", o.only)
	}
	return o.heading.Validate()
}

// saveRun encodes a run in the selected format and writes it to the output file or to stdout.
// It writes warnings to stderr.
func (o *exportOptions) saveRun(result runResult, stdout, stderr io.Writer) error {
	if o.format == textFormat {
		return o.redirect(stdout, func(w io.Writer) error {
			return writeRuns(w, stderr, result, o.format, o.section, func(_ int, run runResult) error {
				return writeTranscript(w, run.run.Journal(), o.section)
			})
		})
	}

	data, err := o.encodeAllRuns(result, stderr)
	if err != nil {
		return err
	}
	if o.format == "mermaid" && len(data) > export.MaxMermaidBytes {
		fmt.Fprintf(stderr,
			"warning: the diagram has %d bytes, but Mermaid draws at most %d by default; "+
				"export one section with --section, or raise Mermaid's maxTextSize\n",
			len(data), export.MaxMermaidBytes)
	}
	return writeOutput(o.file, stdout, data)
}

// encodeAllRuns is like encodeRun, but includes the later runs if the format can hold them.
func (o *exportOptions) encodeAllRuns(result runResult, stderr io.Writer) ([]byte, error) {
	if o.format == "html" {
		return renderHandout(result, o.startAt)
	}
	var all bytes.Buffer
	err := writeRuns(&all, stderr, result, o.format, o.section, func(_ int, run runResult) error {
		data, err := o.encodeRun(run, stderr)
		all.Write(data)
		return err
	})
	return all.Bytes(), err
}

// encodeRun returns a run encoded in the selected export format, unless that is html, and writes warnings to stderr.
func (o *exportOptions) encodeRun(result runResult, stderr io.Writer) ([]byte, error) {
	switch o.format {
	case "scenario":
		// A run from a share link can have a different configuration than its scenario.
		scenario := result.heading.ApplyTo(result.scenario)
		scenario.Config = result.run.Config()
		return lang.Encode(scenario, result.run.Actions())
	case "link":
		return o.encodeLink(result)
	case "svg":
		return o.drawSVG(result, stderr)
	}
	return export.Export(o.format, result.exportDocument(), o.section)
}

// renderHandout returns a run as a self-contained HTML page. The page opens at
// startAt, which is "start", "end" or an event number.
func renderHandout(result runResult, startAt string) ([]byte, error) {
	run, err := replayPublicly(result)
	if err != nil {
		return nil, err
	}
	for _, later := range result.laterRuns {
		played, err := replayPublicly(later)
		if err != nil {
			return nil, err
		}
		run.AddRun(played)
	}

	run.Heading = result.heading
	run.Cursor, err = parseEvent("at", cmp.Or(startAt, "start"), run.Events.Len())
	if err != nil {
		return nil, err
	}

	writer, err := handout.New(static.Files)
	if err != nil {
		return nil, err
	}
	var page bytes.Buffer
	err = writer.Write(&page, run)
	return page.Bytes(), err
}

// replayPublicly returns the replay of a run without the private debug output of another implementation.
func replayPublicly(result runResult) (replay.Replay, error) {
	public := result.run
	// A link holds a recording of another implementation, which leaves out that output.
	if shared := link.FromRun(public, 0); shared.Recording != "" {
		played, err := shared.Play(budget.DefaultLimits())
		if err != nil {
			return replay.Replay{}, err
		}
		public = played.Run
	}
	return replay.FromRun(public, result.scenario)
}
