// Package indexeddb stores sessions in the browser's IndexedDB, as a database for package kv. It
// works only with GOOS=js and GOARCH=wasm.
//
// The package calls IndexedDB directly. The Go bindings (hack-pad/go-indexeddb and its forks) wrap
// the whole API, of which this package needs five requests, and they would not replace its handling
// of lost connections and of broadcasts between tabs.
package indexeddb
