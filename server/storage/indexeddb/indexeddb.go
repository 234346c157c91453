//go:build js && wasm

package indexeddb

import (
	"encoding/hex"
	"errors"
	"fmt"
	"syscall/js"
	"time"

	"raftplay/server/storage"
	"raftplay/server/storage/kv"
)

const (
	// schemaVersion is the IndexedDB version of the database. Increase it when the format of
	// package kv changes incompatibly, so that older tabs stop writing.
	schemaVersion = storage.FirstSchemaVersion
	objectStore   = "items"

	// openTimeout bounds the wait for the database, because a browser does not answer while a
	// frozen tab blocks an upgrade or a deletion.
	openTimeout = 10 * time.Second
)

// MaxBytes is the capacity of the store. Beyond it, the least recently used runs are evicted.
const MaxBytes = 32 << 20

var (
	errBlocked  = errors.New("the browser does not allow this page to store data")
	errTimeout  = errors.New("the browser’s storage did not respond")
	errQuota    = errors.New("the browser’s storage is full")
	errCanceled = errors.New("the browser canceled a write to its storage")
	errDeleted  = errors.New("the browser’s data for this site was deleted")
	errUpgraded = errors.New("a newer version of this site has taken over the browser’s storage")
)

// Open returns a store in the IndexedDB database with the given name, which it creates if necessary.
// All tabs that open the same name share the store. Open and the store's methods wait for the
// JavaScript event loop, so a [js.Func] must call them in a new goroutine.
//
// If the database fails later, the store calls onFailure and continues in memory; see [kv.New].
// The text of that error, and of an error from Open, is a clause that tells the user what happened.
func Open(name string, onFailure func(error)) (storage.Store, error) {
	db, err := openDatabase(name)
	if err != nil {
		return nil, err
	}
	return kv.New(db, MaxBytes, onFailure), nil
}

// database implements [kv.Database].
type database struct {
	connection js.Value // IDBDatabase
	channel    js.Value // BroadcastChannel
	listeners  listeners
	lost       error // why the browser or another tab ended the connection
}

// openConnection opens or creates the named database, and returns its IDBDatabase. It gives up after openTimeout.
func openConnection(name string) (js.Value, error) {
	request, err := requestOpen(name)
	if err != nil {
		return js.Undefined(), errBlocked
	}

	var pending listeners
	defer pending.removeAll()
	done := make(chan error, 1)
	isUnsupported := false
	pending.add(request, "upgradeneeded", func(event js.Value) {
		oldVersion := event.Get("oldVersion").Int() // The version of a new database is 0.
		if 0 < oldVersion && oldVersion < storage.FirstSchemaVersion {
			isUnsupported = true
			request.Get("transaction").Call("abort") // The database keeps its version and its data.
			return
		}
		// The first transaction reports a failure.
		_ = catch(func() { request.Get("result").Call("createObjectStore", objectStore) })
	})
	pending.add(request, "success", func(js.Value) { done <- nil })
	pending.add(request, "error", func(event js.Value) {
		event.Call("preventDefault") // Firefox otherwise reports an uncaught error in the worker.
		done <- translateException(request.Get("error"))
	})

	select {
	case err := <-done:
		if isUnsupported {
			return js.Undefined(), fmt.Errorf("the browser’s database “%s” has an unsupported version "+
				"(to start a new one, delete this site’s data in the browser’s settings)", name)
		}
		if err != nil {
			return js.Undefined(), err
		}
		return request.Get("result"), nil
	case <-time.After(openTimeout):
		abandonOpen(request)
		return js.Undefined(), errTimeout
	}
}

// requestOpen starts to open the named database, and returns the IDBOpenDBRequest.
func requestOpen(name string) (request js.Value, err error) {
	err = catch(func() {
		// Reflect.get turns a getter that throws into a recoverable panic, which Value.Get does not.
		factory := js.Global().Get("Reflect").Call("get", js.Global(), "indexedDB")
		request = factory.Call("open", name, schemaVersion)
	})
	return request, err
}

// abandonOpen makes an IDBOpenDBRequest that has timed out clean up after itself if it proceeds later.
func abandonOpen(request js.Value) {
	// If the request creates the database, abort it instead of leaving it without its object store.
	abort := func(js.Value, []js.Value) any { return request.Get("transaction").Call("abort") }
	request.Set("onupgradeneeded", js.FuncOf(abort))

	disconnect := func(js.Value, []js.Value) any { return request.Get("result").Call("close") }
	request.Set("onsuccess", js.FuncOf(disconnect))
}

// openDatabase connects to the named database and to its broadcast channel, and watches for the connection's end.
func openDatabase(name string) (*database, error) {
	connection, err := openConnection(name)
	if err != nil {
		return nil, err
	}

	db := &database{connection: connection}
	err = catch(func() { db.channel = js.Global().Get("BroadcastChannel").New(name) })
	if err != nil {
		db.connection.Call("close")
		return nil, err
	}

	db.listeners.add(db.connection, "close", func(js.Value) { db.lost = errDeleted })
	db.listeners.add(db.connection, "versionchange", func(event js.Value) {
		db.lost = errUpgraded
		if event.Get("newVersion").IsNull() {
			db.lost = errDeleted
		}
		db.connection.Call("close") // The other tab waits until this connection is closed.
	})
	return db, nil
}

// Transact implements [kv.Database].
//
// IndexedDB commits a transaction as soon as control returns to the event loop with no request
// pending. Waiting for a request is nevertheless safe, because the Go runtime runs all runnable
// goroutines before it returns from the request's event listener. The writes are issued together at
// the end, so even an early commit could not apply only some of them.
func (db *database) Transact(do func(kv.Scanner) []kv.Write) error {
	var tx, items js.Value
	err := catch(func() {
		tx = db.connection.Call("transaction", objectStore, "readwrite")
		items = tx.Call("objectStore", objectStore)
	})
	if err != nil {
		return db.explain(err)
	}

	var pending listeners
	defer pending.removeAll()
	done := make(chan error, 1)
	pending.add(tx, "complete", func(js.Value) { done <- nil })
	pending.add(tx, "abort", func(js.Value) { done <- translateException(tx.Get("error")) })

	// A scanner cannot return an error, so the first one is kept in err, and later scans find nothing.
	writes := do(func(path string) (found []kv.Item) {
		if err == nil {
			found, err = scan(items, path)
		}
		return found
	})
	if err == nil {
		err = catch(func() {
			write(items, writes)
			tx.Call("commit")
		})
	}
	if err != nil {
		_ = catch(func() { tx.Call("abort") }) // The transaction may have ended already.
		return db.explain(err)
	}
	return db.explain(<-done)
}

// explain replaces a non-nil err with the reason that the connection ended, if it has ended.
func (db *database) explain(err error) error {
	if err == nil || db.isConnected() {
		return err
	}
	if db.lost != nil {
		return db.lost
	}
	return errDeleted // The browser has closed the connection, but has not fired the close event yet.
}

// isConnected reports whether the connection still accepts transactions.
func (db *database) isConnected() bool {
	begin := func() js.Value { return db.connection.Call("transaction", objectStore) }

	// When the site's data is deleted, Chromium aborts the running transaction before it marks the connection as
	// closed. A new request ends only after that, so wait for one. Its result does not matter.
	_, _ = await(func() js.Value { return begin().Call("objectStore", objectStore).Call("getKey", "") })

	return catch(func() { begin() }) == nil
}

// keyRange returns the IDBKeyRange of the keys that path selects.
func keyRange(path string) js.Value {
	last, _ := kv.LastKey(path)
	return js.Global().Get("IDBKeyRange").Call("bound", path, last)
}

// scan reads the items of an object store that path selects.
func scan(store js.Value, path string) ([]kv.Item, error) {
	if _, isRange := kv.LastKey(path); !isRange { // A lookup is much faster than a range of one key.
		value, err := await(func() js.Value { return store.Call("get", path) })
		if err != nil || value.IsUndefined() {
			return nil, err
		}
		return []kv.Item{{Key: path, Value: copyBytes(value)}}, nil
	}

	// Only the second request is awaited, because requests finish in order, and a failure aborts all later ones.
	var keysRequest js.Value
	values, err := await(func() js.Value {
		keysRequest = store.Call("getAllKeys", keyRange(path))
		return store.Call("getAll", keyRange(path))
	})
	if err != nil {
		return nil, err
	}

	keys := keysRequest.Get("result")
	items := make([]kv.Item, keys.Length())
	for i := range items {
		items[i] = kv.Item{Key: keys.Index(i).String(), Value: copyBytes(values.Index(i))}
	}
	return items, nil
}

// await calls start, which must return an IDBRequest, and waits for the request's result.
func await(start func() js.Value) (js.Value, error) {
	var request js.Value
	err := catch(func() { request = start() })
	if err != nil {
		return js.Undefined(), err
	}

	var pending listeners
	defer pending.removeAll()
	done := make(chan error, 1)
	pending.add(request, "success", func(js.Value) { done <- nil })
	pending.add(request, "error", func(js.Value) { done <- translateException(request.Get("error")) })

	if err := <-done; err != nil {
		return js.Undefined(), err
	}
	return request.Get("result"), nil
}

var uint8Array = js.Global().Get("Uint8Array")

// copyBytes returns the contents of a Uint8Array. It returns nil for any other value, which package
// kv reports as corrupt.
func copyBytes(value js.Value) []byte {
	if !value.InstanceOf(uint8Array) {
		return nil
	}
	b := make([]byte, value.Length())
	js.CopyBytesToGo(b, value)
	return b
}

// write issues the requests for writes to an object store, without waiting for them.
func write(store js.Value, writes []kv.Write) {
	for _, w := range writes {
		if w.Delete {
			store.Call("delete", keyRange(w.Key))
			continue
		}
		value := uint8Array.New(len(w.Value))
		js.CopyBytesToJS(value, w.Value)
		store.Call("put", value, w.Key)
	}
}

// Broadcast implements [kv.Database]. It sends hexadecimal, because a JavaScript string cannot hold
// arbitrary bytes.
func (db *database) Broadcast(message string) {
	db.channel.Call("postMessage", hex.EncodeToString([]byte(message)))
}

// Listen implements [kv.Database].
func (db *database) Listen(onMessage func(string)) bool {
	db.listeners.add(db.channel, "message", func(event js.Value) {
		if message, err := hex.DecodeString(event.Get("data").String()); err == nil {
			go onMessage(string(message)) // An event listener must not block.
		}
	})
	return true
}

// Close implements [kv.Database].
func (db *database) Close() {
	db.listeners.removeAll()
	db.connection.Call("close")
	db.channel.Call("close")
}

// listeners is a set of JavaScript event listeners. Each element removes one listener.
type listeners []func()

// add calls handle for each event of the given type on target, until removeAll is called.
func (l *listeners) add(target js.Value, eventType string, handle func(event js.Value)) {
	listener := js.FuncOf(func(_ js.Value, args []js.Value) any {
		handle(args[0])
		return nil
	})
	target.Call("addEventListener", eventType, listener)
	*l = append(*l, func() {
		target.Call("removeEventListener", eventType, listener)
		listener.Release()
	})
}

func (l *listeners) removeAll() {
	for _, remove := range *l {
		remove()
	}
	*l = nil
}

// catch calls f and returns the JavaScript exception that it throws, if any. Package js reports
// exceptions and missing APIs as panics.
func catch(f func()) (err error) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case js.Error:
			err = translateException(cause.Value)
		default:
			err = fmt.Errorf("the browser’s storage failed (%v)", cause)
		}
	}()
	f()
	return nil
}

// translateException converts a DOMException, which may be null, to an error for the user.
func translateException(exception js.Value) error {
	if exception.Type() != js.TypeObject {
		return errCanceled
	}
	switch exception.Get("name").String() {
	case "QuotaExceededError":
		return errQuota
	case "SecurityError":
		return errBlocked
	case "VersionError":
		return errUpgraded
	}
	return fmt.Errorf("the browser’s storage failed (%s)", exception.Call("toString").String())
}
