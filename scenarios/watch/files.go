package watch

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftplay/scenarios"
)

// files reads files and the scenarios of directories, each when it is whole: many programs save in several
// steps, and some remove the file first. So what has changed since the last look is taken in by the next one,
// if it is the same by then.
type files struct {
	paths []string
	read  func(name string) (string, error) // readFile, but in tests
	known map[string]*state
}

// state is what is known of a file.
type state struct {
	seen stamp // at the last look; the zero stamp if it was not there
	read stamp // when its text was read
	text string
	lost error // why its text could not be read then
}

// stamp tells a file that was saved from what it was before.
type stamp struct {
	time time.Time
	size int64
}

// saved is a file with its text, or with the reason why nobody has it.
type saved struct {
	path, text string
	lost       error
}

// look returns all files as they were saved last, and reports whether anything is new, and whether to look again soon.
func (f *files) look() (all []saved, changed, again bool) {
	found, _ := find(f.paths) // what cannot be read is missing
	for name := range f.known {
		if !slices.Contains(found, name) {
			found = append(found, name)
		}
	}
	slices.Sort(found)
	known := map[string]*state{}
	for _, name := range found {
		file := f.known[name]
		if file == nil {
			file = &state{}
		}
		now := stampOf(name)
		settled := now == file.seen
		file.seen = now
		switch {
		case now == stamp{} && now == file.read: // it came and went
			continue
		case now == file.read && file.lost == nil:
		case !settled:
			again = true
		case now == stamp{}:
			changed = true
			continue
		default:
			text, err := f.read(name)
			if errors.Is(err, fs.ErrNotExist) {
				again = true // it went away just now
				break
			}
			changed = changed || err == nil || file.lost == nil
			file.read, file.text, file.lost = now, text, err // what is lost is tried again by each look: leave to read changes no stamp
		}
		known[name] = file
		if file.read != (stamp{}) {
			all = append(all, saved{name, file.text, file.lost})
		}
	}
	f.known = known
	return all, changed, again
}

// find returns the files that paths name, in alphabetical order: those of a directory that end in .yaml or .yml,
// without hidden ones, which programs leave there for themselves, and those of directories in it. The error tells of the first path that cannot be read.
func find(paths []string) (found []string, err error) {
	for _, path := range paths {
		info, lost := os.Stat(path)
		var entries []os.DirEntry
		switch {
		case lost == nil && info.IsDir():
			entries, lost = os.ReadDir(path)
		case lost == nil:
			found = append(found, filepath.Clean(path))
		}
		if lost != nil && err == nil {
			err = lost
		}
		for _, e := range entries {
			name := filepath.Join(path, e.Name())
			ending, hidden := strings.ToLower(filepath.Ext(name)), strings.HasPrefix(e.Name(), ".")
			if !hidden && (ending == ".yaml" || ending == ".yml") && stampOf(name) != (stamp{}) {
				found = append(found, name)
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found), err
}

// stampOf returns the zero stamp if there is no such file. It follows links.
func stampOf(name string) stamp {
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() {
		return stamp{}
	}
	return stamp{info.ModTime(), info.Size()}
}

// readFile reads no more of a file than it takes to see that it is too large for a scenario.
func readFile(name string) (string, error) {
	f, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, scenarios.MaxFile+1))
	return string(text), err
}
