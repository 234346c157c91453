package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"
)

// findFlag returns the flag with the given name, or nil if there is none.
func findFlag(flags []cli.Flag, name string) cli.Flag {
	for _, flag := range flags {
		if slices.Contains(flag.Names(), name) {
			return flag
		}
	}
	return nil
}

// flagErrorPattern matches the library's errors for a value that cannot be parsed,
// which are available only as text. It captures the quoted value, the environment
// variable if there is one, and the flag name.
var flagErrorPattern = regexp.MustCompile(`^(?:invalid value|could not parse) ("(?:[^"\\]|\\.)*")(?: as \S+ value( from .*?))? for flag -*([\w-]+): `)

// explainFlagError replaces a parse error from strconv or time with one that says
// what the flag of cmd expects. It returns any other error unchanged.
func explainFlagError(cmd *cli.Command, err error) error {
	match := flagErrorPattern.FindStringSubmatch(err.Error())
	if match == nil {
		return err
	}
	// The source is empty unless the value comes from an environment variable.
	value, source, name := match[1], match[2], match[3]

	flag := findFlag(cmd.Flags, name)
	var expected string
	switch flag.(type) {
	case *cli.IntFlag, *cli.Int64Flag:
		expected = "a whole number"
	case *cli.Uint64Flag:
		expected = "a whole number, 0 or more"
	case *cli.FloatFlag:
		expected = "a number"
	case *cli.DurationFlag:
		expected = "a duration such as 30s"
	case *cli.BoolFlag:
		expected = "true or false"
	default: // Other flags accept any text or write their own errors.
		return err
	}

	if strings.HasSuffix(err.Error(), "value out of range") {
		return fmt.Errorf("the value %s%s for --%s is out of range", value, source, name)
	}
	return fmt.Errorf("invalid value %s%s for --%s; expected %s", value, source, name, expected)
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
