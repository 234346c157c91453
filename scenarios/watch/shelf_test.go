package watch

import (
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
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

func titled(title string) string { return "title: " + title + "\nsteps: [drain]\n" }

// unwatched returns a shelf that looks only when the test has it look.
func unwatched(t *testing.T, paths ...string) *Shelf {
	t.Helper()
	s, err := Open(paths, silent)
	if err != nil {
		t.Fatal(err)
	}
	s.Close()
	return s
}

// contents returns the titles on the shelf, or the first mistake in the place of one.
func contents(s *Shelf) string {
	all, _ := s.All()
	var parts []string
	for _, one := range all {
		if one.Parsed == nil {
			parts = append(parts, one.Name+": "+one.Mistakes[0].Error())
		} else {
			parts = append(parts, one.Name+": "+one.Parsed.Title)
		}
	}
	return strings.Join(parts, "; ")
}

// Files and directories are read; what else is in a directory is not.
func TestAShelfHoldsFilesAndDirectories(t *testing.T) {
	one, dir := write(t, filepath.Join(t.TempDir(), "one.txt"), titled("One")), t.TempDir()
	write(t, filepath.Join(dir, "b.yaml"), titled("B"))
	write(t, filepath.Join(dir, "a.YML"), titled("A"))
	write(t, filepath.Join(dir, "notes.md"), "# Notes")
	write(t, filepath.Join(dir, "._a.yaml"), "what a Mac keeps of a.yaml on a foreign disk")
	if err := os.Mkdir(filepath.Join(dir, "drafts.yaml"), 0o755); err != nil {
		t.Fatal(err)
	}
	s := unwatched(t, one, dir)
	for _, want := range []string{"one: One", "a: A; b: B"} {
		if got := contents(s); !strings.Contains(got, want) {
			t.Errorf("it holds %s, and not %s", got, want)
		}
	}
	if all, _ := s.All(); len(all) != 3 {
		t.Errorf("it holds %s, and more than that", contents(s))
	}
	if s.Named("b").Parsed.Title != "B" || s.Named("notes") != nil {
		t.Error("scenarios are not found by their names")
	}
}

// Whoever saves a scenario sees it at once, with the mistakes at their place.
func TestWhatIsSavedIsRead(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), titled("Before"))
	s, err := Open([]string{file}, silent)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, c := range []struct{ text, want string }{
		{titled("After"), "lesson: After"},
		{"title: Wrong\nsteps:\n  - dance\n", `lesson: lesson.yaml:3:5: there is no step "dance"`},
		{titled("Right again"), "lesson: Right again"},
	} {
		_, edition := s.All()
		write(t, file, c.text)
		if s.Wait(t.Context(), edition); !strings.Contains(contents(s), c.want) {
			t.Errorf("it holds %s, want %s", contents(s), c.want)
		}
	}
}

// A program that empties a file and then writes it, or removes it and puts another in
// its place, is given the time for it.
func TestHalfOfASaveIsNotRead(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), titled("Before"))
	s := unwatched(t, file)
	for _, half := range []func(){
		func() { write(t, file, "title: Aft") },
		func() { os.Remove(file) },
	} {
		half()
		if again := s.look(); !again || contents(s) != "lesson: Before" {
			t.Errorf("in the middle of a save it holds %q, and looks again: %v", contents(s), again)
		}
		write(t, file, titled("After"))
		s.look()
		if s.look(); contents(s) != "lesson: After" {
			t.Errorf("then it holds %q", contents(s))
		}
		write(t, file, titled("Before"))
		s.look()
		s.look()
	}
}

// A file that nobody may read stands there with the reason, until it can be read.
func TestAFileThatCannotBeRead(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), titled("Closed"))
	s := &Shelf{log: silent, changed: make(chan struct{}), files: files{paths: []string{file}, read: func(name string) (string, error) {
		return "", &fs.PathError{Op: "open", Path: name, Err: fs.ErrPermission}
	}}}
	s.look()
	if again := s.look(); again || contents(s) != "lesson: lesson.yaml:1:1: the file cannot be read: permission denied" {
		t.Errorf("it holds %q, and looks again at once: %v", contents(s), again)
	}
	_, edition := s.All()
	if s.look(); s.edition != edition {
		t.Error("a file that is still closed makes another edition")
	}
	s.files.read = readFile
	if s.look(); contents(s) != "lesson: Closed" {
		t.Errorf("when it is open it holds %q", contents(s))
	}
}

// When more happens than the system can tell, what it tells later is heard all the same.
func TestTooMuchHappensAtOnce(t *testing.T) {
	file := write(t, filepath.Join(t.TempDir(), "lesson.yaml"), titled("Before"))
	s := unwatched(t, file)
	events, troubles := make(chan fsnotify.Event), make(chan error)
	go s.follow(t.Context(), events, troubles)
	_, edition := s.All()
	write(t, file, titled("After"))
	troubles <- fsnotify.ErrEventOverflow
	events <- fsnotify.Event{}
	if s.Wait(t.Context(), edition); contents(s) != "lesson: After" {
		t.Errorf("it holds %s", contents(s))
	}
}

// Links are followed, and files, links and directories may vanish.
func TestWhatVanishesIsGone(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	target := write(t, filepath.Join(elsewhere, "target"), titled("Linked"))
	for from, to := range map[string]string{"linked.yaml": target, "nowhere.yaml": "no-such-file", "round.yaml": "round.yaml", "directory.yaml": elsewhere} {
		if err := os.Symlink(to, filepath.Join(dir, from)); err != nil {
			t.Fatal(err)
		}
	}
	write(t, filepath.Join(dir, "own.yaml"), titled("Own"))
	s := unwatched(t, dir)
	if contents(s) != "linked: Linked; own: Own" {
		t.Fatalf("it holds %s", contents(s))
	}
	os.Remove(target)
	s.look()
	if s.look(); contents(s) != "own: Own" {
		t.Errorf("without the target of a link it holds %s", contents(s))
	}
	os.RemoveAll(dir)
	s.look()
	if s.look(); contents(s) != "" {
		t.Errorf("without the directory it holds %s", contents(s))
	}
}

// A name means one scenario. Two at the start are an error; later the file tells.
func TestANameIsTaken(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	for file, want := range map[string]string{
		filepath.Join(dir, "first-election.yaml"): "the library has a scenario",
		filepath.Join(dir, "same.yml"):            "another file is called same, too",
	} {
		write(t, filepath.Join(other, "same.yaml"), titled("Same"))
		write(t, file, titled("T"))
		if _, err := Open([]string{dir, other}, silent); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), ".y") {
			t.Errorf("%s: %v", file, err)
		}
		os.Remove(file)
		s := unwatched(t, dir, other)
		write(t, file, titled("T"))
		s.look()
		if s.look(); !strings.Contains(contents(s), want) {
			t.Errorf("%s came later: it holds %s", file, contents(s))
		}
		os.Remove(file)
	}
}

func TestAPathThatIsNot(t *testing.T) {
	if _, err := Open([]string{filepath.Join(t.TempDir(), "none")}, silent); err == nil {
		t.Error("there is a shelf without its directory")
	}
}

// A thousand files are read, and one more save reads one more file.
func TestAThousandFiles(t *testing.T) {
	dir := t.TempDir()
	for i := range 1000 {
		write(t, filepath.Join(dir, fmt.Sprintf("lesson-%03d.yaml", i)), titled("T"))
	}
	s := unwatched(t, dir)
	before, _ := s.All()
	write(t, filepath.Join(dir, "lesson-500.yaml"), titled("Saved"))
	s.look()
	s.look()
	after, _ := s.All()
	anew := 0
	for i, one := range after {
		if before[i] != one {
			anew++
		}
	}
	if len(after) != 1000 || anew != 1 || s.Named("lesson-500").Parsed.Title != "Saved" {
		t.Errorf("of %d scenarios %d were read anew", len(after), anew)
	}
}
