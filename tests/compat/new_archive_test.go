package compat

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/scenarios"
	"raftplay/server/link"
	"raftplay/server/link/shortlink"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/tests/testenv"
)

var release = flag.String("record", "", "save the archive that TestNewArchiveReplaysTheSame builds as testdata/`RELEASE`.tar.gz")

// This test always builds and checks an archive of the current release, so that the code for
// adding one keeps working. It saves the archive only if the -record flag is set.
func TestNewArchiveReplaysTheSame(t *testing.T) {
	testenv.SkipIfSample(t)
	a := buildArchive(t)
	packed := a.pack(t)
	unpacked := unpackArchive(t, a.name, packed)
	if !bytes.Equal(unpacked.pack(t), packed) {
		t.Error("packing the same files twice gives different bytes")
	}
	checkArchive(t, unpacked, nil)
	if *release == "" || t.Failed() {
		return
	}
	path := filepath.Join("testdata", *release+archiveSuffix)
	if err := os.WriteFile(path, packed, 0o644); err != nil {
		t.Fatal(err)
	}
}

// Some archive must cover each behavior version, link format, data format and machine-readable
// export format that the current release uses.
func TestEveryVersionHasAnArchive(t *testing.T) {
	testenv.SkipIfSample(t)
	var archived []string
	for _, a := range loadArchives(t) {
		archived = append(archived, a.versions(t)...)
	}
	current := buildArchive(t).versions(t)
	findMissing := func() []string {
		required := slices.Clone(current)
		for _, version := range sim.BehaviorVersions {
			required = append(required, "behavior version "+version.Version)
		}
		return slices.DeleteFunc(required, func(version string) bool { return slices.Contains(archived, version) })
	}
	if missing := findMissing(); len(missing) > 0 {
		t.Errorf("no archive covers %q: add one as described in the package comment", missing)
	}
	simtest.AddVersion(t)
	if missing := findMissing(); !slices.Contains(missing, "behavior version "+simtest.NextVersion) {
		t.Errorf("a new behavior version goes unnoticed: only %q are reported as missing", missing)
	}
}

// versions returns the behavior versions and formats that occur in the archive.
func (a archive) versions(t *testing.T) []string {
	t.Helper()
	const userVersionOffset = 60 // SQLite stores PRAGMA user_version at this offset of the file header.
	found := map[string]bool{fmt.Sprint("data file version ", binary.BigEndian.Uint32(a.files[storeFile][userVersionOffset:])): true}
	for _, payload := range a.readIndex(linksFile) {
		found["link format "+payload[:1]] = true
		found["behavior version "+must[link.Run](t)(link.Unpack(payload)).BehaviorVersion] = true
	}
	for _, file := range a.list(exportsDir) {
		found["export format "+filepath.Ext(file)[1:]] = true
	}
	addRecord := func(kind string, data []byte) {
		var record struct{ Version int }
		if err := json.Unmarshal(data, &record); err != nil {
			t.Fatal(err)
		}
		found[fmt.Sprint(kind, " record version ", record.Version)] = true
	}
	h := a.openStore(t)
	defer closeHub(h)
	for _, id := range a.readIndex(sessionsFile) {
		head, changes, err := h.Store.Read(id, storage.At(0))
		if err != nil {
			t.Fatal(err)
		}
		addRecord("session", head)
		for _, change := range changes {
			addRecord("change", change)
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// requiredVerbs lists the kinds of action that the links of a new archive must use.
var requiredVerbs = []sim.Verb{sim.Deliver, sim.Send, sim.Drop, sim.Delay, sim.Release, sim.Duplicate, sim.Reorder, sim.Timeout, sim.Campaign,
	sim.Heartbeat, sim.Request, sim.Crash, sim.Restart, sim.Wipe, sim.Isolate, sim.Rejoin, sim.Partition, sim.Heal, sim.CutLink,
	sim.ReconnectLink, sim.SetTimers, sim.SetNetwork, sim.EditNode, sim.RunPolicy, sim.BeginSection,
	sim.StepDown, sim.Retry, sim.Abandon, sim.Pause, sim.Resume, sim.Override, sim.Compact, sim.Transfer, sim.Flush, sim.Join, sim.Leave,
	sim.ForceConfiguration}

// exportedLinks names the links whose runs a new archive includes in every stable export format.
var exportedLinks = []string{"basic-actions", "admin-actions", "scenario-commitsOwnTermOnly"}

// buildArchive returns fixtures produced by the current release.
func buildArchive(t *testing.T) archive {
	t.Helper()
	a := archive{"current", map[string][]byte{}}
	links := buildLinks(t)
	unused := slices.Clone(requiredVerbs)
	for _, l := range links {
		a.appendLine(linksFile, l.name+" "+l.payload)
		a.appendJournal(t, journalHeader{Fixture: "link " + l.name}, eventsAsJSON(l.run))
		for _, action := range l.run.Actions() {
			unused = slices.DeleteFunc(unused, func(verb sim.Verb) bool { return verb == action.Do })
		}
		if slices.Contains(exportedLinks, l.name) {
			for _, format := range stableFormats {
				a.files[exportsDir+l.name+"."+format] = exportLink(t, l.payload, format)
			}
		}
	}
	if len(unused) > 0 {
		t.Fatalf("no link uses the actions %v", unused)
	}
	a.addStore(t, links[:3])
	a.addScenarios(t)
	return a
}

// addStore adds a data file that contains new sessions and the given links as short links.
func (a archive) addStore(t *testing.T, shortLinks []sampleLink) {
	t.Helper()
	dir := t.TempDir()
	h := openHub(t, dir)
	names, ids := createSessions(t, h)
	for i, id := range ids {
		a.appendLine(sessionsFile, names[i]+" "+id)
		for _, b := range readBranches(t, must[*session.Session](t)(h.Session(t.Context(), "", id))) {
			a.appendJournal(t, journalHeader{"session " + names[i], &b}, b.Events[:min(len(b.Events), maxBranchEvents)])
		}
	}
	for _, l := range shortLinks {
		if err := h.Store.(storage.Store).Put(shortlink.ID(l.payload), []byte(l.payload)); err != nil {
			t.Fatal(err)
		}
		a.appendLine(shortLinksFile, shortlink.ID(l.payload))
	}
	closeHub(h)
	a.files[storeFile] = must[[]byte](t)(os.ReadFile(filepath.Join(dir, storeFile)))
}

// These patterns find the keys and bare step names in a scenario file, and its rule settings.
var (
	keywordPattern = regexp.MustCompile(`(?m)(?:^ *(?:- )?|[{,] *)([a-z]\w*):|^ *- (\w+)$`)
	rulesPattern   = regexp.MustCompile(`(?m)^rules:.*`)
)

// addScenarios adds each built-in scenario that uses a key or step that no earlier one uses.
// Rule names do not count, because one of the links already sets every rule.
func (a archive) addScenarios(t *testing.T) {
	t.Helper()
	covered := map[string]bool{}
	for _, name := range scenarios.List() {
		source := must[[]byte](t)(scenarios.Source(name))
		before := len(covered)
		for _, match := range keywordPattern.FindAllStringSubmatch(rulesPattern.ReplaceAllString(string(source), "rules:"), -1) {
			covered[match[1]+match[2]] = true
		}
		if len(covered) > before {
			a.files[scenariosDir+name+".yaml"] = source
			a.files[scenariosDir+name+".table"] = must[[]byte](t)(scenarios.ExpectedTable(name))
		}
	}
}
