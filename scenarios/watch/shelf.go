// Package watch holds scenarios of somebody's own: it reads them from files and directories, and reads them anew when
// they are saved.
package watch

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"raftplay/scenarios"
)

// Scenario is a file as it was last saved.
type Scenario struct {
	Name     string // by which addresses call it: the file's, without its directory and its ending
	File     string // without its directory, which is nobody else's business
	Text     string
	Parsed   *scenarios.Scenario // nil if it has mistakes
	Mistakes scenarios.Mistakes

	path   string
	unread string // tells why the text was not read: another scenario has the name, or the file is closed to us; "" if it was
}

// Shelf holds scenarios. Anybody may call its methods at any time.
type Shelf struct {
	log   *slog.Logger
	stop  context.CancelFunc
	ended chan struct{} // closed when nobody watches any more

	files files

	mu      sync.Mutex
	all     []*Scenario
	edition int
	changed chan struct{} // closed when there is another edition
}

// Open reads scenarios from files, and from those files of directories that end in .yaml or .yml, and watches them until
// the shelf is closed. The error tells of a path that cannot be read, or of a file whose name is taken. All else
// that is wrong with a file stands in its Mistakes, and is logged.
func Open(paths []string, log *slog.Logger) (*Shelf, error) {
	found, err := find(paths)
	if err != nil {
		return nil, err
	}
	names := map[string]bool{}
	for _, path := range found {
		if _, taken := naming(path, names); taken != "" {
			return nil, fmt.Errorf("%s: %s", path, taken)
		}
	}
	ctx, stop := context.WithCancel(context.Background())
	s := &Shelf{log: log, stop: stop, ended: make(chan struct{}), files: files{paths: paths, read: readFile}, changed: make(chan struct{})}
	s.look() // a file is read
	s.look() // when it has stayed the same
	go s.watch(ctx, paths)
	return s, nil
}

// Close ends the watching.
func (s *Shelf) Close() {
	s.stop()
	<-s.ended
}

// All returns the scenarios, in the order of the paths and then of their names, and the
// number of this edition of the shelf.
func (s *Shelf) All() ([]*Scenario, int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.all, s.edition
}

// Named returns the scenario of this name, nil if there is none.
func (s *Shelf) Named(name string) *Scenario {
	all, _ := s.All()
	if i := slices.IndexFunc(all, func(one *Scenario) bool { return one.Name == name }); i >= 0 {
		return all[i]
	}
	return nil
}

// Wait returns when the shelf has another edition than this, or ctx is done.
func (s *Shelf) Wait(ctx context.Context, edition int) {
	s.mu.Lock()
	changed, now := s.changed, s.edition
	s.mu.Unlock()
	if now != edition {
		return
	}
	select {
	case <-changed:
	case <-ctx.Done():
	}
}

// look takes in what was saved, and reports whether it has to look again soon.
func (s *Shelf) look() (again bool) {
	saved, changed, again := s.files.look()
	if !changed {
		return again
	}
	before := map[string]*Scenario{}
	was, _ := s.All()
	for _, one := range was {
		before[one.path] = one
	}
	all := make([]*Scenario, len(saved))
	names := map[string]bool{}
	for i, file := range saved {
		name, unread := naming(file.path, names)
		if file.lost != nil {
			unread = closed(file.lost)
		}
		one := before[file.path]
		if one == nil || one.Text != file.text || one.Name != name || one.unread != unread {
			one = &Scenario{Name: name, File: filepath.Base(file.path), Text: file.text, path: file.path, unread: unread}
			one.read()
			if n := len(one.Mistakes); n > 0 { // the page has all of them
				s.log.Warn("this is no scenario", "path", file.path, "mistakes", n, "first", one.Mistakes[0])
			}
		}
		all[i] = one
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all, s.edition = all, s.edition+1
	close(s.changed)
	s.changed = make(chan struct{})
	return again
}

// read reads the scenario from its text, unless something is in the way.
func (one *Scenario) read() {
	if one.unread != "" {
		one.Mistakes = scenarios.Mistakes{{File: one.File, Line: 1, Column: 1, Text: one.unread}}
		return
	}
	parsed, err := scenarios.ParseFile(one.File, []byte(one.Text))
	if !errors.As(err, &one.Mistakes) {
		one.Parsed = parsed
	}
}

// closed tells why a file cannot be read, without its directory.
func closed(cause error) string {
	var of *fs.PathError
	if errors.As(cause, &of) {
		cause = of.Err
	}
	return fmt.Sprintf("the file cannot be read: %v", cause)
}

// naming returns a file's name, and adds it to those that are taken. If it was, the name gets a
// number, and taken tells why the scenario cannot be called so.
func naming(path string, names map[string]bool) (name, taken string) {
	own := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	switch {
	case slices.Contains(scenarios.List(), own):
		taken = fmt.Sprintf("the library has a scenario %q, which its links mean: give the file another name", own)
	case names[own]:
		taken = fmt.Sprintf("another file is called %s, too, and links could mean both: give one of them another name", own)
	}
	name = own
	for n := 2; names[name] || taken != "" && name == own; n++ {
		name = fmt.Sprintf("%s (%d)", own, n)
	}
	names[name] = true
	return name, taken
}
