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

	"raftplay/scenarios/lang"
)

// scanner polls a set of files and directories for changed scenario files. Many editors save in
// several steps or remove the file first, so a change is accepted only when two consecutive scans
// see the same modification time and size.
type scanner struct {
	paths []string
	read  func(name string) (string, error) // reads a file; tests replace it with a fake
	known map[string]*fileState
}

// fileState is the scanner's record of one file.
type fileState struct {
	seen    fileStamp // modification time and size at the last scan; zero if the file did not exist
	read    fileStamp // modification time and size when the file was last read
	text    string
	readErr error // error from the last read, if any
}

// fileStamp identifies a version of a file by modification time and size.
type fileStamp struct {
	time time.Time
	size int64
}

// isZero reports whether s stands for no version, because the file is missing or has not been read.
func (s fileStamp) isZero() bool { return s == fileStamp{} }

// fileContent is the text of a file, or the error from reading it.
type fileContent struct {
	path, text string
	readErr    error
}

// scan returns the last stable content of every file. It also reports whether any content changed,
// and whether a file is still being written, so that the caller should scan again soon.
func (f *scanner) scan() (all []fileContent, changed, rescan bool) {
	known := map[string]*fileState{}
	for _, name := range f.listFiles() {
		file := f.known[name]
		if file == nil {
			file = &fileState{}
		}
		stamp := stampOf(name)
		isSettled := stamp == file.seen
		file.seen = stamp

		switch {
		case stamp.isZero() && file.read.isZero(): // The file disappeared before it was ever read.
			continue
		case stamp == file.read && file.readErr == nil:
			// The text is current. A failed read is retried on every scan, because fixing permissions changes
			// neither modification time nor size.
		case !isSettled: // Editors save in several steps, so wait until two scans agree.
			rescan = true
		case stamp.isZero(): // Two scans have missed the file, so forget it.
			changed = true
			continue
		default:
			fileChanged, vanished := f.reload(name, file)
			changed = changed || fileChanged
			rescan = rescan || vanished
		}

		known[name] = file
		if !file.read.isZero() {
			all = append(all, fileContent{path: name, text: file.text, readErr: file.readErr})
		}
	}
	f.known = known
	return all, changed, rescan
}

// listFiles returns the sorted names of the files that exist now or are known from the previous scan.
func (f *scanner) listFiles() []string {
	found, _ := findFiles(f.paths) // Unreadable paths are treated as missing.
	for name := range f.known {
		if !slices.Contains(found, name) {
			found = append(found, name)
		}
	}
	slices.Sort(found)
	return found
}

// reload reads the named file into its record. A repeated failure does not count as a change. If the file has
// vanished since it was seen, the record stays as it is.
func (f *scanner) reload(name string, file *fileState) (changed, vanished bool) {
	text, err := f.read(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, true
	}

	failedAgain := err != nil && file.readErr != nil
	file.read = file.seen
	file.text = text
	file.readErr = err
	return !failedAgain, false
}

// findFiles expands paths to a sorted list of files. A directory contributes its .yaml and .yml
// files, except hidden files and subdirectories. The error is for the first path that cannot be
// read.
func findFiles(paths []string) (found []string, err error) {
	for _, path := range paths {
		files, pathErr := expandPath(path)
		found = append(found, files...)
		if err == nil {
			err = pathErr
		}
	}
	slices.Sort(found)
	return slices.Compact(found), err
}

// expandPath is like findFiles for one path. If it can read only part of a directory, it returns those files
// together with the error.
func expandPath(path string) ([]string, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.IsDir() {
		return []string{filepath.Clean(path)}, nil
	}

	var found []string
	entries, err := os.ReadDir(path)
	for _, e := range entries {
		name := filepath.Join(path, e.Name())
		extension := strings.ToLower(filepath.Ext(name))
		isYAML := extension == ".yaml" || extension == ".yml"
		isHidden := strings.HasPrefix(e.Name(), ".")
		if !isHidden && isYAML && !stampOf(name).isZero() {
			found = append(found, name)
		}
	}
	return found, err
}

// stampOf returns the modification time and size of the named file, following symbolic links. It
// returns the zero value unless name is a regular file.
func stampOf(name string) fileStamp {
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() {
		return fileStamp{}
	}
	return fileStamp{info.ModTime(), info.Size()}
}

// readFile reads at most one byte more than the size limit of a scenario, which is enough for the
// parser to reject an oversized file.
func readFile(name string) (string, error) {
	f, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, lang.MaxFileSize+1))
	return string(text), err
}
