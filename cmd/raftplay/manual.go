package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	docs "github.com/urfave/cli-docs/v3"
	"github.com/urfave/cli/v3"
)

//go:generate go run . manual --update-reference ../../docs/cli.md

func newManualCommand() *cli.Command {
	var referenceFile string
	return &cli.Command{
		Name:        "manual",
		Usage:       "Print the man page",
		Description: "Prints a man page that describes every command and flag.",
		Metadata: exampleMetadata(
			"raftplay manual | man -l -",
			"raftplay manual > /usr/local/share/man/man1/raftplay.1",
		),
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "update-reference", TakesFile: true, Destination: &referenceFile, Hidden: true,
				Usage: "regenerate the command reference in the Markdown `FILE`"},
		},
		ArgValidator: rejectArguments,
		Action: func(_ context.Context, cmd *cli.Command) error {
			if referenceFile != "" {
				return updateReference(cmd.Root(), referenceFile)
			}
			page, err := renderManPage(cmd.Root())
			if err != nil {
				return err
			}
			_, err = io.WriteString(cmd.Writer, page)
			return err
		},
	}
}

// manBoolFlag hides the type of a Boolean flag from the man page generator,
// which would otherwise print "(default: false)" after each one.
type manBoolFlag struct{ *cli.BoolFlag }

// renderManPage returns the man page in roff format. The generator prints only
// the Usage field of a subcommand, so it gets a copy of the command tree in
// which that field holds the whole description.
func renderManPage(root *cli.Command) (string, error) {
	page := &cli.Command{
		Name:      root.Name,
		Usage:     root.Usage,
		UsageText: "raftplay [COMMAND] [FLAGS] [ARGUMENTS]",
		Description: "Without a command, raftplay runs serve. " +
			"Flags take one dash or two, and can come before or after the arguments.",
	}
	for _, cmd := range root.Commands {
		flags := documentedFlags(cmd)
		for i, flag := range flags {
			if boolFlag, ok := flag.(*cli.BoolFlag); ok {
				flags[i] = manBoolFlag{boolFlag}
			}
		}
		described := &cli.Command{Name: cmd.Name, Usage: describeInMarkdown(cmd), Flags: flags}
		page.Commands = append(page.Commands, described)
	}

	const userCommandsSection = 1
	return docs.ToManWithSection(page, userCommandsSection)
}

// referenceMarker separates the handwritten part of docs/cli.md from the
// generated command reference that follows it.
const referenceMarker = "<!-- The rest of this file is generated from cmd/raftplay by go generate. " +
	"Do not edit it. -->\n"

// updateReference replaces everything after referenceMarker in file with the
// current command reference.
func updateReference(root *cli.Command, file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	handwritten, _, found := strings.Cut(string(text), referenceMarker)
	if !found {
		return fmt.Errorf("%s lacks the line %q", file, referenceMarker)
	}

	var b strings.Builder
	b.WriteString(handwritten + referenceMarker)
	for _, cmd := range root.Commands {
		fmt.Fprintf(&b, "\n### %s\n\n%s", cmd.Name, describeInMarkdown(cmd))
		flags := documentedFlags(cmd)
		if len(flags) > 0 {
			b.WriteString("\n| Flag | Description |\n|---|---|\n")
		}
		for _, flag := range flags {
			names, usage, _ := strings.Cut(flag.String(), "\t")
			fmt.Fprintf(&b, "| `%s` | %s |\n", names, usage)
		}
	}
	return os.WriteFile(file, []byte(b.String()), 0o644)
}

// describeInMarkdown returns the synopsis, description, examples and exit statuses of cmd.
func describeInMarkdown(cmd *cli.Command) string {
	return fmt.Sprintf("`%s`\n\n%s\n\nExamples:\n\n%s\nExit status:\n\n%s",
		synopsis(cmd), cmd.Description, codeBlock(commandExamples(cmd)), codeBlock(exitStatusHelp(cmd)))
}

// codeBlock formats text as an indented Markdown code block.
func codeBlock(text string) string {
	return "    " + strings.ReplaceAll(text, "\n", "\n    ") + "\n"
}
