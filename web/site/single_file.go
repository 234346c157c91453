package site

import (
	"encoding/base64"
	"fmt"
	"html"
	"regexp"
	"strings"

	"raftplay/web/bundle"
)

// singleFileLoadingHint is shown if the scripts have not started after a few seconds. It is true both on a network and
// in a local file.
const singleFileLoadingHint = "Still loading? This page is large, so it can take a while. If it does not start, " +
	"download the file again and open it directly in a browser."

// loadingHintPattern matches the text of the loading hint, and the script that adapts it to a local file.
var loadingHintPattern = regexp.MustCompile(`Still loading\? <span>.*?</script>`)

// BuildSingleFile returns one HTML document that contains the front end, the WebAssembly module
// and the scenarios. Its Content Security Policy blocks all network requests.
func BuildSingleFile(o Options) ([]byte, error) {
	// Runs need no preview, because the module is not downloaded.
	responses, err := precomputeResponses(o, firstScreenURLs)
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
		"img-src data: blob:; base-uri 'none'; form-action 'none'",
		strings.Join(page.ScriptHashes, " "), strings.Join(page.StyleHashes, " "))
	document := loadingHintPattern.ReplaceAllLiteral(page.HTML, []byte(singleFileLoadingHint+"</p>"))
	document = insertPolicy(document, policy)
	document = config.InsertInto(document)
	return embedFiles(document, files), nil
}

// embedFiles returns document with files, in Base64, and the third-party notices at the end of its body.
func embedFiles(document []byte, files Files) []byte {
	var embedded strings.Builder
	for _, name := range files.sortedNames() {
		encoded := base64.StdEncoding.EncodeToString(files[name])
		fmt.Fprintf(&embedded, `<script type="application/octet-stream" data-file="%s">%s</script>`+"\n", name, encoded)
	}
	fmt.Fprintf(&embedded, "<template id=\"third-party-notices\">\n%s</template>\n", html.EscapeString(notices))

	// The inlined script can contain the text of any tag, so search for the end of the body backward.
	text := string(document)
	end := strings.LastIndex(text, "</body>")
	return []byte(text[:end] + embedded.String() + text[end:])
}
