package library

import (
	"context"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"time"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/web/guard"
	"raftplay/web/httpio"
)

// localFiles holds the local scenarios of one revision, with the responses that list them.
type localFiles struct {
	revision        int
	files           []*localFile
	catalog, status func() *httpio.Asset
	texts           func() *httpio.Asset
}

// localFile is one version of a local scenario, with the results that are cached for that version.
type localFile struct {
	cachedScenario
	source       *watch.Scenario
	catalogEntry func() catalogEntry
}

// currentFiles returns the current local scenarios. It keeps the cached results of the files that have
// not changed. The library must have a watcher.
func (l *Library) currentFiles() *localFiles {
	l.mu.Lock()
	defer l.mu.Unlock()

	all, revision := l.options.Local.All()
	if l.files != nil && l.files.revision == revision {
		return l.files
	}

	l.files = l.newLocalFiles(all, revision)
	return l.files
}

// newLocalFiles returns the cache for a new revision of the local scenarios. It reuses the entries of l.files
// that have not changed. The caller must hold l.mu.
func (l *Library) newLocalFiles(all []*watch.Scenario, revision int) *localFiles {
	// The watcher returns the same pointer for a file that has not changed.
	previous := map[*watch.Scenario]*localFile{}
	if l.files != nil {
		for _, file := range l.files.files {
			previous[file.source] = file
		}
	}
	current := &localFiles{revision: revision}
	for _, source := range all {
		file, isUnchanged := previous[source]
		if !isUnchanged {
			file = l.newLocalFile(source)
		}
		current.files = append(current.files, file)
	}

	current.catalog = sync.OnceValue(func() *httpio.Asset { return l.encodeCatalog(current) })
	current.status = sync.OnceValue(func() *httpio.Asset { return l.encodeStatus(current) })
	current.texts = sync.OnceValue(func() *httpio.Asset { return l.encodeTexts(current) })
	return current
}

// newLocalFile returns an empty cache for one version of a local scenario.
func (l *Library) newLocalFile(source *watch.Scenario) *localFile {
	parsed := func() (*lang.Scenario, error) {
		if source.Parsed == nil {
			return nil, l.visibleErrors(source)
		}
		return source.Parsed, nil
	}
	summarize := func() catalogEntry { return localCatalogEntry(source, l.options.Limits.Events) }

	return &localFile{
		cachedScenario: cachedScenario{parsed: parsed, isLocal: true},
		source:         source,
		catalogEntry:   sync.OnceValue(summarize),
	}
}

// find returns the file of the scenario with the given name, or nil if there is none.
func (f *localFiles) find(name string) *localFile {
	for _, file := range f.files {
		if file.source.Name == name {
			return file
		}
	}
	return nil
}

// encodeCatalog lists the local scenarios, followed by the built-in scenarios that they do not shadow.
func (l *Library) encodeCatalog(local *localFiles) *httpio.Asset {
	entries := []catalogEntry{}
	for _, file := range local.files {
		entries = append(entries, file.catalogEntry())
	}

	if l.options.NoLibrary {
		return httpio.JSONAsset(entries)
	}
	for _, entry := range builtinCatalog() {
		if local.find(entry.Name) == nil {
			entries = append(entries, entry)
		}
	}
	return httpio.JSONAsset(entries)
}

// localCatalogEntry is like [newCatalogEntry] for a local file. A file that cannot be parsed gets an entry with its
// file name as the title.
func localCatalogEntry(local *watch.Scenario, maxEvents int) catalogEntry {
	entry := catalogEntry{
		Name:       local.Name,
		Title:      local.File,
		Tags:       []string{},
		Sections:   []string{},
		EventNames: []string{},
	}
	if local.Parsed != nil {
		entry = newCatalogEntry(local.Parsed, maxEvents)
	}
	entry.Local = true
	entry.ErrorCount = len(local.Errors)
	return entry
}

// visibleErrors returns the errors of a local file that clients may see. An error can quote the
// file, so other machines get only its position if the file may have a solution. The file's text
// decides that, because a file with errors has no parsed form.
func (l *Library) visibleErrors(local *watch.Scenario) lang.ErrorList {
	if l.options.LocalOnly || len(local.Errors) == 0 {
		return local.Errors
	}
	mayHaveSolution := solutionKeyPattern.Match(yaml.DecodeText([]byte(local.Text)))
	if !mayHaveSolution {
		return local.Errors
	}

	errs := slices.Clone(local.Errors)
	for i := range errs {
		errs[i].Text = "the challenge has an error here: its author can see the details with raftplay verify"
	}
	return errs
}

// solutionKeyPattern matches the key of a challenge or of one of its solutions.
var solutionKeyPattern = regexp.MustCompile(`(?i)(challenge|solution)["']?\s*:`)

// localFile returns the local scenario with the given name, or nil if there is none.
func (l *Library) localFile(name string) *localFile {
	if l.options.Local == nil {
		return nil
	}
	return l.currentFiles().find(name)
}

// localScenariosResponse is the response to GET /api/local-scenarios.
type localScenariosResponse struct {
	Revision  int                   `json:"revision"`
	Scenarios []localScenarioStatus `json:"scenarios"`
}

type localScenarioStatus struct {
	Name        string               `json:"name"`
	File        string               `json:"file"`
	ContentHash string               `json:"contentHash"` // hash of the file's content
	Errors      []replay.SourceError `json:"errors"`
}

// longPollTimeout is how long GET /api/local-scenarios waits for a change. It is shorter than the usual proxy
// timeouts.
const longPollTimeout = 25 * time.Second

// listLocalScenarios responds with the local scenarios and their errors. If the query has an
// "after" parameter, it long-polls until the current revision differs from that number.
func (l *Library) listLocalScenarios(w http.ResponseWriter, r *http.Request) {
	if l.options.Local == nil {
		w.WriteHeader(http.StatusNoContent)
		return
	}

	if after, err := strconv.Atoi(r.URL.Query().Get("after")); err == nil {
		ctx, cancel := context.WithTimeout(r.Context(), longPollTimeout)
		defer cancel()
		guard.ReleaseAdmissionSlot(r) // A long poll must not keep the client's other connections waiting.
		l.options.Local.Wait(ctx, after)
	}
	l.currentFiles().status().ServeHTTP(w, r)
}

// encodeStatus lists the local scenarios and their errors.
func (l *Library) encodeStatus(local *localFiles) *httpio.Asset {
	resp := localScenariosResponse{Revision: local.revision, Scenarios: []localScenarioStatus{}}
	for _, file := range local.files {
		status := localScenarioStatus{
			Name:        file.source.Name,
			File:        file.source.File,
			ContentHash: api.HashContent(file.source.Text),
			Errors:      []replay.SourceError{},
		}
		for _, m := range l.visibleErrors(file.source) {
			status.Errors = append(status.Errors, replay.SourceError{Line: m.Line, Column: m.Column, Text: m.Text})
		}
		resp.Scenarios = append(resp.Scenarios, status)
	}
	return httpio.JSONAsset(resp)
}

// OmitLocalSource reduces the scenario in r to its name if it is a local scenario that a link cannot
// carry, because it is private or too large. It returns the file name, or "" if it omits nothing.
func (l *Library) OmitLocalSource(r *link.Run) (file string) {
	if r.Scenario == "" || r.Source == "" {
		return ""
	}

	file = r.Scenario + ".yaml" // The file may have been deleted since the session started.
	if local := l.localFile(r.Scenario); local != nil {
		file = local.source.File
	}
	r.SetLocalScenario(r.Scenario)
	return file
}

// RestoreLocalSource makes r refer to the local scenario that it names, or whose exact text it
// carries. Any other text stays nameless, so it cannot pose as a scenario in the catalog.
func (l *Library) RestoreLocalSource(r *link.Run) {
	if l.options.Local == nil {
		return
	}

	if local := l.localFile(r.LocalScenario()); local != nil && local.source.Parsed != nil {
		r.SetSource(local.source.Parsed)
		return
	}

	all, _ := l.options.Local.All()
	for _, local := range all {
		if local.Parsed != nil && local.Parsed.Text == r.Source {
			r.SetSource(local.Parsed)
			return
		}
	}
}
