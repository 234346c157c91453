package watch

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/fsnotify/fsnotify"
)

const (
	// settles is how long a file must stay as it is before it is read.
	settles = 50 * time.Millisecond
	// unasked is how often files are looked at of which the system may tell nothing: behind links, on
	// the disks of other machines, in containers.
	unasked = 2 * time.Second
)

// watch looks at the files whenever something happens to them, until ctx is done.
func (s *Shelf) watch(ctx context.Context, paths []string) {
	defer close(s.ended)
	var events chan fsnotify.Event
	var troubles chan error
	if watcher, err := fsnotify.NewWatcher(); err != nil {
		s.log.Warn("the system does not tell when scenarios are saved: they are looked at now and then", "cause", err)
	} else {
		defer watcher.Close()
		events, troubles = watcher.Events, watcher.Errors
		for _, path := range paths {
			if info, err := os.Stat(path); err == nil && !info.IsDir() {
				path = filepath.Dir(path) // many programs save a file by putting another in its place
			}
			if err := watcher.Add(path); err != nil {
				s.log.Warn("the system does not tell when scenarios are saved here: they are looked at now and then", "path", path, "cause", err)
			}
		}
	}
	s.follow(ctx, events, troubles)
}

// follow looks at the files after these events, and now and then, until ctx is done. A trouble is, as a rule, that the
// system had more to tell than it keeps: something happened, and nobody knows what.
func (s *Shelf) follow(ctx context.Context, events <-chan fsnotify.Event, troubles <-chan error) {
	tick := time.NewTicker(unasked)
	defer tick.Stop()
	var soon <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case <-events:
			if soon == nil {
				soon = time.After(settles)
			}
			continue
		case <-troubles: // whoever does not take them hears of no event any more
		case <-soon:
		case <-tick.C:
		}
		soon = nil
		if s.look() {
			soon = time.After(settles)
		}
	}
}
