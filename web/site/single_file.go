package site

import (
	"encoding/base64"
	"fmt"
	"html"
	"strings"

	"raftplay/web/bundle"
)

// BuildSingleFile returns one HTML document that contains the front end, the WebAssembly module
// and the scenarios. Its Content Security Policy blocks all network requests.
func BuildSingleFile(o Options) ([]byte, error) {
	responses, err := precomputeResponses(o, firstScreenURLs) // Runs need no preview, because the module is not downloaded.
	if err != nil {
		return nil, err
	}
	files, config, err := buildWorkerFiles(o, responses)
	if err != nil {
		return nil, err
	}
	config.Static.SingleFile = true
	page, err := bundle.InlineDocument(o.Assets, indexFile)
	if err != nil {
		return nil, err
	}
	policy := fmt.Sprintf("default-src 'none'; script-src %s 'wasm-unsafe-eval'; worker-src blob:; style-src %s; "+
		"img-src data: blob:; base-uri 'none'; form-action 'none'", strings.Join(page.ScriptHashes, " "), strings.Join(page.StyleHashes, " "))
	var embedded strings.Builder
	for _, name := range files.sortedNames() {
		fmt.Fprintf(&embedded, `<script type="application/octet-stream" data-file="%s">%s</script>`+"\n", name, base64.StdEncoding.EncodeToString(files[name]))
	}
	fmt.Fprintf(&embedded, "<template id=\"third-party-notices\">\n%s</template>\n", html.EscapeString(notices))
	// The inlined script can contain the text of any tag, so search for the end of the body backward.
	text := string(config.InsertInto(insertPolicy(replaceLoadingHint(page.HTML, singleFileLoadingHint), policy)))
	end := strings.LastIndex(text, "</body>")
	return []byte(text[:end] + embedded.String() + text[end:]), nil
}
