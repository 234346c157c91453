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
	schemaVersion = 1
	objectStore   = "items"

	// openTimeout bounds the wait for the database, because a browser does not answer while a
	// frozen tab blocks an upgrade or a deletion.
	openTimeout = 10 * time.Second
)

// MaxBytes is the capacity of the store. Beyond it, the least recently used runs are evicted.
const MaxBytes = 32 << 20

// These errors complete the sentence "Runs are not being saved because ...".
var (
	errBlocked  = errors.New("the browser does not allow this page to store data")
	errTimeout  = errors.New("the browser's storage did not respond")
	errQuota    = errors.New("the browser's storage is full")
	errDeleted  = errors.New("the browser's data for this site was deleted")
	errUpgraded = errors.New("a newer version of this site has taken over the browser's storage")
)

// Open returns a store in the IndexedDB database with the given name, which it creates if necessary.
// All tabs that open the same name share the store. Open and the store's methods wait for the
// JavaScript event loop, so a [js.Func] must call them in a new goroutine.
func Open(name string) (storage.Store, error) {
	db, err := openDatabase(name)
	if err != nil {
		return nil, err
	}
	return kv.New(db, MaxBytes, func(error) {}), nil
}

// database implements [kv.Database].
type database struct {
	connection js.Value // IDBDatabase
	channel    js.Value // BroadcastChannel
	listeners  listeners
	lost       error // why the browser or another tab ended the connection
}

func openDatabase(name string) (*database, error) {
	var request js.Value
	if catch(func() {
		// Reflect.get turns a getter that throws into a recoverable panic, which Value.Get does not.
		request = js.Global().Get("Reflect").Call("get", js.Global(), "indexedDB").Call("open", name, schemaVersion)
	}) != nil {
		return nil, errBlocked
	}
	var pending listeners
	defer pending.removeAll()
	done := make(chan error, 1)
	pending.add(request, "upgradeneeded", func(js.Value) {
		_ = catch(func() { request.Get("result").Call("createObjectStore", objectStore) }) // The first transaction reports a failure.
	})
	pending.add(request, "success", func(js.Value) { done <- nil })
	pending.add(request, "error", func(event js.Value) {
		event.Call("preventDefault") // Firefox otherwise reports an uncaught error in the worker.
		done <- translateException(request.Get("error"))
	})
	select {
	case err := <-done:
		if err != nil {
			return nil, err
		}
	case <-time.After(openTimeout):
		// If the request creates the database later, abort it instead of leaving it without its object store.
		request.Set("onupgradeneeded", js.FuncOf(func(js.Value, []js.Value) any { return request.Get("transaction").Call("abort") }))
		request.Set("onsuccess", js.FuncOf(func(js.Value, []js.Value) any { return request.Get("result").Call("close") }))
		return nil, errTimeout
	}

	db := &database{connection: request.Get("result")}
	if err := catch(func() { db.channel = js.Global().Get("BroadcastChannel").New(name) }); err != nil {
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

	writes := do(func(prefix string) (found []kv.Item) {
		if err == nil {
			found, err = scan(items, prefix)
		}
		return found
	})
	if err == nil {
		err = catch(func() { write(items, writes) })
	}
	if err != nil {
		_ = catch(func() { tx.Call("abort") }) // The transaction may have ended already.
		return db.explain(err)
	}
	return db.explain(<-done)
}

// explain replaces a non-nil err with the reason that the connection ended, if it has ended.
func (db *database) explain(err error) error {
	if err != nil && db.lost != nil {
		return db.lost
	}
	return err
}

func prefixRange(prefix string) js.Value {
	return js.Global().Get("IDBKeyRange").Call("bound", prefix, kv.PrefixEnd(prefix), false, true)
}

// scan reads the items of an object store whose keys start with prefix.
func scan(store js.Value, prefix string) (items []kv.Item, err error) {
	var keys, values js.Value
	if err := catch(func() {
		keys, values = store.Call("getAllKeys", prefixRange(prefix)), store.Call("getAll", prefixRange(prefix))
	}); err != nil {
		return nil, err
	}
	var pending listeners
	defer pending.removeAll()
	done := make(chan error, 1) // Requests finish in order, and a failure aborts all later ones.
	pending.add(values, "success", func(js.Value) { done <- nil })
	pending.add(values, "error", func(js.Value) { done <- translateException(values.Get("error")) })
	if err := <-done; err != nil {
		return nil, err
	}
	keys, values = keys.Get("result"), values.Get("result")
	bytesType := js.Global().Get("Uint8Array")
	items = make([]kv.Item, keys.Length())
	for i := range items {
		items[i].Key = keys.Index(i).String()
		if value := values.Index(i); value.InstanceOf(bytesType) { // Package kv reports any other value as corrupt.
			items[i].Value = make([]byte, value.Length())
			js.CopyBytesToGo(items[i].Value, value)
		}
	}
	return items, nil
}

// write issues the requests for writes to an object store, without waiting for them.
func write(store js.Value, writes []kv.Write) {
	for _, w := range writes {
		if w.Delete {
			store.Call("delete", prefixRange(w.Key))
			continue
		}
		value := js.Global().Get("Uint8Array").New(len(w.Value))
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
			err = fmt.Errorf("the browser's storage failed (%v)", cause)
		}
	}()
	f()
	return nil
}

// translateException converts a DOMException, which may be null, to an error for the user.
func translateException(exception js.Value) error {
	if exception.Type() != js.TypeObject {
		return errors.New("the browser canceled a write to its storage")
	}
	switch exception.Get("name").String() {
	case "QuotaExceededError":
		return errQuota
	case "SecurityError":
		return errBlocked
	case "VersionError":
		return errUpgraded
	}
	return fmt.Errorf("the browser's storage failed (%s)", exception.Call("toString").String())
}
