package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"

	"github.com/urfave/cli/v3"
)

// These are the commented files that "raftplay new" writes.
var (
	//go:embed lesson_template.yaml
	lessonTemplate string
	//go:embed challenge_template.yaml
	challengeTemplate string
)

// lessonNamePattern matches a base name, with an optional extension, that can be a scenario's name in a URL.
var lessonNamePattern = regexp.MustCompile(`^[\pL\p{Nd}_][\pL\pM\p{Nd}_-]*(\.ya?ml)?$`)

// newTemplateCommand returns the "new" command.
func newTemplateCommand() *cli.Command {
	return &cli.Command{
		Name:      "new",
		Usage:     "Create a lesson or a challenge from a template",
		ArgsUsage: "PATH",
		Description: "Creates a short lesson or challenge with comments that explain each part. " +
			"It adds .yaml to PATH if needed and creates missing directories, but never overwrites a file.",
		Metadata: exampleMetadata("raftplay new week-1", "raftplay new --challenge lessons/homework-1"),
		Flags:    []cli.Flag{&cli.BoolFlag{Name: "challenge", Usage: "create a challenge instead of a lesson"}},
		Action:   createLesson,
	}
}

// createLesson writes the template of a lesson or a challenge to the new file that cmd names.
func createLesson(_ context.Context, cmd *cli.Command) error {
	if cmd.NArg() != 1 {
		return usageErrorf(cmd, "expected one name or path, such as lessons/week-1")
	}
	file := cmd.Args().First()
	if _, name := filepath.Split(file); !lessonNamePattern.MatchString(name) {
		return usageErrorf(cmd,
			`invalid file name %q; use only letters, digits, "-" and "_", and do not start with "-"`, name)
	}
	if !hasYAMLExtension(file) {
		file += ".yaml"
	}

	template := lessonTemplate
	if cmd.Bool("challenge") {
		template = challengeTemplate
	}
	if err := writeNewFile(file, template); err != nil {
		return err
	}

	fmt.Fprintf(cmd.Writer, "Created %s.\n  Preview it:  raftplay --open %s\n  Check it:    raftplay verify %[2]s\n",
		file, quoteForShell(runtime.GOOS, file))
	return nil
}

// writeNewFile creates file, and any missing directories, with the given text. It never overwrites a file.
func writeNewFile(file, text string) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s already exists; choose another name", file)
	}
	if err != nil {
		return err
	}

	_, err = f.WriteString(text)
	return errors.Join(err, f.Close())
}
