package main

import (
	"slices"

	"github.com/urfave/cli/v3"

	"raftplay/raft/alias"
)

// aliasFlag accepts a flag under a former name. It passes each value on to the
// current flag, so commands only ever look at current names. The library's own
// Aliases field is not used because help would list the former names.
type aliasFlag struct {
	cli.Flag
	name string
}

func (f *aliasFlag) Names() []string { return []string{f.name} }
func (f *aliasFlag) IsVisible() bool { return false }

// IsBoolFlag tells the parser whether the flag can appear without a value.
func (f *aliasFlag) IsBoolFlag() bool {
	_, ok := f.Flag.(*cli.BoolFlag)
	return ok
}

// aliasFlags returns a hidden flag for each name in alias.Flags that maps to one
// of flags.
func aliasFlags(flags []cli.Flag) []cli.Flag {
	var aliases []cli.Flag
	for former, current := range alias.Flags {
		if flag := findFlag(flags, current); flag != nil {
			aliases = append(aliases, &aliasFlag{flag, former})
		}
	}
	return aliases
}

// findFlag returns the flag with the given name, or nil if there is none.
func findFlag(flags []cli.Flag, name string) cli.Flag {
	for _, flag := range flags {
		if slices.Contains(flag.Names(), name) {
			return flag
		}
	}
	return nil
}

// repeatedValue collects the values of a flag that can be repeated. Unlike
// cli.StringSliceFlag, it never splits a value at commas.
type repeatedValue struct {
	values   *[]string
	validate func(string) error
}

func (r repeatedValue) Get() any       { return *r.values }
func (r repeatedValue) String() string { return "" }

// Set validates value and appends it to the list.
func (r repeatedValue) Set(value string) error {
	if err := r.validate(value); err != nil {
		return err
	}
	*r.values = append(*r.values, value)
	return nil
}

// outputFlag returns the --output flag, which stores its value in file.
func outputFlag(file *string) cli.Flag {
	return &cli.StringFlag{Name: "output", Aliases: []string{"o"}, Destination: file,
		Usage: "write to `FILE` instead of standard output"}
}
