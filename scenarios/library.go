package scenarios

import (
	"embed"
	"fmt"
	"path"
	"slices"
	"strings"

	"raftplay/raft/spelling"
)

// FormatReference is the reference documentation of the scenario format, in Markdown.
//
//go:embed README.md
var FormatReference []byte

//go:embed */*.yaml */*.table
var libraryFS embed.FS

// libraryDirs are the directories of the built-in library, in listing order.
var libraryDirs = []string{"lessons", "incidents", "examples", "reference", "bugs", "challenges"}

// List returns the names of the built-in scenarios, grouped by directory and sorted within each.
func List() []string {
	var names []string
	for _, dir := range libraryDirs {
		entries, err := libraryFS.ReadDir(dir)
		if err != nil {
			panic(err) // the directories are embedded, so they always exist
		}
		for _, e := range entries {
			if name, ok := strings.CutSuffix(e.Name(), ".yaml"); ok {
				names = append(names, name)
			}
		}
	}
	return names
}

// CategoryOf returns the library directory that holds the named built-in scenario,
// such as "lessons". It returns "" if there is no such scenario.
func CategoryOf(name string) string {
	for _, dir := range libraryDirs {
		if _, err := libraryFS.ReadFile(path.Join(dir, name+".yaml")); err == nil {
			return dir
		}
	}
	return ""
}

// Source returns the YAML file of the named built-in scenario.
func Source(name string) ([]byte, error) { return readLibraryFile(name, ".yaml") }

// ExpectedTable returns the expected trace table of the named built-in scenario.
func ExpectedTable(name string) ([]byte, error) { return readLibraryFile(name, ".table") }

// readLibraryFile returns the named scenario's file with the given extension, from whichever directory has it.
func readLibraryFile(name, extension string) ([]byte, error) {
	if !slices.Contains(List(), name) {
		return nil, fmt.Errorf("unknown scenario %q%s", name, spelling.Suggest(name, List()))
	}
	var content []byte
	var err error
	for _, dir := range libraryDirs {
		if content, err = libraryFS.ReadFile(path.Join(dir, name+extension)); err == nil {
			break
		}
	}
	return content, err
}
