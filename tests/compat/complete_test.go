package compat

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/server/link"
)

// Whoever raises the engine, or changes the form of anything that outlives the program, adds a
// wing: there is one for each engine, for each format of links, of the data file and of what is
// kept in it, and for each format that programs read.
func TestEverythingHasAWing(t *testing.T) {
	if missing := missingWings(t); len(missing) > 0 {
		t.Errorf("the museum has no %q: add a wing, see TestAddWing", missing)
	}
	simtest.Raise(t)
	if missing := missingWings(t); !slices.Contains(missing, "link of engine "+simtest.Raised) {
		t.Errorf("there is a new engine, and only %q are missing", missing)
	}
}

// missingWings returns what this program makes and no wing has.
func missingWings(t *testing.T) (missing []string) {
	t.Helper()
	has := map[string]bool{}
	for _, file := range must[[]string](t)(filepath.Glob("*/" + verdictsFile)) {
		dir := filepath.Dir(file)
		for _, payload := range payloadsOf(t, dir) {
			has["link of format "+payload[:1]] = true
			has["link of engine "+must[link.Run](t)(link.Unpack(payload)).Engine] = true
		}
		data := t.TempDir()
		copyFile(t, filepath.Join(dir, storeFile), filepath.Join(data, storeFile))
		var ids []string
		for _, line := range readLines(t, filepath.Join(dir, sessionsFile)) {
			var name, id string
			if _, err := fmt.Sscan(line, &name, &id); err != nil {
				t.Fatal(err)
			}
			ids = append(ids, id)
		}
		has[dataVersion(t, filepath.Join(dir, storeFile))] = true
		for _, kept := range keptVersions(t, data, ids) {
			has[kept] = true
		}
		for _, export := range must[[]string](t)(filepath.Glob(filepath.Join(dir, exportsRoom, "*"))) {
			has["exported "+filepath.Ext(export)[1:]] = true
		}
	}
	var made []string
	for _, version := range sim.EngineVersions {
		made = append(made, "link of engine "+version.Version)
	}
	for _, format := range link.Formats {
		made = append(made, "link of format "+format)
	}
	for _, format := range read {
		made = append(made, "exported "+format)
	}
	data := t.TempDir()
	h := hubAt(t, data)
	_, ids := makeSessions(t, h)
	h.Close()
	made = append(made, dataVersion(t, filepath.Join(data, storeFile)))
	made = append(made, keptVersions(t, data, ids)...)
	for _, one := range made {
		if !has[one] {
			missing = append(missing, one)
		}
	}
	return missing
}

// dataVersion returns the version of a data file, which SQLite has at a fixed place.
func dataVersion(t *testing.T, file string) string {
	t.Helper()
	const userVersion = 60
	return fmt.Sprint("data file of version ", binary.BigEndian.Uint32(must[[]byte](t)(os.ReadFile(file))[userVersion:]))
}

// keptVersions returns the versions of what a data file has of sessions.
func keptVersions(t *testing.T, dir string, ids []string) (versions []string) {
	t.Helper()
	h := hubAt(t, dir)
	defer h.Close()
	note := func(what string, text []byte) {
		var kept struct{ V int }
		if err := json.Unmarshal(text, &kept); err != nil {
			t.Fatal(err)
		}
		if version := fmt.Sprint(what, " of version ", kept.V); !slices.Contains(versions, version) {
			versions = append(versions, version)
		}
	}
	for _, id := range ids {
		head, changes, err := h.Store.Read(id, 0)
		if err != nil {
			t.Fatal(err)
		}
		note("session", head)
		for _, change := range changes {
			note("change", change)
		}
	}
	return versions
}
