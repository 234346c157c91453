// Package site packages Raftplay so that it runs without a server. The front end is the same as the
// server's, and a Web Worker runs the server's code as WebAssembly.
//
// [Build] returns the files of a site for any static host, which [WriteDir] writes to a directory.
// [BuildSingleFile] returns one HTML file that works from disk. Both need a [Wasm] from
// [LoadWasm], and their output depends only on their options.
package site

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/web/assets"
	"raftplay/web/bundle"
	"raftplay/web/guides"
	"raftplay/web/handout"
	"raftplay/web/opengraph"
)

// Options describes a site.
type Options struct {
	Assets fs.FS // Assets holds the front end's source files.
	Wasm   Wasm
	// Scenarios provides the site's own scenarios and may be nil. Their full text is published,
	// including the solutions of challenges. If NoLibrary is true, the catalog lists only them.
	Scenarios *watch.Watcher
	NoLibrary bool
	// PublicURL and ServerURL are optional. See [api.Site].
	PublicURL, ServerURL string
}

// Files maps the slash-separated paths of a site's files to their contents.
type Files map[string][]byte

// The files whose names do not depend on their contents.
const (
	indexFile         = "index.html"
	embedFile         = "embed.html"
	serviceWorkerFile = "service-worker.js"
	noticesFile       = "third-party-notices.txt"
	schemaFile        = "schema/scenario.json" // The scenario files that the editor saves refer to it.
)

// notices holds the licenses of the third-party code in the WebAssembly module and in this program.
// The script .config/update-notices generates it.
//
//go:embed third-party-notices.txt
var notices string

// contentPolicy is the server's Content Security Policy without WebSockets and with permission to
// run the WebAssembly module. It lacks frame-ancestors, which browsers ignore in a meta tag.
var contentPolicy = "default-src 'none'; " +
	"script-src 'self' 'wasm-unsafe-eval' " + assets.InlineScriptHashes + "; " +
	"worker-src 'self' blob:; style-src 'self'; connect-src 'self'; img-src 'self' data: blob:; " +
	"base-uri 'none'; form-action 'none'"

// Build returns the files of a site. They refer to each other by relative URLs, so the site works
// under any path. Errors in the front end include the source position.
func Build(o Options) (Files, error) {
	responses, err := precomputeResponses(o, slices.Concat(firstScreenURLs, lessonURLs(o)))
	if err != nil {
		return nil, err
	}
	responses[firstClusterPath], err = recordFirstCluster()
	if err != nil {
		return nil, fmt.Errorf("cannot record the playground's first cluster: %w", err)
	}

	files, config, err := buildWorkerFiles(o, responses)
	if err != nil {
		return nil, err
	}
	if err := addFrontEnd(files, o, config); err != nil {
		return nil, err
	}
	if err := addServiceWorker(files, o.Assets, config.Static.Etcd); err != nil {
		return nil, err
	}

	// The page never loads these files. They are added after the service worker, so that it omits them.
	files[noticesFile] = []byte(notices)
	files[schemaFile] = lang.Schema()
	guideFiles, err := guides.Build(o.PublicURL)
	if err != nil {
		return nil, err
	}
	maps.Copy(files, guideFiles)
	return files, nil
}

// addFrontEnd bundles the front end into files, and adapts its documents to a static site with the given configuration.
func addFrontEnd(files Files, o Options, config api.Site) error {
	frontEnd, err := bundle.Build(o.Assets)
	if err != nil {
		return err
	}
	maps.Copy(files, frontEnd)

	for _, name := range []string{indexFile, embedFile} {
		document := adaptLoadingHint(files[name])
		document = insertPolicy(document, contentPolicy)
		files[name] = config.InsertInto(document)
	}

	index := insertBefore(files[indexFile], "<title>", "<script>"+assets.TrailingSlashScript+"</script>\n")
	files[indexFile] = opengraph.InsertInto(index, o.PublicURL)
	return nil
}

// buildWorkerFiles returns the files that the page loads in order to work without a server, and the
// configuration that names them. They include the precomputed responses, which are keyed by relative URL.
func buildWorkerFiles(o Options, responses map[string][]byte) (Files, api.Site, error) {
	worker, err := bundle.Script(o.Assets, "js/worker.js")
	if err != nil {
		return nil, api.Site{}, err
	}
	template, err := handout.Template(o.Assets)
	if err != nil {
		return nil, api.Site{}, err
	}

	files := Files{}
	fileByURL := map[string]string{}
	for url, body := range responses {
		fileByURL[url] = files.addHashed("response", ".json", body)
	}

	workerScript := slices.Concat(o.Wasm.Runtime, []byte("\n;"), worker) // The separator ends the last statement.
	config := &api.StaticSite{
		Worker:       files.addHashed("worker", ".js", workerScript),
		Wasm:         files.addHashed("worker", ".wasm.gz", o.Wasm.Module),
		WasmBytes:    len(o.Wasm.Module),
		Etcd:         files.addHashed("etcd", ".wasm.gz", o.Wasm.Etcd),
		EtcdBytes:    len(o.Wasm.Etcd),
		WasmRawBytes: len(decompress(o.Wasm.Module)),
		EtcdRawBytes: len(decompress(o.Wasm.Etcd)),
		NoLibrary:    o.NoLibrary,
		Responses:    files.addHashed("responses", ".json", encodeJSON(fileByURL)),
		// The extension is not .html, because some hosts redirect such URLs or insert scripts.
		Handout: files.addHashed("handout", ".txt", template),
	}
	if o.Scenarios != nil {
		config.Scenarios, config.ScenarioHashes = addScenarios(files, o.Scenarios)
	}
	return files, api.Site{PublicURL: o.PublicURL, ServerURL: o.ServerURL, Static: config}, nil
}

// addScenarios adds one file that holds the sources of the site's own scenarios. It returns the path of that file, and
// a hash of each source by the scenario's name.
func addScenarios(files Files, local *watch.Watcher) (file string, hashes map[string]string) {
	type scenarioFile struct {
		Name string `json:"name"`
		Text string `json:"text"`
	}

	sources := []scenarioFile{}
	hashes = map[string]string{}
	all, _ := local.All()
	for _, s := range all {
		text := yaml.DecodeText([]byte(s.Text))
		hashes[s.Name] = shortHash(text)
		sources = append(sources, scenarioFile{Name: s.File, Text: string(text)})
	}
	return files.addHashed("scenarios", ".json", encodeJSON(sources)), hashes
}

// addHashed adds a file whose name includes a hash of its content, and returns its path.
func (f Files) addHashed(base, extension string, content []byte) string {
	name := "assets/" + base + "-" + shortHash(content) + extension
	f[name] = content
	return name
}

// sortedNames returns the paths of the files in lexical order.
func (f Files) sortedNames() []string { return slices.Sorted(maps.Keys(f)) }

// cachedDeployment tells the service worker what to cache.
type cachedDeployment struct {
	Version      string            `json:"version"`
	Documents    map[string]string `json:"documents"`
	Files        map[string]string `json:"files"` // Files maps each path to its integrity metadata.
	OptionalFile string            `json:"optionalFile"`
}

// integrityByPath returns the integrity metadata of every file except the documents and the source maps.
func (f Files) integrityByPath() map[string]string {
	metadata := map[string]string{}
	for name, content := range f {
		isDocument := name == indexFile || name == embedFile
		if !isDocument && path.Ext(name) != ".map" {
			metadata[name] = integrityMetadata(content)
		}
	}
	return metadata
}

// addServiceWorker adds the service worker, which caches the other files for offline use, and makes
// the documents load the script that protects their cache. The worker never downloads optionalFile.
func addServiceWorker(files Files, sources fs.FS, optionalFile string) error {
	worker, err := bundle.Script(sources, "js/service-worker.js")
	if err != nil {
		return err
	}
	client, err := bundle.Script(sources, "js/offline.js")
	if err != nil {
		return err
	}
	clientFile := files.addHashed("offline", ".js", client)

	// The version changes whenever the worker or any file does.
	checksums := append([]byte(hash(worker)), files.manifest()...)
	deployment := cachedDeployment{
		Version:      shortHash(checksums),
		Documents:    map[string]string{},
		Files:        files.integrityByPath(),
		OptionalFile: optionalFile,
	}

	// The service worker holds the text of the documents instead of downloading them. A download
	// could return the documents of another deployment, since their names never change.
	tag := fmt.Sprintf(`<script defer src="%s" data-version="%s"></script>`, clientFile, deployment.Version)
	for _, name := range []string{indexFile, embedFile} {
		files[name] = insertBefore(files[name], "</head>", tag+"\n")
		deployment.Documents[name] = string(files[name])
	}

	files[serviceWorkerFile] = fmt.Appendf(nil, "self.raftplayDeployment = %s;\n%s", encodeJSON(deployment), worker)
	return nil
}

// integrityMetadata returns the Subresource Integrity metadata of a file. For a gzip file it also
// allows the decompressed content, which the browser receives if the host sets Content-Encoding.
func integrityMetadata(content []byte) string {
	sum := sha256.Sum256(content)
	metadata := "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
	if decompressed := decompress(content); decompressed != nil {
		metadata += " " + integrityMetadata(decompressed)
	}
	return metadata
}

// decompress returns the content of a gzip file, or nil if file is not one.
func decompress(file []byte) []byte {
	z, err := gzip.NewReader(bytes.NewReader(file))
	if err != nil {
		return nil
	}
	content, err := io.ReadAll(z)
	if err != nil {
		return nil
	}
	return content
}

// insertPolicy returns document with the meta tags that replace the server's security headers.
func insertPolicy(document []byte, policy string) []byte {
	return insertBefore(document, "<title>", `<meta http-equiv="Content-Security-Policy" content="`+policy+"\">\n"+
		`<meta name="referrer" content="no-referrer">`+"\n")
}

// siteLocalFileAdvice replaces the advice to start a server, which a document shows if it is opened as a local file.
const siteLocalFileAdvice = "To preview the site, run <code>python3 -m http.server</code> in its directory."

var localFileAdvicePattern = regexp.MustCompile(`Run <code>raftplay</code> [^<]*`)

// proxyAdvicePattern matches the part of the loading hint that applies only to a server.
var proxyAdvicePattern = regexp.MustCompile(` If you use a proxy [^<]*`)

// adaptLoadingHint returns document with the hint that a site shows if its scripts have not started after a few
// seconds.
func adaptLoadingHint(document []byte) []byte {
	document = proxyAdvicePattern.ReplaceAllLiteral(document, nil)
	return localFileAdvicePattern.ReplaceAllLiteral(document, []byte(siteLocalFileAdvice))
}

// insertBefore returns a copy of document with text before the first occurrence of tag. It panics
// if there is none, because the documents are part of the program.
func insertBefore(document []byte, tag, text string) []byte {
	at := bytes.Index(document, []byte(tag))
	if at < 0 {
		panic("site: the document has no " + tag)
	}
	return slices.Concat(document[:at], []byte(text), document[at:])
}

// hash returns the SHA-256 hash of content in hexadecimal.
func hash(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}

// shortHash returns the first 12 digits of the hash of content.
func shortHash(content []byte) string { return hash(content)[:12] }

// encodeJSON encodes a value that consists of strings, for which encoding cannot fail.
func encodeJSON(value any) []byte {
	text, _ := json.Marshal(value)
	return text
}
