package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v3"
)

// completionFlag is the last argument when a shell asks for completions.
const completionFlag = "--generate-shell-completion"

// completionScriptSuffixes maps each shell to extra lines for the completion script that urfave/cli
// generates. The lines make the bash script work without the bash-completion package, and make zsh
// and fish complete file names too.
var completionScriptSuffixes = map[string]string{
	"bash": "declare -F _get_comp_words_by_ref >/dev/null || __raftplay_init_completion() { :; }\n",
	"zsh":  "_raftplay_with_files() { _raftplay; _files }\ncompdef _raftplay_with_files raftplay\n",
	"fish": "complete -c raftplay --force-files\n",
}

// configureCompletionCommand adapts the CLI library's completion command to the
// help layout and exit statuses of the other commands.
func configureCompletionCommand(cmd *cli.Command) {
	var shells []string
	for _, shell := range cmd.Commands {
		shells = append(shells, shell.Name)
		configureShellCommand(shell)
	}

	cmd.Hidden = false
	cmd.Usage = "Print a shell completion script"
	cmd.ArgsUsage = strings.Join(shells, "|")
	cmd.Description = "Prints a script that makes your shell complete commands, flags, formats, " +
		"rules and scenario names."
	cmd.Metadata = exampleMetadata(
		"# Add this line to ~/.bashrc. For zsh, add it to ~/.zshrc after compinit.",
		"source <(raftplay completion bash)",
		"raftplay completion fish > ~/.config/fish/completions/raftplay.fish",
	)
	cmd.ShellComplete = newCompleter(shells, nil)
	cmd.Action = func(context.Context, *cli.Command) error {
		return fmt.Errorf("expected one of these shells: %s", strings.Join(shells, ", "))
	}
	configureCommand(cmd)
}

// configureShellCommand hides the completion subcommand for one shell, and makes it print that shell's entry in
// completionScriptSuffixes after the library's script.
func configureShellCommand(shell *cli.Command) {
	shell.Hidden = true
	shell.ArgValidator = rejectArguments

	printScript := shell.Action
	shell.Action = func(ctx context.Context, cmd *cli.Command) error {
		if err := printScript(ctx, cmd); err != nil {
			return err
		}
		_, err := io.WriteString(cmd.Writer, "\n"+completionScriptSuffixes[cmd.Name])
		return err
	}
}

// completeCommands prints each command name with its summary.
func completeCommands(_ context.Context, cmd *cli.Command) {
	for _, sub := range cmd.Root().Commands {
		fmt.Fprintf(cmd.Writer, "%s:%s\n", sub.Name, sub.Usage)
	}
}

// newCompleter returns a shell completion function for a command. After a flag that takes a value,
// the function suggests that flag's entry in flagValues. For a partial flag it suggests flag names,
// and otherwise it suggests the given arguments.
func newCompleter(arguments []string, flagValues map[string][]string) cli.ShellCompleteFunc {
	return func(ctx context.Context, cmd *cli.Command) {
		candidates := arguments
		// The parser leaves an incomplete flag, or a flag without its value, as
		// the last argument.
		if args := cmd.Args().Slice(); len(args) > 0 && strings.HasPrefix(args[len(args)-1], "-") {
			name := strings.TrimLeft(args[len(args)-1], "-")
			if findFlag(cmd.Flags, name) == nil {
				cli.DefaultCompleteWithFlags(ctx, cmd)
				return
			}
			candidates = flagValues[name]
		}

		for _, candidate := range candidates {
			fmt.Fprintln(cmd.Writer, candidate)
		}
	}
}
