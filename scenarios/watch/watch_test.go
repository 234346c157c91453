package watch

import (
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/fsnotify/fsnotify"
)

var silent = slog.New(slog.NewTextHandler(io.Discard, nil))

func write(t *testing.T, file, text string) string {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func scenarioTitled(title string) string { return "title: " + title + "\nsteps: [drain]\n" }

// openStopped returns a Watcher without its background goroutine, so that it only refreshes when
// the test calls refresh.
func openStopped(t *testing.T, paths ...string) *Watcher {
	t.Helper()
	s, err := Open(paths, silent)
	if err != nil {
		t.Fatal(err)
	}
	s.Close()
	return s
}

// contents lists each scenario's name with its title, or with its first error.
func contents(s *Watcher) string {
	all, _ := s.All()
	var parts []string
	for _, item := range all {
		if item.Parsed == nil {
			parts = append(parts, item.Name+": "+item.Errors[0].Error())
		} else {
			parts = append(parts, item.Name+": "+item.Parsed.Title)
		}
	}
	return strings.Join(parts, "; ")
}

// Open loads named files and the YAML files of directories, and ignores other directory entries.
func TestOpenLoadsFilesAndDirectories(t *testing.T) {
	item, dir := write(t, filepath.Join(t.TempDir(), "one.txt"), scenarioTitled("One")), t.TempDir()
	write(t, filepath.Join(dir, "b.yaml"), scenarioTitled("B"))
	write(t, filepath.Join(dir, "a.YML"), scenarioTitled("A"))
	write(t, filepath.Join(dir, "notes.md"), "# Notes")
	write(t, filepath.Join(dir, "._a.yaml"), "AppleDouble metadata for a.yaml")
	if err := os.Mkdir(filepath.Join(dir, "drafts.yaml"), 0o755); err != nil {
		t.Fatal(err)
	}
	s := openStopped(t, item, dir)
	for _, want := range []string{"one: One", "a: A; b: B"} {
		if got := contents(s); !strings.Contains(got, want) {
			t.Errorf("got %s, want it to include %s", got, want)
		}
	}
	if all, _ := s.All(); len(all) != 3 {
		t.Errorf("got %s, want exactly 3 scenarios", contents(s))
	}
	if s.lookup("b").Parsed.Title != "B" || s.lookup("notes") != nil {
		t.Error("Lookup returned the wrong scenario")
	}
}

// A saved file is reloaded promptly, and its errors have positions.
func TestSavedFileIsReloaded(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), scenarioTitled("Before"))
	s, err := Open([]string{file}, silent)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, c := range []struct{ text, want string }{
		{scenarioTitled("After"), "lesson: After"},
		{"title: Wrong\nsteps:\n  - dance\n", `lesson: lesson.yaml:3:5: unknown step "dance"`},
		{scenarioTitled("Right again"), "lesson: Right again"},
	} {
		_, revision := s.All()
		write(t, file, c.text)
		if s.Wait(t.Context(), revision); !strings.Contains(contents(s), c.want) {
			t.Errorf("got %s, want %s", contents(s), c.want)
		}
	}
}

// A file that is partly written or briefly removed during a save is not loaded in that state.
func TestPartialSaveIsIgnored(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), scenarioTitled("Before"))
	s := openStopped(t, file)
	for _, half := range []func(){
		func() { write(t, file, "title: Aft") },
		func() { os.Remove(file) },
	} {
		half()
		if again := s.refresh(); !again || contents(s) != "lesson: Before" {
			t.Errorf("during the save: got %q, rescan = %v", contents(s), again)
		}
		write(t, file, scenarioTitled("After"))
		s.refresh()
		if s.refresh(); contents(s) != "lesson: After" {
			t.Errorf("after the save: got %q", contents(s))
		}
		write(t, file, scenarioTitled("Before"))
		s.refresh()
		s.refresh()
	}
}

// An unreadable file is listed with the read error until it becomes readable.
func TestUnreadableFileIsReportedUntilReadable(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), scenarioTitled("Closed"))
	s := &Watcher{log: silent, changed: make(chan struct{}), scanner: scanner{paths: []string{file}, read: func(name string) (string, error) {
		return "", &fs.PathError{Op: "open", Path: name, Err: fs.ErrPermission}
	}}}
	s.refresh()
	if again := s.refresh(); again || contents(s) != "lesson: lesson.yaml:1:1: the file cannot be read: "+fs.ErrPermission.Error() {
		t.Errorf("got %q, rescan = %v", contents(s), again)
	}
	_, revision := s.All()
	if s.refresh(); s.revision != revision {
		t.Error("a file that is still unreadable caused a new revision")
	}
	s.scanner.read = readFile
	if s.refresh(); contents(s) != "lesson: Closed" {
		t.Errorf("after the file became readable: got %q", contents(s))
	}
}

// Events are still processed after the notification queue has overflowed.
func TestWatcherSurvivesEventOverflow(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), scenarioTitled("Before"))
	s := openStopped(t, file)
	events, errs := make(chan fsnotify.Event), make(chan error)
	go s.refreshLoop(t.Context(), events, errs)
	_, revision := s.All()
	write(t, file, scenarioTitled("After"))
	errs <- fsnotify.ErrEventOverflow
	events <- fsnotify.Event{}
	if s.Wait(t.Context(), revision); contents(s) != "lesson: After" {
		t.Errorf("got %s", contents(s))
	}
}

// Symbolic links are followed, and scenarios are dropped when their file, link target or directory
// is removed.
func TestRemovedFilesAreDropped(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	target := write(t, filepath.Join(elsewhere, "target"), scenarioTitled("Linked"))
	for from, to := range map[string]string{"linked.yaml": target, "nowhere.yaml": "no-such-file", "round.yaml": "round.yaml", "directory.yaml": elsewhere} {
		if err := os.Symlink(to, filepath.Join(dir, from)); err != nil {
			t.Fatal(err)
		}
	}
	write(t, filepath.Join(dir, "own.yaml"), scenarioTitled("Own"))
	s := openStopped(t, dir)
	if contents(s) != "linked: Linked; own: Own" {
		t.Fatalf("got %s", contents(s))
	}
	os.Remove(target)
	s.refresh()
	if s.refresh(); contents(s) != "own: Own" {
		t.Errorf("after removing the link target: got %s", contents(s))
	}
	os.RemoveAll(dir)
	s.refresh()
	if s.refresh(); contents(s) != "" {
		t.Errorf("after removing the directory: got %s", contents(s))
	}
}

// A name conflict makes Open fail. A conflict that arises later is reported as an error of the
// file.
func TestNameConflictsAreReported(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	file, want := filepath.Join(dir, "same.yml"), "another file is also named same"
	write(t, filepath.Join(other, "same.yaml"), scenarioTitled("Same"))
	write(t, file, scenarioTitled("T"))
	if _, err := Open([]string{dir, other}, silent); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), ".y") {
		t.Errorf("%s: %v", file, err)
	}
	os.Remove(file)
	s := openStopped(t, dir, other)
	write(t, file, scenarioTitled("T"))
	s.refresh()
	if s.refresh(); !strings.Contains(contents(s), want) {
		t.Errorf("after adding %s: got %s", file, contents(s))
	}
}

func TestOpenFailsForMissingPath(t *testing.T) {
	if _, err := Open([]string{filepath.Join(t.TempDir(), "none")}, silent); err == nil {
		t.Error("Open succeeded for a missing path")
	}
}

// Saving one of a thousand files reloads only that file.
func TestOnlyChangedFilesAreReloaded(t *testing.T) {
	dir := t.TempDir()
	for i := range 1000 {
		write(t, filepath.Join(dir, fmt.Sprintf("lesson-%03d.yaml", i)), scenarioTitled("T"))
	}
	s := openStopped(t, dir)
	before, _ := s.All()
	write(t, filepath.Join(dir, "lesson-500.yaml"), scenarioTitled("Saved"))
	s.refresh()
	s.refresh()
	after, _ := s.All()
	reloaded := 0
	for i, item := range after {
		if before[i] != item {
			reloaded++
		}
	}
	if len(after) != 1000 || reloaded != 1 || s.lookup("lesson-500").Parsed.Title != "Saved" {
		t.Errorf("got %d scenarios, of which %d were reloaded; want 1000 and 1", len(after), reloaded)
	}
}

// lookup returns the scenario with the given name, or nil.
func (s *Watcher) lookup(name string) *Scenario {
	all, _ := s.All()
	if i := slices.IndexFunc(all, func(scenario *Scenario) bool { return scenario.Name == name }); i >= 0 {
		return all[i]
	}
	return nil
}
