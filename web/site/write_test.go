package site

import (
	"bytes"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var (
	oldSite = Files{indexFile: []byte("old"), "v/old.js": []byte("a"), "v/shared.js": []byte("b")}
	newSite = Files{indexFile: []byte("new"), "v/new.js": []byte("c"), "v/shared.js": []byte("b")}
)

// addFiles writes files to dir as a user would.
func addFiles(t *testing.T, dir string, files Files) {
	t.Helper()
	for name, content := range files {
		must(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		must(t, os.WriteFile(filepath.Join(dir, name), content, 0o644))
	}
}

func readFiles(t *testing.T, dir string) Files {
	t.Helper()
	files := Files{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			files[name], err = os.ReadFile(filepath.Join(dir, name))
		}
		return err
	}))
	return files
}

// checkSite checks that dir holds exactly newSite, its manifest and the other files.
func checkSite(t *testing.T, dir string, others Files) {
	t.Helper()
	want := Files{manifestFile: newSite.manifest()}
	maps.Copy(want, newSite)
	maps.Copy(want, others)
	if got := readFiles(t, dir); !maps.EqualFunc(got, want, bytes.Equal) {
		t.Errorf("the directory holds %q, want %q", got, want)
	}
}

func TestWriteDirReplacesOnlyItsOwnFiles(t *testing.T) {
	for _, others := range []Files{
		{"CNAME": []byte("example.edu"), "v/notes.js": []byte("mine")},
		{"v/old.js": []byte("edited")},
	} {
		dir := filepath.Join(t.TempDir(), "course", "public")
		must(t, WriteDir(dir, oldSite))
		addFiles(t, dir, others)
		must(t, WriteDir(dir, newSite))
		checkSite(t, dir, others)
	}
}

func TestWriteDirChangesNothingIfAnotherFileIsInTheWay(t *testing.T) {
	for _, name := range []string{indexFile, "v/new.js", "v/new.js/inside"} {
		for _, earlier := range []Files{nil, oldSite} {
			dir := t.TempDir()
			if earlier != nil {
				must(t, WriteDir(dir, earlier))
			}
			addFiles(t, dir, Files{name: []byte("mine")})
			before := readFiles(t, dir)
			if err := WriteDir(dir, newSite); err == nil || !strings.Contains(err.Error(), "choose another directory") {
				t.Errorf("%s: got error %v, want a refusal", name, err)
			}
			if !maps.EqualFunc(before, readFiles(t, dir), bytes.Equal) {
				t.Errorf("%s: the directory changed", name)
			}
		}
	}
}

func TestWriteDirRecoversFromInterruption(t *testing.T) {
	dir := t.TempDir()
	must(t, WriteDir(dir, oldSite))
	// The second file cannot be written, because it has the name of the first file's directory.
	if WriteDir(dir, Files{"assets/partial.js": []byte("d"), "assets": []byte("e")}) == nil {
		t.Fatal("writing a file over a new directory succeeded")
	}
	must(t, WriteDir(dir, newSite))
	checkSite(t, dir, nil)
}

func TestWriteDirStaysInsideTheDirectory(t *testing.T) {
	parent := t.TempDir()
	dir, outside := filepath.Join(parent, "public"), Files{"../secret": []byte("secret")}
	addFiles(t, dir, Files{manifestFile: outside.manifest()})
	addFiles(t, dir, outside)
	must(t, WriteDir(dir, oldSite))
	must(t, os.Symlink("../../secret", filepath.Join(dir, "v", "new.js")))
	if WriteDir(dir, newSite) == nil {
		t.Error("a symbolic link was replaced")
	}
	if got := readFiles(t, parent)["secret"]; string(got) != "secret" {
		t.Errorf("the file outside the directory now holds %q", got)
	}
}
