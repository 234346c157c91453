package bundle

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// bundle is what the sources of a document have become.
type bundle struct {
	files   map[string][]byte
	entries map[int]string      // the file of each part of the document that names sources
	chunks  map[string][]string // of each file: the others that it needs at once
}

// esbuild looks for files by absolute names; ours have no other root.
const root = "/"

// namespace marks sources for esbuild, so that it leaves reading them to us. It
// begins their names in source maps.
const namespace = "raftplay"

// oldest are the oldest browsers that the page is for: the first that know popovers.
// The documents say so to those who come with an older one.
var oldest = []api.Engine{
	{Name: api.EngineChrome, Version: "114"},
	{Name: api.EngineEdge, Version: "114"},
	{Name: api.EngineFirefox, Version: "125"},
	{Name: api.EngineSafari, Version: "17"},
}

// bundled bundles the sources of a document.
func bundled(from fs.FS, d *document) (*bundle, error) {
	entries := map[string]int{}   // the parts, by the name of what they are bundled from
	sheets := map[string]string{} // the style sheets that hold others, by the same
	var points []api.EntryPoint
	for i, p := range d.parts {
		if p.sources == nil {
			continue
		}
		name := root + p.sources[0]
		if p.sheet() {
			name = fmt.Sprint(root, d.name, ".", i, ".css")
			for _, source := range p.sources {
				sheets[name] += fmt.Sprintf("@import %q;", root+source)
			}
		}
		entries[name] = i
		points = append(points, api.EntryPoint{InputPath: name, OutputPath: p.output(d)})
	}
	made := api.Build(options(from, sheets, api.BuildOptions{
		EntryPointsAdvanced: points,
		Splitting:           true,
		Format:              api.FormatESModule,
		Sourcemap:           api.SourceMapLinked,
		EntryNames:          "[name]-[hash]",
		ChunkNames:          "[name]-[hash]",
		Metafile:            true,
	}))
	// What it warns of is a mistake, too.
	if err := failure(d.name, slices.Concat(made.Errors, made.Warnings)); err != nil {
		return nil, err
	}
	b := &bundle{files: map[string][]byte{}, entries: map[int]string{}, chunks: map[string][]string{}}
	for _, file := range made.OutputFiles {
		b.files[strings.TrimPrefix(file.Path, root)] = file.Contents
	}
	return b, b.read(made.Metafile, entries)
}

// options adds what all bundles have in common.
func options(from fs.FS, sheets map[string]string, o api.BuildOptions) api.BuildOptions {
	o.Plugins = []api.Plugin{sources(from, sheets)}
	o.Bundle = true
	o.Engines = oldest
	o.MinifyWhitespace, o.MinifyIdentifiers, o.MinifySyntax = true, true, true
	o.Charset = api.CharsetUTF8
	o.LegalComments = api.LegalCommentsNone
	o.AbsWorkingDir, o.Outdir = root, root+Kept
	o.LogLevel = api.LogLevelSilent
	return o
}

// loaders tell how files are read, by their endings.
var loaders = map[string]api.Loader{".js": api.LoaderJS, ".css": api.LoaderCSS, ".svg": api.LoaderCopy}

// sources has esbuild read from the page's sources, and from nowhere else.
func sources(from fs.FS, sheets map[string]string) api.Plugin {
	return api.Plugin{Name: "sources", Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: ".*"}, func(asked api.OnResolveArgs) (api.OnResolveResult, error) {
			name := asked.Path
			if strings.HasPrefix(name, ".") {
				name = path.Join(path.Dir(asked.Importer), name)
			}
			if !path.IsAbs(name) {
				return api.OnResolveResult{}, fmt.Errorf("%q is no path from here: the page loads nothing from elsewhere", asked.Path)
			}
			return api.OnResolveResult{Path: name, Namespace: namespace}, nil
		})
		build.OnLoad(api.OnLoadOptions{Filter: ".*", Namespace: namespace}, func(asked api.OnLoadArgs) (api.OnLoadResult, error) {
			text, made := sheets[asked.Path]
			if !made {
				read, err := fs.ReadFile(from, strings.TrimPrefix(asked.Path, root))
				if err != nil {
					return api.OnLoadResult{}, err
				}
				text = string(read)
			}
			return api.OnLoadResult{Contents: &text, Loader: loaders[path.Ext(asked.Path)]}, nil
		})
	}}
}

// failure returns what esbuild says, with its places, nil if it says nothing.
func failure(document string, said []api.Message) error {
	var all []error
	for _, m := range said {
		if at := m.Location; at != nil {
			all = append(all, fmt.Errorf("%s:%d:%d: %s", strings.TrimPrefix(at.File, namespace+":"+root), at.Line, at.Column+1, m.Text))
		} else {
			all = append(all, fmt.Errorf("%s: %s", document, m.Text))
		}
	}
	return errors.Join(all...)
}

// metafile is what esbuild tells of its output.
type metafile struct {
	Outputs map[string]struct {
		EntryPoint string
		Imports    []struct{ Path, Kind string }
	}
}

// read finds out which file is whose, and what each needs.
func (b *bundle) read(text string, entries map[string]int) error {
	var meta metafile
	if err := json.Unmarshal([]byte(text), &meta); err != nil {
		return fmt.Errorf("what esbuild tells of its output: %w", err)
	}
	for file, made := range meta.Outputs {
		if part, is := entries[strings.TrimPrefix(made.EntryPoint, namespace+":")]; is {
			b.entries[part] = file
		}
		needed := map[string]bool{}
		meta.need(file, needed)
		b.chunks[file] = slices.Sorted(maps.Keys(needed))
	}
	return nil
}

// need adds the files that a file needs before it can run.
func (m *metafile) need(file string, needed map[string]bool) {
	for _, other := range m.Outputs[file].Imports {
		if other.Kind == "import-statement" && !needed[other.Path] {
			needed[other.Path] = true
			m.need(other.Path, needed)
		}
	}
}
