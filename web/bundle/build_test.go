package bundle

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/evanw/esbuild/pkg/api"

	"raftplay/static"
	"raftplay/tests/testenv"
)

// buildFiles bundles the given sources and returns the output files.
func buildFiles(t *testing.T, sources map[string]string) map[string]string {
	t.Helper()
	from := fstest.MapFS{}
	for name, text := range sources {
		from[name] = &fstest.MapFile{Data: []byte(text)}
	}
	output, err := Build(from)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for name, content := range output {
		files[name] = string(content)
	}
	return files
}

var hashPattern = regexp.MustCompile(`-[A-Z0-9]{8}\.`)

// namesWithoutHashes returns the sorted file names with their content hashes removed.
func namesWithoutHashes(files map[string]string) []string {
	var names []string
	for name := range files {
		names = append(names, hashPattern.ReplaceAllString(name, "-."))
	}
	slices.Sort(names)
	return names
}

func checkEqual[T comparable](t *testing.T, label string, got, want []T) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s:\n%v, want\n%v", label, got, want)
	}
}

// referencedFiles returns the files that an HTML document references, in order and with their
// attributes.
func referencedFiles(document string) []string {
	var all []string
	for _, found := range regexp.MustCompile(`(?:rel="(\w+)" )?(?:href|src)="([^"]+)"([^>]*)`).FindAllStringSubmatch(document, -1) {
		all = append(all, strings.TrimSpace(found[1]+" "+hashPattern.ReplaceAllString(found[2], "-.")+found[3]))
	}
	return all
}

func TestDynamicImportsBecomeSeparateChunks(t *testing.T) {
	files := buildFiles(t, map[string]string{
		"index.html":      `<title>A</title><script type="module" src="js/main.js"></script><p>text</p>`,
		"js/main.js":      "import { twice } from './lib/twice.js'\nconsole.log(twice(2))\nvoid import('./later.js')",
		"js/later.js":     "import { twice } from './lib/twice.js'\nconsole.log('later', twice(3))",
		"js/lib/twice.js": "export const twice = number => number + number\nexport const unused = 'not needed'",
		"js/other.js":     "console.log('nobody imports this')",
	})
	checkEqual(t, "files", namesWithoutHashes(files), []string{
		"index.html", "v/chunk-.js", "v/chunk-.js.map", "v/later-.js",
		"v/later-.js.map", "v/main-.js", "v/main-.js.map",
	})
	checkEqual(t, "the document", referencedFiles(files["index.html"]), []string{"modulepreload v/chunk-.js", "v/main-.js"})
	if !strings.HasPrefix(files["index.html"], "<title>A</title><link ") || !strings.HasSuffix(files["index.html"], "></script><p>text</p>") {
		t.Errorf("the rest of the document changed: %s", files["index.html"])
	}
	for name, text := range files {
		if strings.HasSuffix(name, ".js") && (strings.Contains(text, "not needed") || strings.Contains(text, "nobody")) {
			t.Errorf("%s contains unused code: %s", name, text)
		}
	}
}

// Consecutive style sheets are merged in order. A sheet with a media query stays separate and keeps
// its position.
func TestStyleSheetsAreMergedInOrder(t *testing.T) {
	files := buildFiles(t, map[string]string{
		"index.html": `<link rel="stylesheet" href="css/a.css">
<link rel="stylesheet" href="css/b.css">
<link rel="stylesheet" href="css/dark.css" id="dark" media="(prefers-color-scheme: dark)">
<link rel="stylesheet" href="css/c.css">
`,
		"css/a.css":    "p { color: #ff0000 }",
		"css/b.css":    "p { color: blue }",
		"css/c.css":    "b { top: 0px }",
		"css/dark.css": "p { color: white }",
	})
	checkEqual(t, "the document", referencedFiles(files["index.html"]),
		[]string{"stylesheet v/index-.css", `stylesheet v/dark-.css id="dark" media="(prefers-color-scheme: dark)"`, "stylesheet v/c-.css"})
	for name, text := range files {
		if strings.HasPrefix(name, "v/index") && path.Ext(name) == ".css" && !strings.HasPrefix(text, "p{color:red}p{color:#00f}\n/*# sourceMappingURL=") {
			t.Errorf("the style sheet is %s", text)
		}
	}
}

func TestHashChangesWithContentOrImports(t *testing.T) {
	page := map[string]string{
		"index.html": `<link rel="icon" href="icon.svg"><script type="module" src="js/main.js"></script>`,
		"js/main.js": "import './near.js'; void import('./far.js')", "js/near.js": "console.log(1)", "js/far.js": "console.log(2)",
		"icon.svg": "<svg/>",
	}
	before := buildFiles(t, page)
	again := buildFiles(t, page)
	checkEqual(t, "file names of a repeated build", slices.Sorted(maps.Keys(again)), slices.Sorted(maps.Keys(before)))
	page["js/far.js"] = "console.log(3)"
	after := buildFiles(t, page)
	for name, text := range after {
		if old, existed := before[name]; existed && name != "index.html" && old != text {
			t.Errorf("%s kept its name although its content changed", name)
		}
		if strings.HasPrefix(name, "v/main") && before[name] != "" {
			t.Errorf("%s kept its name although an import changed", name)
		}
		if strings.HasPrefix(name, "v/icon") && before[name] != page["icon.svg"] {
			t.Errorf("%s was renamed although its content did not change", name)
		}
	}
}

func TestBuildErrorsIncludePosition(t *testing.T) {
	const document = `<script type="module" src="js/main.js"></script>`
	for text, want := range map[string]string{
		"let a = 1\nlet a = 2":               "js/main.js:2:5: ",
		"import './none.js'":                 "js/main.js:1:8: open js/none.js: file does not exist",
		"import { b } from './b.js'; b()":    `js/main.js:1:10: No matching export in "raftplay:/js/b.js"`,
		"import 'lit'":                       `js/main.js:1:8: cannot import "lit": only local paths are allowed`,
		"import 'https://a.example/b.js'":    "only local paths are allowed",
		"let a; alert(typeof a === 'numbr')": "js/main.js:1:", // esbuild warnings count as errors
	} {
		_, err := Build(fstest.MapFS{"index.html": {Data: []byte(document)}, "js/main.js": {Data: []byte(text)}, "js/b.js": {Data: []byte("export {}")}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %q", text, err, want)
		}
	}
	for _, document := range []string{
		`<script type="module" src="js/none.js"></script>`,
		`<link rel="stylesheet" href="css/none.css">`,
		`<link rel="icon" href="none.svg">`,
	} {
		if _, err := Build(fstest.MapFS{"index.html": {Data: []byte(document)}}); err == nil || !strings.Contains(err.Error(), "none.") {
			t.Errorf("%s: got error %v", document, err)
		}
	}
}

// Inlined code must include all imports and must not contain a closing script or style tag.
func TestInlineOutputIsSelfContained(t *testing.T) {
	from := fstest.MapFS{
		"js/main.js":   {Data: []byte("import { end } from './end.js'\nconsole.log(end)\nvoid import('./later.js')")},
		"js/end.js":    {Data: []byte("export const end = '</script>'")},
		"js/later.js":  {Data: []byte("console.log('later')")},
		"css/main.css": {Data: []byte("@import './a.css';\n@import './dark.css' screen and (prefers-color-scheme: dark);\ni::after { content: '</style>' }")},
		"css/a.css":    {Data: []byte("p { color: #ff0000 }")},
		"css/dark.css": {Data: []byte("p { color: white }")},
	}
	script, style, err := Inline(from, "js/main.js", "css/main.css")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(script, `"later"`) || strings.Contains(script, "import") || strings.Contains(script, "</script") {
		t.Errorf("the script is %s", script)
	}
	if !strings.HasPrefix(style, "p{color:red}@media screen and (prefers-color-scheme:dark){p{color:#fff}}i:after{") || strings.Contains(style, "</style") {
		t.Errorf("the style is %s", style)
	}
	for _, broken := range []string{"css/a.css", "js/end.js"} {
		from := maps.Clone(from)
		delete(from, broken)
		if _, _, err := Inline(from, "js/main.js", "css/main.css"); err == nil || !strings.Contains(err.Error(), broken) {
			t.Errorf("without %s: %v", broken, err)
		}
	}
}

// buildFrontEnd returns the bundled files of the real front end.

func buildFrontEnd(t *testing.T) map[string][]byte {
	t.Helper()
	files, err := cachedFrontEnd()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// cachedFrontEnd bundles the real front end once for all tests.
var cachedFrontEnd = sync.OnceValues(func() (map[string][]byte, error) { return Build(static.Files) })

// The message for unsupported browsers must name the same versions that the bundler targets.
func TestDocumentsNameMinimumBrowserVersions(t *testing.T) {
	testenv.SkipIfShort(t)
	version := map[api.EngineName]string{}
	for _, engine := range minBrowsers {
		version[engine.Name] = engine.Version
	}
	want := fmt.Sprintf("Chrome or Edge %s, Firefox %s, Safari %s or later.",
		version[api.EngineChrome], version[api.EngineFirefox], version[api.EngineSafari])
	if version[api.EngineEdge] != version[api.EngineChrome] {
		t.Error("the minimum versions of Chrome and Edge differ")
	}
	for name, text := range buildFrontEnd(t) {
		if path.Ext(name) == ".html" && !strings.Contains(string(text), want) {
			t.Errorf("%s does not contain %q", name, want)
		}
	}
}

// Every file that a document or script references must be in the build output.
func TestAllReferencedFilesExist(t *testing.T) {
	files := buildFrontEnd(t)
	// An attribute with "$" is a placeholder in a script's template literal, not a file name.
	links := regexp.MustCompile(`(?:href|src)="([^"#$]+)"|(?:from|import)\(?"\./([^"]+)"|sourceMappingURL=(\S+)`)
	seen := 0
	for name, text := range files {
		if path.Ext(name) == ".map" {
			continue
		}
		for _, found := range links.FindAllStringSubmatch(string(text), -1) {
			named := found[1]
			if named == "" {
				named = HashedPrefix + found[2] + found[3]
			}
			if seen++; files[named] == nil {
				t.Errorf("%s references the missing file %s", name, named)
			}
		}
	}
	if seen < 20 {
		t.Errorf("only %d references were checked", seen)
	}
}

// Source maps embed the original sources, so browser developer tools show unminified code.
func TestSourceMapsEmbedSources(t *testing.T) {
	found := 0
	for name, text := range buildFrontEnd(t) {
		if path.Ext(name) != ".map" {
			continue
		}
		var m struct{ Sources, SourcesContent []string }
		if err := json.Unmarshal(text, &m); err != nil || len(m.Sources) != len(m.SourcesContent) {
			t.Fatalf("%s: %d sources, %d texts, %v", name, len(m.Sources), len(m.SourcesContent), err)
		}
		for i, source := range m.Sources {
			file, ours := strings.CutPrefix(source, "raftplay:/")
			text, err := static.Files.ReadFile(file)
			replacement, isReplaced := replacedModules["embed.html"]["/"+file]
			matches := m.SourcesContent[i] == string(text) || isReplaced && m.SourcesContent[i] == replacement
			if !ours || err != nil || !matches {
				t.Errorf("%s: the embedded content of %s differs from the source file (%v)", name, source, err)
			}
			found++
		}
	}
	if found < 100 {
		t.Errorf("only %d sources were found", found)
	}
}

func TestInlinedScriptHasOneEndTag(t *testing.T) {
	for _, ending := range []string{"</script>", "\n</script>", "ignored()</SCRIPT >"} {
		from := fstest.MapFS{
			"index.html": {Data: []byte(`<script type="module" src="a.js">` + ending + "<script>kept()</script>")},
			"a.js":       {Data: []byte("run()")},
		}
		page, err := InlineDocument(from, "index.html")
		const want = "<script type=\"module\">run();\n</script><script>kept()</script>"
		if err != nil || string(page.HTML) != want {
			t.Errorf("with the ending %q, InlineDocument() = %q, %v; want %q", ending, page.HTML, err, want)
		}
	}
}
