package site

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// manifestFile lists the files that WriteDir wrote, in the format of the sha256sum program.
const manifestFile = ".raftplay-site"

// temporaryFile holds each file until it is complete. Its name is reserved along with the manifest's.
const temporaryFile = manifestFile + ".tmp"

// checksumLine returns the line of the manifest that describes a file.
func checksumLine(name string, content []byte) string { return hash(content) + "  " + name + "\n" }

// WriteDir writes files to dir, which it creates if necessary, and removes the files of the site
// that an earlier call wrote there. It never replaces or removes any other file, including one that
// was edited since. If it would have to replace such a file, WriteDir returns an error and changes
// nothing.
//
// The documents are replaced after the files that they refer to, so dir may be served meanwhile.
// After an interruption, the next call completes the work.
func WriteDir(dir string, files Files) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir) // The root keeps symbolic links and manifest entries from leading elsewhere.
	if err != nil {
		return err
	}
	defer root.Close()

	earlier, err := findEarlierFiles(root)
	if err != nil {
		return fmt.Errorf("%s: %w", dir, err)
	}
	for _, name := range files.sortedNames() {
		if _, isReplaceable := earlier[name]; isReplaceable {
			continue
		}
		if err := checkNoConflict(root, name, files[name]); err != nil {
			return err
		}
	}

	if err := replaceFiles(root, earlier, files); err != nil {
		return fmt.Errorf("%s: %w", dir, err)
	}
	return nil
}

// checkNoConflict returns an error unless the named file is missing from root or already has the given content.
func checkNoConflict(root *os.Root, name string, content []byte) error {
	_, err := root.Lstat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("%s: %w", root.Name(), err)
	}

	if !bytes.Equal(readRegularFile(root, name), content) {
		return fmt.Errorf(
			`%s was not written by "raftplay site" or has been edited; move it or choose another directory`,
			filepath.Join(root.Name(), name))
	}
	return nil
}

// findEarlierFiles returns the files in root that still match their entries in the manifest.
func findEarlierFiles(root *os.Root) (Files, error) {
	manifest, err := root.ReadFile(manifestFile)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	earlier := Files{}
	for line := range strings.Lines(string(manifest)) {
		// Each line holds a checksum, two spaces and a file name.
		checksum, name, _ := strings.Cut(strings.TrimRight(line, "\r\n"), "  ")
		if content := readRegularFile(root, name); content != nil && hash(content) == checksum {
			earlier[name] = content
		}
	}
	return earlier, nil
}

// readRegularFile returns the content of a file, or nil if it is not a readable, regular file.
func readRegularFile(root *os.Root, name string) []byte {
	if info, err := root.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	content, err := root.ReadFile(name)
	if err != nil {
		return nil
	}
	return content
}

// replaceFiles replaces the earlier files with the current ones. While it works, the manifest lists
// both sets, so that the next call can recognize all of the files after an interruption.
func replaceFiles(root *os.Root, earlier, current Files) error {
	if err := writeFile(root, manifestFile, append(earlier.manifest(), current.manifest()...)); err != nil {
		return err
	}

	// The files in subdirectories come first, because the files at the top level refer to them.
	deepestFirst := func(a, b string) int {
		depthA, depthB := strings.Count(a, "/"), strings.Count(b, "/")
		return cmp.Or(cmp.Compare(depthB, depthA), strings.Compare(a, b))
	}
	for _, name := range slices.SortedFunc(maps.Keys(current), deepestFirst) {
		if err := writeFile(root, name, current[name]); err != nil {
			return err
		}
	}

	for name := range earlier {
		if _, needed := current[name]; !needed {
			if err := root.Remove(name); err != nil {
				return err
			}
		}
	}
	return writeFile(root, manifestFile, current.manifest())
}

func (f Files) manifest() []byte {
	var text []byte
	for _, name := range f.sortedNames() {
		text = append(text, checksumLine(name, f[name])...)
	}
	return text
}

// writeFile replaces a file atomically, unless it already has the given content.
func writeFile(root *os.Root, name string, content []byte) error {
	if old := readRegularFile(root, name); old != nil && bytes.Equal(old, content) {
		return nil
	}
	if err := root.MkdirAll(path.Dir(name), 0o755); err != nil {
		return err
	}

	// A leftover temporary file could be a link to another file, so remove it instead of truncating it.
	if err := root.Remove(temporaryFile); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := root.WriteFile(temporaryFile, content, 0o644); err != nil {
		return err
	}
	return root.Rename(temporaryFile, name)
}
