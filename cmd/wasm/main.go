//go:build js && wasm

// Wasm runs Raftplay's API in a Web Worker, for the sites that "raftplay site" writes.
//
// Before it starts this program, the worker's script (the host) sets
//
//	globalThis.raftplayWorker = {scenarios, noLibrary, database, post(message)}
//
// where scenarios is an optional array of {name, text} and database names the IndexedDB database.
// The program adds the function receive(message), which never blocks, and posts the message
// {type: "ready", storageError}. If IndexedDB fails later, the program continues in memory and posts
// {type: "storageFailed", storageError}. See [bridge.receive] for the other messages.
package main

import (
	"log/slog"
	"os"
	"runtime/debug"
	"syscall/js"
	"time"

	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/server/storage/indexeddb"
	"raftplay/server/storage/kv"
	"raftplay/web/library"
	"raftplay/web/standalone"
)

// These limits are low because WebAssembly never returns memory to the browser, and phones kill a
// tab that uses much more than heapBytes.
const (
	cachedEvents = 400_000   // events that stay in memory; the others are replayed when they are needed
	searchBytes  = 192 << 20 // memory for one search
	heapBytes    = 384 << 20 // size that the garbage collector tries to stay below
)

// browserLimits returns the limits for a single user. A run has the same limits as on a default
// server, so that every link opens both there and on a static site.
func browserLimits() api.Limits {
	limits := api.DefaultLimits()
	limits.CachedEvents, limits.SearchBytes = cachedEvents, searchBytes
	limits.IdleTimeout = time.Minute // If the user returns to an idle session, it is reloaded from the store.
	limits.RequestRate = 10_000
	return limits
}

func main() {
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	if err := start(js.Global().Get("raftplayWorker"), log); err != nil {
		log.Error("cannot start the worker", "error", err)
		os.Exit(1)
	}
	select {}
}

// openStore opens the named IndexedDB database, or else returns a store in memory. It adds any failure to
// ready, the message that the caller posts later. It also posts a failure that occurs after opening.
func openStore(b *bridge, database string, ready message) storage.Store {
	store, err := indexeddb.Open(database, func(err error) {
		ready["storageError"] = err.Error() // The failure can precede the ready message.
		b.post(message{"type": "storageFailed", "storageError": err.Error()})
	})
	if err != nil {
		ready["storageError"] = err.Error()
		return kv.NewMemory(indexeddb.MaxBytes)
	}
	return store
}

// start connects a new [standalone.Server] to host and posts the ready message.
func start(host js.Value, log *slog.Logger) error {
	debug.SetMemoryLimit(heapBytes)
	b := newBridge(host)
	registerEtcd(b)

	ready := message{"type": "ready"}
	store := openStore(b, stringField(host, "database"), ready)

	limits := browserLimits()
	hub := session.NewHub(session.Options{Limits: limits, Log: log, Store: store})
	catalog := library.New(library.Options{
		Limits:    limits,
		Local:     localScenarios(host.Get("scenarios"), log),
		NoLibrary: host.Get("noLibrary").Truthy(),
	})
	server, err := standalone.New(standalone.Options{
		Hub:         hub,
		Store:       store,
		Log:         log,
		Library:     catalog,
		LoadHandout: func() ([]byte, error) { return b.fetchFile("handout") },
	})
	if err != nil {
		return err
	}
	b.server = server

	host.Set("receive", js.FuncOf(func(_ js.Value, args []js.Value) any {
		b.receive(args[0])
		return nil
	}))
	b.post(ready)

	if _, err := store.Prune(time.Duration(limits.Retention)); err != nil {
		log.Warn("cannot delete expired sessions", "error", err)
	}
	return nil
}

// localScenarios returns the teacher's scenarios, or nil if the site has none.
func localScenarios(list js.Value, log *slog.Logger) *watch.Watcher {
	if !list.Truthy() || list.Length() == 0 {
		return nil
	}
	files := make([]watch.File, list.Length())
	for i := range files {
		files[i] = watch.File{Name: stringField(list.Index(i), "name"), Text: stringField(list.Index(i), "text")}
	}
	return watch.Fixed(files, log)
}

// stringField returns the named property of object, or "" if it is not a string.
func stringField(object js.Value, name string) string {
	if value := object.Get(name); value.Type() == js.TypeString {
		return value.String()
	}
	return ""
}
