package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"

	"github.com/urfave/cli/v3"
)

// lessonTemplate is the commented lesson that "raftplay new" writes.
//
//go:embed lesson_template.yaml
var lessonTemplate string

// lessonNamePattern matches a base name, with an optional extension, that needs no
// quoting in the shell commands that "raftplay new" prints.
var lessonNamePattern = regexp.MustCompile(`^[\pL\p{Nd}_][\pL\pM\p{Nd}_-]*(\.ya?ml)?$`)

// newTemplateCommand returns the "new" command.
func newTemplateCommand() *cli.Command {
	return &cli.Command{
		Name:        "new",
		Usage:       "Create a lesson from a template",
		ArgsUsage:   "NAME",
		Description: "Creates NAME.yaml, a short lesson with comments that explain each part. It never overwrites an existing file.",
		Metadata:    exampleMetadata("raftplay new week-1"),
		Action:      createLesson,
	}
}

func createLesson(_ context.Context, cmd *cli.Command) error {
	file := cmd.Args().First()
	if cmd.NArg() != 1 {
		return usageErrorf(cmd, "expected one name for the lesson, such as week-1")
	}
	if !lessonNamePattern.MatchString(file) {
		return usageErrorf(cmd, `invalid name %q; use only letters, digits, "-" and "_", and do not start with "-"`, file)
	}
	if !hasYAMLExtension(file) {
		file += ".yaml"
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s already exists; choose another name", file)
	}
	if err != nil {
		return err
	}
	_, err = f.WriteString(lessonTemplate)
	if err := errors.Join(err, f.Close()); err != nil {
		return err
	}
	fmt.Fprintf(cmd.Writer, "Created %[1]s.\n  Preview it:  raftplay --open %[1]s\n  Check it:    raftplay verify %[1]s\n", file)
	return nil
}
