package api

import (
	"bytes"
	"encoding/json"
	"html"
	"slices"
)

// Site tells the front end how it is deployed. The server and a static site insert it into their
// pages, and static/js/net/site.js reads it. The zero value describes a server without a public URL.
type Site struct {
	// PublicURL is the base of shared links. It ends with a slash. If it is empty, links use the
	// address of the page.
	PublicURL string `json:"publicURL,omitempty"`
	// ServerURL is the server on which a static site's classes run. It ends with a slash.
	ServerURL string `json:"serverURL,omitempty"`
	// Persistent reports whether the server's classes survive a restart.
	Persistent bool `json:"persistent,omitempty"`
	// NeedsOperatorSecret reports whether creating a class needs the operator's secret.
	NeedsOperatorSecret bool `json:"needsOperatorSecret,omitempty"`
	// Static is set only on a static site, which runs the server's code in the browser.
	Static *StaticSite `json:"static,omitempty"`
}

// StaticSite lists the files from which a static site runs the server's code in a Web Worker.
// Paths are relative to the page.
type StaticSite struct {
	Worker    string `json:"worker"`              // Worker is the worker's script.
	Wasm      string `json:"wasm"`                // Wasm is the gzipped WebAssembly module.
	WasmBytes int    `json:"wasmBytes"`           // WasmBytes is the size of that file.
	Etcd      string `json:"etcd"`                // Etcd is the gzipped module that only runs of etcd load.
	EtcdBytes int    `json:"etcdBytes"`           // EtcdBytes is the size of that file.
	Scenarios string `json:"scenarios,omitempty"` // Scenarios holds the site's own scenario files, if any.
	NoLibrary bool   `json:"noLibrary,omitempty"` // NoLibrary hides the built-in scenarios.
	Responses string `json:"responses"`           // Responses is the index of precomputed GET responses.
	Handout   string `json:"handout"`             // Handout is the template of the HTML export.

	// WasmRawBytes and EtcdRawBytes are the sizes of the modules after decompression. The page receives
	// that many bytes if the host makes the browser decompress the files.
	WasmRawBytes int `json:"wasmRawBytes"`
	EtcdRawBytes int `json:"etcdRawBytes"`
	// SingleFile is true if the page holds all of these files. Such a site has no embed page.
	SingleFile bool `json:"singleFile,omitempty"`
	// ScenarioHashes maps the name of each of the site's own scenarios to a hash of its text.
	ScenarioHashes map[string]string `json:"scenarioHashes,omitempty"`
}

// InsertInto returns a copy of an HTML document with s in a meta tag before the title, or at the
// end if the document has no title.
func (s Site) InsertInto(document []byte) []byte {
	at := bytes.Index(document, []byte("<title>"))
	if at < 0 {
		at = len(document)
	}
	content, _ := json.Marshal(s) // Strings, numbers and booleans always encode.
	tag := `<meta name="raftplay-site" content="` + html.EscapeString(string(content)) + "\">\n"
	return slices.Concat(document[:at], []byte(tag), document[at:])
}
