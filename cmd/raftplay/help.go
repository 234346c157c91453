package main

import (
	"context"
	"io"
	"strings"

	"github.com/urfave/cli/v3"
)

// helpWidth is the column at which help text wraps.
const helpWidth = 80

// rootHelpTemplate is the output of "raftplay help". It must fit on an 80×24
// screen.
const rootHelpTemplate = `Raftplay is {{.Usage}}.
Usage: raftplay [COMMAND] [FLAGS] [ARGUMENTS], where COMMAND is one of these:{{range .Commands}}
  {{.Name}}{{"\t"}}{{.Usage}}{{end}}
`

// commandHelpTemplate is the output of "raftplay help COMMAND".
const commandHelpTemplate = `Usage: {{synopsis .}}

{{wrap .Description 0}}
{{with documentedFlags .}}
Flags:{{range .}}
  {{wrap (flagHelp .) 6}}{{end}}
{{end}}
Examples:
{{indent 2 .Metadata.examples}}

Exit status:
{{indent 2 (exitStatusHelp .)}}
`

// scenarioArgumentHelp is the paragraph of help text that explains a SCENARIO
// argument.
const scenarioArgumentHelp = `SCENARIO is a library name (see "raftplay list"), a YAML file, a share link, ` +
	`or - for standard input. ` +
	"A file NAME.yaml or NAME.yml in the current directory takes precedence over the library scenario NAME."

// init makes the functions that the help templates call available to the CLI
// library, which has only a package-level hook for them.
func init() {
	cli.HelpPrinter = func(w io.Writer, template string, data any) {
		cli.HelpPrinterCustom(w, template, data, map[string]any{
			"wrapAt":          func() int { return helpWidth },
			"synopsis":        synopsis,
			"documentedFlags": documentedFlags,
			"flagHelp":        func(f cli.Flag) string { return strings.Replace(f.String(), "\t", "\n", 1) },
			"exitStatusHelp":  exitStatusHelp,
		})
	}
}

func newHelpCommand() *cli.Command {
	return &cli.Command{
		Name:      "help",
		Usage:     `Show the flags and examples of a command: "raftplay help run"`,
		ArgsUsage: "[COMMAND]",
		Description: `Lists the commands, or shows the flags and examples of one command. ` +
			`"raftplay COMMAND --help" does the same.`,
		Metadata:      exampleMetadata("raftplay help explore"),
		ShellComplete: completeCommands,
		Action: func(ctx context.Context, cmd *cli.Command) error {
			root := cmd.Root()
			name := cmd.Args().First()
			switch {
			case cmd.NArg() != 1:
				return cli.ShowRootCommandHelp(root)
			case root.Command(name) == nil:
				return unknownCommandError(root, name)
			}
			return cli.ShowCommandHelp(ctx, root, name)
		},
	}
}

// exampleMetadata wraps example command lines as metadata for a cli.Command. The examples appear in
// the help, the man page and docs/cli.md, and a test runs each of them.
func exampleMetadata(lines ...string) map[string]any {
	return map[string]any{"examples": strings.Join(lines, "\n")}
}

// commandExamples returns the example command lines of cmd as one string.
func commandExamples(cmd *cli.Command) string { return cmd.Metadata["examples"].(string) }

// synopsis returns the usage line of cmd, such as "raftplay run [FLAGS] SCENARIO".
func synopsis(cmd *cli.Command) string {
	line := "raftplay " + cmd.Name
	if len(documentedFlags(cmd)) > 0 {
		line += " [FLAGS]"
	}
	return strings.TrimSpace(line + " " + cmd.ArgsUsage)
}

// documentedFlags returns the visible flags of cmd, except for --help.
func documentedFlags(cmd *cli.Command) []cli.Flag {
	var flags []cli.Flag
	for _, flag := range cmd.VisibleFlags() {
		if flag.Names()[0] != "help" {
			flags = append(flags, flag)
		}
	}
	return flags
}
