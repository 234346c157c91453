//go:build js && wasm

// These tests need a browser. See tests/wasm/run-in-chromium.js.

package indexeddb

import (
	"crypto/rand"
	"errors"
	"syscall/js"
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/kv"
	"raftplay/server/storage/kv/kvtest"
	"raftplay/server/storage/storagetest"
)

func TestStoreConforms(t *testing.T) {
	storagetest.Run(t, func(t *testing.T) storagetest.Backend {
		name := rand.Text()
		return kvtest.Backend(t, func() (kv.Database, error) { return openDatabase(name) })
	})
}

// callFactory calls a method of the IDBFactory, as another tab would, and returns the result.
func callFactory(t *testing.T, method string, args ...any) js.Value {
	result, err := await(func() js.Value { return js.Global().Get("indexedDB").Call(method, args...) })
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// override redefines a property of a JavaScript object for the rest of the test. descriptor is the
// source of a property descriptor.
func override(t *testing.T, object js.Value, property, descriptor string) {
	reflect := js.Global().Get("Reflect")
	original := reflect.Call("getOwnPropertyDescriptor", object, property)
	reflect.Call("defineProperty", object, property, js.Global().Call("eval", "({configurable: true, "+descriptor+"})"))
	t.Cleanup(func() {
		if reflect.Call("deleteProperty", object, property); original.Truthy() {
			reflect.Call("defineProperty", object, property, original)
		}
	})
}

// abortThenClose imitates Chromium when the user deletes the site's data during a call of the object store's method.
// The transaction is aborted at once, but the connection closes only after the error has been delivered.
func abortThenClose(t *testing.T, method string) {
	override(t, js.Global().Get("IDBObjectStore").Get("prototype"), method, `value() {
		const tx = this.transaction
		const request = this.count()
		tx.addEventListener('abort', () => tx.db.close())
		tx.abort()
		return request
	}`)
}

func TestStoreContinuesInMemoryAfterLosingDatabase(t *testing.T) {
	storePrototype := js.Global().Get("IDBObjectStore").Get("prototype")
	for _, c := range []struct {
		name   string
		damage func(t *testing.T, database string)
		want   error
	}{
		{"deleted", func(t *testing.T, database string) { callFactory(t, "deleteDatabase", database) }, errDeleted},
		{"closing", func(t *testing.T, _ string) {
			override(t, js.Global().Get("IDBDatabase").Get("prototype"), "transaction", `value() { throw new DOMException('', 'InvalidStateError') }`)
		}, errDeleted},
		{"deleted during a write", func(t *testing.T, _ string) { abortThenClose(t, "put") }, errDeleted},
		{"deleted during a read", func(t *testing.T, _ string) { abortThenClose(t, "get") }, errDeleted},
		{"upgraded", func(t *testing.T, database string) {
			callFactory(t, "open", database, schemaVersion+1).Call("close")
		}, errUpgraded},
		{"full", func(t *testing.T, _ string) {
			override(t, storePrototype, "put", `value() { throw new DOMException('', 'QuotaExceededError') }`)
		}, errQuota},
		{"aborted", func(t *testing.T, _ string) {
			override(t, storePrototype, "put", `value() { const tx = this.transaction; tx.commit = tx.abort }`)
		}, errCanceled},
	} {
		t.Run(c.name, func(t *testing.T) {
			name := rand.Text()
			var failure error
			s, err := Open(name, func(err error) { failure = err })
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			var at storage.Position
			if err := errors.Join(s.Create("a", "", nil), s.Append("a", &at, []byte("one")), failure); err != nil {
				t.Fatal(err)
			}
			c.damage(t, name)
			if err := s.Append("a", &at, []byte("two")); err != nil || failure != c.want {
				t.Errorf("Append returned %v and reported %q, want success and %q", err, failure, c.want)
			}
			if _, entries, err := s.Read("a", storage.At(0)); err != nil || len(entries) != 2 {
				t.Errorf("the session has the entries %q, want two: %v", entries, err)
			}
		})
	}
}

func TestOpenExplainsWhyStorageIsUnavailable(t *testing.T) {
	for name, descriptor := range map[string]string{
		"missing":       `value: undefined`,
		"getter throws": `get() { throw new DOMException('', 'SecurityError') }`,
		"open throws":   `value: { open() { throw new DOMException('', 'SecurityError') } }`,
	} {
		t.Run(name, func(t *testing.T) {
			override(t, js.Global(), "indexedDB", descriptor)
			if _, err := openDatabase(rand.Text()); err != errBlocked {
				t.Errorf("got error %v, want %v", err, errBlocked)
			}
		})
	}
	t.Run("newer version", func(t *testing.T) {
		name := rand.Text()
		callFactory(t, "open", name, schemaVersion+1).Call("close")
		if _, err := openDatabase(name); err != errUpgraded {
			t.Errorf("got error %v, want %v", err, errUpgraded)
		}
	})
}
