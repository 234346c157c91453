package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"

	"github.com/dustin/go-humanize"
	"github.com/urfave/cli/v3"

	"raftplay/scenarios/watch"
	"raftplay/static"
	"raftplay/web/site"
)

// siteOptions holds the flags of the site command.
type siteOptions struct {
	site.Options
	output           string
	singleFile       bool
	publishSolutions bool
}

func newSiteCommand() *cli.Command {
	o := &siteOptions{Options: site.Options{Assets: static.Files}}
	return &cli.Command{
		Name:      "site",
		Usage:     "Write a static site that runs without a server",
		ArgsUsage: "[FILE|DIR]...",
		Description: "Writes a site that runs Raftplay entirely in the browser. " +
			"It works on any static host, under any path, and offline after the first visit. " +
			"Live classes and short links need a server.\n\n" +
			"The site includes the guides. " +
			"To get a preview image when a link is pasted into a chat, pass the site's address to --public-url. " +
			"Without it, the image's address is relative, which most services ignore.\n\n" +
			"Each FILE, and each .yaml file in a DIR, is added to the catalog. " +
			"A scenario that has errors or fails its expectations stops the command.\n\n" +
			"The command replaces the site that it wrote to the output directory before, " +
			"and never changes any other file there. " +
			"Unless this program is a release binary, it needs its source code and the Go toolchain, " +
			"with which it compiles the simulator to WebAssembly.",
		Metadata: exampleMetadata(
			"raftplay site -o public",
			"# Publish only your own lessons.",
			"raftplay site -o public --no-library lessons",
			"# Write one file that works from disk.",
			"raftplay site --single-file -o raftplay.html",
		),
		Flags:         o.flags(),
		ShellComplete: newCompleter(nil, nil),
		Action:        o.writeSite,
	}
}

func (o *siteOptions) flags() []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "output", TakesFile: true, Aliases: []string{"o"}, Destination: &o.output,
			Usage: "write the site to the directory `PATH`, or to that file with --single-file"},
		&cli.BoolFlag{Name: "single-file", Destination: &o.singleFile,
			Usage: "write one HTML file that works from disk without a network"},
		&cli.BoolFlag{Name: "no-library", Destination: &o.NoLibrary,
			Usage: "show only your own scenarios in the catalog"},
		&cli.BoolFlag{Name: "publish-solutions", Destination: &o.publishSolutions,
			Usage: "include private challenges, although visitors can read their solutions in the site's files"},
		publicURLFlag(&o.PublicURL),
		&cli.GenericFlag{Name: "server", Value: normalizedValue{&o.ServerURL, normalizeBaseURL},
			Usage: "send visitors to the Raftplay server at `URL` for live classes"},
	}
}

// validate returns an error for missing or conflicting flags, and for an output file that must not be replaced.
func (o *siteOptions) validate(cmd *cli.Command) error {
	extension := strings.ToLower(filepath.Ext(o.output))
	isHTML := extension == ".html" || extension == ".htm"
	switch {
	case isStdout(o.output):
		return usageErrorf(cmd, "--output must name the directory to write, or the file with --single-file")
	case o.NoLibrary && cmd.NArg() == 0:
		return errors.New("--no-library requires at least one scenario file or directory")
	case !o.singleFile && isFile(o.output):
		return fmt.Errorf("%s is a file; pass a directory, or add --single-file", o.output)
	case o.singleFile && isFile(o.output) && !isHTML:
		// If the user omits the value of -o, the first scenario is parsed as that value.
		return fmt.Errorf("%s exists and is not an HTML file; pass a name such as raftplay.html to --output", o.output)
	}
	return nil
}

// writeSite writes the static site, with the scenarios that the arguments of cmd name.
func (o *siteOptions) writeSite(ctx context.Context, cmd *cli.Command) error {
	if err := o.validate(cmd); err != nil {
		return err
	}
	if cmd.NArg() > 0 {
		if err := o.loadScenarios(cmd.Args().Slice()); err != nil {
			return err
		}
	}

	wasm, err := site.LoadWasm(ctx, cmd.ErrWriter)
	if err != nil {
		return err
	}
	o.Wasm = wasm

	if o.singleFile {
		return o.writeSingleFile(cmd)
	}
	return o.writeDirectory(cmd)
}

// loadScenarios reads the files and directories in paths into o.Scenarios. It returns an error unless they hold
// scenarios that can all be published.
func (o *siteOptions) loadScenarios(paths []string) error {
	watcher, err := watch.Open(paths, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	watcher.Close() // The site must hold the text that is checked, even if a file changes.
	o.Scenarios = watcher

	all, _ := watcher.All()
	if len(all) == 0 {
		return fmt.Errorf("no .yaml or .yml files in %s; subdirectories are not searched", strings.Join(paths, ", "))
	}
	return o.checkScenarios(all)
}

// writeSingleFile builds the site as one HTML page and writes it to --output.
func (o *siteOptions) writeSingleFile(cmd *cli.Command) error {
	page, err := site.BuildSingleFile(o.Options)
	if err != nil {
		return err
	}
	if err := writeOutput(o.output, cmd.Writer, page); err != nil {
		return err
	}
	size := humanize.Bytes(uint64(len(page)))
	_, err = fmt.Fprintf(cmd.Writer, "Wrote %s (%s). Open it in a browser.\n", o.output, size)
	return err
}

// writeDirectory builds the site's files and writes them to --output.
func (o *siteOptions) writeDirectory(cmd *cli.Command) error {
	files, err := site.Build(o.Options)
	if err != nil {
		return err
	}
	if err := site.WriteDir(o.output, files); err != nil {
		return err
	}
	_, err = fmt.Fprintf(cmd.Writer, "Wrote the site to %s. Copy that directory to a static host.\n", o.output)
	return err
}

// checkScenarios returns an error that lists every reason why the scenarios cannot be published.
func (o *siteOptions) checkScenarios(all []*watch.Scenario) error {
	var problems []string
	for _, s := range all {
		if s.Parsed == nil {
			problems = append(problems, s.Errors.Error())
			continue
		}

		source := scenarioSource{file: s.File, text: []byte(s.Text)}
		if result, err := source.play(); err != nil {
			problems = append(problems, err.Error())
		} else {
			for _, run := range result.allRuns() {
				problems = append(problems, run.failures...)
			}
		}

		if s.Parsed.Private && !o.publishSolutions {
			problems = append(problems, s.File+
				": the challenge's solution is private, but anyone can read the files of a static site; "+
				`leave the file out, add "publishSolution: true" to the challenge, or pass --publish-solutions`)
		}
	}

	if problems != nil {
		return fmt.Errorf("nothing was written, because some scenarios cannot be published:\n%s",
			strings.Join(problems, "\n"))
	}
	return nil
}
