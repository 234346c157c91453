// Package watch loads local scenario files and reloads them when they change on disk. Call [Open]
// with files or directories, read the current scenarios with [Watcher.All], and block until the
// next change with [Watcher.Wait].
package watch

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/fsnotify/fsnotify"

	"raftplay/scenarios/lang"
)

const (
	// settleDelay is the time for which a file must stay unchanged before it is read.
	settleDelay = 50 * time.Millisecond
	// pollInterval is how often the files are scanned when no file system notification arrives.
	// Polling is needed because symbolic links, network file systems and container mounts may not
	// send notifications.
	pollInterval = 2 * time.Second
)

// watch subscribes to file system notifications for paths and refreshes the scenarios until ctx is
// done.
func (s *Watcher) watch(ctx context.Context, paths []string) {
	defer close(s.done)

	watcher, err := fsnotify.NewWatcher()
	if err != nil {
		s.log.Warn("file notifications are unavailable; polling scenario files instead", "cause", err)
		s.refreshLoop(ctx, nil, nil)
		return
	}
	defer watcher.Close()

	for _, path := range paths {
		// Many editors save by replacing the file, which would end a watch on the file itself.
		if info, err := os.Stat(path); err == nil && !info.IsDir() {
			path = filepath.Dir(path)
		}
		if err := watcher.Add(path); err != nil {
			s.log.Warn("file notifications are unavailable for this path; polling it instead",
				"path", path, "cause", err)
		}
	}
	s.refreshLoop(ctx, watcher.Events, watcher.Errors)
}

// refreshLoop refreshes the scenarios shortly after each event, after each error and every
// pollInterval, until ctx is done. An error usually means that the notification queue overflowed,
// so changes may have been missed.
func (s *Watcher) refreshLoop(ctx context.Context, events <-chan fsnotify.Event, errs <-chan error) {
	tick := time.NewTicker(pollInterval)
	defer tick.Stop()

	var soon <-chan time.Time // nil unless a refresh is scheduled, so that a burst of events causes only one
	for {
		select {
		case <-ctx.Done():
			return
		case <-events:
			if soon == nil {
				soon = time.After(settleDelay)
			}
			continue
		case <-errs: // fsnotify stops delivering events unless its errors are received
		case <-soon:
		case <-tick.C:
		}

		soon = nil
		rescan := s.refresh()
		if rescan {
			soon = time.After(settleDelay)
		}
	}
}

// Scenario is the most recently saved version of a local scenario file.
type Scenario struct {
	Name   string // name in URLs: the file name without directory and extension
	File   string // file name without the directory, which must not be revealed to browsers
	Text   string
	Parsed *lang.Scenario // nil if the file has errors
	Errors lang.ErrorList

	path       string
	skipReason string // reason why the file was not parsed (name conflict or read error), or ""
}

// Watcher holds the current version of a set of local scenarios. It is safe for concurrent use.
type Watcher struct {
	log  *slog.Logger
	stop context.CancelFunc
	done chan struct{} // closed when the watching goroutine has exited

	scanner scanner

	mu       sync.Mutex
	all      []*Scenario
	revision int
	changed  chan struct{} // closed and replaced when the revision changes
}

// Open loads the given files, and the .yaml and .yml files in the given directories, and watches
// them until [Watcher.Close] is called. It returns an error if a path cannot be read or two files
// have the same scenario name. Other problems with a file are logged and stored in [Scenario.Errors].
func Open(paths []string, log *slog.Logger) (*Watcher, error) {
	found, err := findFiles(paths)
	if err != nil {
		return nil, err
	}
	names := map[string]bool{}
	for _, path := range found {
		if _, conflict := claimName(path, names); conflict != "" {
			return nil, fmt.Errorf("%s: %s", path, conflict)
		}
	}
	ctx, stop := context.WithCancel(context.Background())
	s := &Watcher{
		log:     log,
		stop:    stop,
		done:    make(chan struct{}),
		scanner: scanner{paths: paths, read: readFile},
		changed: make(chan struct{}),
	}
	s.refresh() // Scan twice, because a file is read only after two scans see it unchanged.
	s.refresh()
	go s.watch(ctx, paths)
	return s, nil
}

// File is the name and content of a scenario file.
type File struct {
	Name string // path, with forward slashes
	Text string
}

// Fixed returns a Watcher for files that change only through [Watcher.Replace], such as those of a static site.
// It needs no file system. Problems with a file are logged and stored in [Scenario.Errors].
func Fixed(files []File, log *slog.Logger) *Watcher {
	s := &Watcher{log: log, stop: func() {}, done: make(chan struct{}), changed: make(chan struct{})}
	close(s.done)
	s.Replace(files)
	return s
}

// Replace makes files the next revision of a Watcher that [Fixed] returned. Only one call may be in progress.
func (s *Watcher) Replace(files []File) {
	saved := make([]fileContent, len(files))
	for i, file := range files {
		saved[i] = fileContent{path: file.Name, text: file.Text}
	}
	s.publish(saved)
}

// Close stops watching and waits for the background goroutine to exit.
func (s *Watcher) Close() {
	s.stop()
	<-s.done
}

// All returns the scenarios, sorted by path, and the revision number, which increases with every
// change.
func (s *Watcher) All() ([]*Scenario, int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.all, s.revision
}

// Wait blocks until the current revision differs from revision or ctx is done.
func (s *Watcher) Wait(ctx context.Context, revision int) {
	s.mu.Lock()
	changed := s.changed
	now := s.revision
	s.mu.Unlock()
	if now != revision {
		return
	}
	select {
	case <-changed:
	case <-ctx.Done():
	}
}

// refresh scans the files and publishes a new revision if any changed. It reports whether the
// caller should refresh again soon.
func (s *Watcher) refresh() (rescan bool) {
	saved, changed, rescan := s.scanner.scan()
	if changed {
		s.publish(saved)
	}
	return rescan
}

// publish parses the files that have changed and makes them the next revision.
func (s *Watcher) publish(saved []fileContent) {
	all := s.parseChanged(saved)

	s.mu.Lock()
	defer s.mu.Unlock()
	s.all = all
	s.revision++
	close(s.changed) // This wakes the callers of Wait.
	s.changed = make(chan struct{})
}

// parseChanged returns a scenario for each file. It reuses the current scenario of a file that has not changed.
func (s *Watcher) parseChanged(saved []fileContent) []*Scenario {
	before := map[string]*Scenario{}
	current, _ := s.All()
	for _, scenario := range current {
		before[scenario.path] = scenario
	}

	all := make([]*Scenario, len(saved))
	names := map[string]bool{}
	for i, file := range saved {
		name, skipReason := claimName(file.path, names)
		if file.readErr != nil {
			skipReason = describeReadError(file.readErr)
		}

		scenario := before[file.path]
		hasSameText := scenario != nil && scenario.Text == file.text
		if !hasSameText || scenario.Name != name || scenario.skipReason != skipReason {
			scenario = &Scenario{
				Name:       name,
				File:       filepath.Base(file.path),
				Text:       file.text,
				path:       file.path,
				skipReason: skipReason,
			}
			scenario.parse()
			if n := len(scenario.Errors); n > 0 { // log only the first error, since the browser shows all of them
				s.log.Warn("invalid scenario file", "path", file.path, "errors", n, "first", scenario.Errors[0])
			}
		}
		all[i] = scenario
	}
	return all
}

// parse sets either Parsed or Errors from the scenario's text.
func (scenario *Scenario) parse() {
	if scenario.skipReason != "" {
		scenario.Errors = lang.ErrorList{{File: scenario.File, Line: 1, Column: 1, Text: scenario.skipReason}}
		return
	}
	parsed, err := lang.ParseFile(scenario.File, []byte(scenario.Text))
	if !errors.As(err, &scenario.Errors) {
		parsed.Private = parsed.HasUnpublishedSolution()
		scenario.Parsed = parsed
	}
}

// describeReadError describes a read error without revealing the file's directory.
func describeReadError(cause error) string {
	var pathErr *fs.PathError
	if errors.As(cause, &pathErr) {
		cause = pathErr.Err
	}
	return fmt.Sprintf("the file cannot be read: %v", cause)
}

// claimName derives a scenario name from path and adds it to names. If the name is already used by
// another file, claimName appends a number and explains the conflict.
func claimName(path string, names map[string]bool) (name, conflict string) {
	base := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	if names[base] {
		conflict = fmt.Sprintf("another file is also named %s: rename one of them", base)
	}
	name = base
	for n := 2; names[name]; n++ {
		name = fmt.Sprintf("%s (%d)", base, n)
	}
	names[name] = true
	return name, conflict
}
