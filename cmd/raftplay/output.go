package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/urfave/cli/v3"

	"raftplay/raft/export"
)

// textFormat is the format for people to read in a terminal. It is the default of every command.
const textFormat = "text"

// reportFormats lists the formats of the commands that check something.
var reportFormats = []string{textFormat, "json", "junit"}

// outputOptions holds --format and --output, which say how and where a command writes its result.
type outputOptions struct {
	format, file string
}

// flags returns the flags of a command that can write the given formats.
func (o *outputOptions) flags(formats []string) []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "format", Destination: &o.format,
			DefaultText: "from the extension of --output, or " + textFormat,
			Usage:       "write this `FORMAT`: " + strings.Join(formats, ", ")},
		outputFlag(&o.file),
	}
}

// outputFlag returns the --output flag, which stores its value in file.
func outputFlag(file *string) cli.Flag {
	return &cli.StringFlag{Name: "output", TakesFile: true, Aliases: []string{"o"}, Destination: file,
		Usage: "write to `FILE` instead of standard output"}
}

// sectionFlag returns the --section flag, which stores its value in section.
func sectionFlag(section *int) cli.Flag {
	return &cli.IntFlag{Name: "section", Destination: section,
		DefaultText: "all sections", Usage: "write only section `N`, counting from 1"}
}

// chooseFormat fills in the default format, and returns an error unless the format is one of formats.
func (o *outputOptions) chooseFormat(formats []string) error {
	expected := strings.Join(formats, ", ")
	switch {
	case o.format != "":
		if !slices.Contains(formats, o.format) {
			return fmt.Errorf("unknown format %q; expected one of %s", o.format, expected)
		}
	case isStdout(o.file):
		o.format = textFormat
	default:
		o.format = formatForFile(o.file)
		if !slices.Contains(formats, o.format) {
			return fmt.Errorf("cannot infer a format from the name %s; pass --format with one of %s", o.file, expected)
		}
	}
	return nil
}

// redirect calls write with the output file, or with stdout if there is none. It writes the file
// afterward, and only if there is output, so an early failure leaves an existing file alone.
func (o *outputOptions) redirect(stdout io.Writer, write func(io.Writer) error) error {
	if isStdout(o.file) {
		return write(stdout)
	}

	var result strings.Builder
	err := write(&result)
	if result.Len() == 0 {
		return err
	}
	if writeErr := writeOutput(o.file, stdout, []byte(result.String())); writeErr != nil {
		return writeErr
	}
	return err
}

// formatsByExtension maps file name extensions to formats, in addition to [export.Extensions]. It includes
// "png", so that the export command can explain how to get such an image.
var formatsByExtension = map[string]string{
	"txt":   textFormat,
	"table": "table",
	"xml":   "junit",
	"yaml":  "scenario",
	"yml":   "scenario",
	"svg":   "svg",
	"png":   "png",
	"html":  "html",
	"htm":   "html",
}

// newTableWriter returns a writer that aligns tab-separated cells in columns. The caller must flush it.
func newTableWriter(w io.Writer) *tabwriter.Writer {
	const columnGap = 2
	return tabwriter.NewWriter(w, 0, 0, columnGap, ' ', 0)
}

func roundUpToKilobytes(bytes int64) int64 {
	const kilobyte = 1024
	return (bytes + kilobyte - 1) / kilobyte
}

// formatForFile returns the format that the extension of file implies, or "" if the extension is unknown.
func formatForFile(file string) string {
	extension := strings.TrimPrefix(strings.ToLower(filepath.Ext(file)), ".")
	if format, ok := formatsByExtension[extension]; ok {
		return format
	}
	for _, format := range export.Formats {
		if export.Extensions[format] == extension {
			return format
		}
	}
	return ""
}

// writeJSON writes value as indented JSON.
func writeJSON(w io.Writer, value any) error {
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	return encoder.Encode(value)
}

// writeOutput writes data to file, replacing its contents. It writes to stdout
// if file is empty or "-".
func writeOutput(file string, stdout io.Writer, data []byte) error {
	if !isStdout(file) {
		return os.WriteFile(file, data, 0o644)
	}
	_, err := stdout.Write(data)
	return err
}

// isStdout reports whether a value of --output selects standard output.
func isStdout(file string) bool { return file == "" || file == "-" }
