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

// packed packs a page of these files.
func packed(t *testing.T, sources map[string]string) map[string]string {
	t.Helper()
	from := fstest.MapFS{}
	for name, text := range sources {
		from[name] = &fstest.MapFile{Data: []byte(text)}
	}
	made, err := Page(from)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for name, content := range made {
		files[name] = string(content)
	}
	return files
}

var hash = regexp.MustCompile(`-[A-Z0-9]{8}\.`)

// named returns the names of files, with - in the place of their hashes.
func named(files map[string]string) []string {
	var names []string
	for name := range files {
		names = append(names, hash.ReplaceAllString(name, "-."))
	}
	slices.Sort(names)
	return names
}

func same[T comparable](t *testing.T, what string, got, want []T) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s:\n%v, want\n%v", what, got, want)
	}
}

// tags returns what a document names, in its order.
func tags(document string) []string {
	var all []string
	for _, found := range regexp.MustCompile(`(?:rel="(\w+)" )?(?:href|src)="/?([^"]+)"([^>]*)`).FindAllStringSubmatch(document, -1) {
		all = append(all, strings.TrimSpace(found[1]+" "+hash.ReplaceAllString(found[2], "-.")+found[3]))
	}
	return all
}

func TestModulesBecomeOneAndWhatIsLoadedLaterAnother(t *testing.T) {
	files := packed(t, map[string]string{
		"index.html":      `<title>A</title><script type="module" src="js/main.js"></script><p>text</p>`,
		"js/main.js":      "import { twice } from './lib/twice.js'\nconsole.log(twice(2))\nvoid import('./later.js')",
		"js/later.js":     "import { twice } from './lib/twice.js'\nconsole.log('later', twice(3))",
		"js/lib/twice.js": "export const twice = number => number + number\nexport const unused = 'not needed'",
		"js/other.js":     "console.log('nobody imports this')",
	})
	same(t, "files", named(files), []string{"index.html", "v/chunk-.js", "v/chunk-.js.map", "v/later-.js", "v/later-.js.map", "v/main-.js", "v/main-.js.map"})
	same(t, "the document", tags(files["index.html"]), []string{"modulepreload v/chunk-.js", "v/main-.js"})
	if !strings.HasPrefix(files["index.html"], "<title>A</title><link ") || !strings.HasSuffix(files["index.html"], "></script><p>text</p>") {
		t.Errorf("the rest of the document has changed: %s", files["index.html"])
	}
	for name, text := range files {
		if strings.HasSuffix(name, ".js") && (strings.Contains(text, "not needed") || strings.Contains(text, "nobody")) {
			t.Errorf("%s holds what nobody needs: %s", name, text)
		}
	}
}

// A sheet that holds in some cases only stays one of its own, and in its place.
func TestStyleSheetsBecomeOneInTheirOrder(t *testing.T) {
	files := packed(t, map[string]string{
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
	same(t, "the document", tags(files["index.html"]),
		[]string{"stylesheet v/index-.css", `stylesheet v/dark-.css id="dark" media="(prefers-color-scheme: dark)"`, "stylesheet v/c-.css"})
	for name, text := range files {
		if strings.HasPrefix(name, "v/index") && path.Ext(name) == ".css" && !strings.HasPrefix(text, "p{color:red}p{color:#00f}\n/*# sourceMappingURL=") {
			t.Errorf("the style sheet is %s", text)
		}
	}
}

func TestNamesChangeWithWhatIsInThemOrNeeded(t *testing.T) {
	page := map[string]string{
		"index.html": `<link rel="icon" href="icon.svg"><script type="module" src="js/main.js"></script>`,
		"js/main.js": "import './near.js'; void import('./far.js')", "js/near.js": "console.log(1)", "js/far.js": "console.log(2)",
		"icon.svg": "<svg/>",
	}
	before := packed(t, page)
	again := packed(t, page)
	same(t, "the names of the same page", slices.Sorted(maps.Keys(again)), slices.Sorted(maps.Keys(before)))
	page["js/far.js"] = "console.log(3)"
	after := packed(t, page)
	for name, text := range after {
		if old, kept := before[name]; kept && name != "index.html" && old != text {
			t.Errorf("%s has other content", name)
		}
		if strings.HasPrefix(name, "v/main") && before[name] != "" {
			t.Errorf("%s has its old name, but needs a new file", name)
		}
		if strings.HasPrefix(name, "v/icon") && before[name] != page["icon.svg"] {
			t.Errorf("%s has a new name, but is the same", name)
		}
	}
}

func TestWhatCannotBePackedIsAnErrorWithItsPlace(t *testing.T) {
	const document = `<script type="module" src="js/main.js"></script>`
	for text, want := range map[string]string{
		"let a = 1\nlet a = 2":               "js/main.js:2:5: ",
		"import './none.js'":                 "js/main.js:1:8: open js/none.js: file does not exist",
		"import { b } from './b.js'; b()":    `js/main.js:1:10: No matching export in "raftplay:/js/b.js"`,
		"import 'lit'":                       `js/main.js:1:8: "lit" is no path from here: the page loads nothing from elsewhere`,
		"import 'https://a.example/b.js'":    "the page loads nothing from elsewhere",
		"let a; alert(typeof a === 'numbr')": "js/main.js:1:", // what esbuild warns of is a mistake, too
	} {
		_, err := Page(fstest.MapFS{"index.html": {Data: []byte(document)}, "js/main.js": {Data: []byte(text)}, "js/b.js": {Data: []byte("export {}")}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", text, err, want)
		}
	}
	for _, document := range []string{`<script type="module" src="js/none.js"></script>`, `<link rel="stylesheet" href="css/none.css">`, `<link rel="icon" href="none.svg">`} {
		if _, err := Page(fstest.MapFS{"index.html": {Data: []byte(document)}}); err == nil || !strings.Contains(err.Error(), "none.") {
			t.Errorf("%s: the error is %v", document, err)
		}
	}
}

// A text that stands in a document must not end where it stands.
func TestAModuleAndItsSheetsStandAlone(t *testing.T) {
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

// The page of the program.

func page(t *testing.T) map[string][]byte {
	t.Helper()
	files, err := ours()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// ours is packed once: the tests only read it.
var ours = sync.OnceValues(func() (map[string][]byte, error) { return Page(static.Files) })

// Who comes with an older browser reads which ones are new enough.
func TestDocumentsNameTheOldestBrowsers(t *testing.T) {
	testenv.SkipIfShort(t)
	version := map[api.EngineName]string{}
	for _, engine := range oldest {
		version[engine.Name] = engine.Version
	}
	want := fmt.Sprintf("Chrome or Edge from version %s on, Firefox from %s, or Safari from %s.",
		version[api.EngineChrome], version[api.EngineFirefox], version[api.EngineSafari])
	if version[api.EngineEdge] != version[api.EngineChrome] {
		t.Error("Chrome and Edge are of the same version")
	}
	for name, text := range page(t) {
		if path.Ext(name) == ".html" && !strings.Contains(string(text), want) {
			t.Errorf("%s does not say: %s", name, want)
		}
	}
}

// Documents and scripts name no file that is not there, and nothing from elsewhere.
func TestNothingIsNamedThatIsNotThere(t *testing.T) {
	files := page(t)
	links := regexp.MustCompile(`(?:href|src)="/([^"#]+)"|(?:from|import)\(?"\./([^"]+)"|sourceMappingURL=(\S+)`)
	seen := 0
	for name, text := range files {
		if path.Ext(name) == ".map" {
			continue
		}
		for _, found := range links.FindAllStringSubmatch(string(text), -1) {
			named := found[1]
			if named == "" {
				named = Kept + found[2] + found[3]
			}
			if seen++; files[named] == nil {
				t.Errorf("%s names %s, which is not there", name, named)
			}
		}
	}
	if seen < 20 {
		t.Errorf("only %d names were looked at", seen)
	}
}

// Who opens the browser's tools reads the sources as they are.
func TestSourceMapsHoldTheSources(t *testing.T) {
	found := 0
	for name, text := range page(t) {
		if path.Ext(name) != ".map" {
			continue
		}
		var m struct{ Sources, SourcesContent []string }
		if err := json.Unmarshal(text, &m); err != nil || len(m.Sources) != len(m.SourcesContent) {
			t.Fatalf("%s: %d sources, %d texts, %v", name, len(m.Sources), len(m.SourcesContent), err)
		}
		for i, source := range m.Sources {
			file, ours := strings.CutPrefix(source, "raftplay:/")
			if text, err := static.Files.ReadFile(file); !ours || err != nil || string(text) != m.SourcesContent[i] {
				t.Errorf("%s: %s is not its source (%v)", name, source, err)
			}
			found++
		}
	}
	if found < 100 {
		t.Errorf("only %d sources were found", found)
	}
}
