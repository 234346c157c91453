package main

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/raft/sim"
	"raftplay/server/link"
)

// releaseVersion is the version of a release, such as "v1.2.0". GoReleaser sets it with the linker's
// -X flag, and it is empty in other builds.
var releaseVersion string

func newVersionCommand() *cli.Command {
	return &cli.Command{
		Name:  "version",
		Usage: "Print version information",
		Description: `Prints the program version, the supported behavior versions, the link format, ` +
			`and the commit that the program was built from. "raftplay --version" does the same.`,
		Metadata:     exampleMetadata("raftplay version"),
		ArgValidator: rejectArguments,
		Action: func(_ context.Context, cmd *cli.Command) error {
			_, err := fmt.Fprint(cmd.Writer, versionText())
			return err
		},
	}
}

// versionText returns the output of "raftplay version".
func versionText() string {
	var supported []string
	for _, v := range sim.BehaviorVersions {
		supported = append(supported, v.Version)
	}
	moduleVersion, commit := describeBuild()

	var b strings.Builder
	fmt.Fprintf(&b, "raftplay          %s\n", cmp.Or(releaseVersion, moduleVersion, "(devel)"))
	fmt.Fprintf(&b, "behavior version  %s (supports %s)\n", sim.LatestVersion().Version, strings.Join(supported, ", "))
	fmt.Fprintf(&b, "link format       %c\n", link.Format)
	fmt.Fprintf(&b, "commit            %s\n", cmp.Or(commit, `unknown (recorded only by "go build" in a Git clone)`))
	fmt.Fprintf(&b, "go                %s %s/%s\n", runtime.Version(), runtime.GOOS, runtime.GOARCH)
	return b.String()
}

// describeBuild returns the module's version, and the abbreviated hash and the date of its commit. Each result is
// empty if the Go toolchain did not record it.
func describeBuild() (moduleVersion, commit string) {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "", ""
	}
	settings := map[string]string{}
	for _, setting := range info.Settings {
		settings[setting.Key] = setting.Value
	}

	if revision := settings["vcs.revision"]; revision != "" {
		const hashLength = 12
		const dateLength = len("2006-01-02")
		commit = fmt.Sprintf("%.*s (%.*s)", hashLength, revision, dateLength, settings["vcs.time"])
		if settings["vcs.modified"] == "true" {
			commit += ", with uncommitted changes"
		}
	}
	return info.Main.Version, commit
}
