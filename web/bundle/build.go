// Package bundle uses esbuild to bundle, split and minify the front end when the server starts, so
// the project needs no separate build step. The sources remain plain ES modules that also run
// unbundled.
//
// [Build] produces the files that the server sends, and [Script] produces a worker's script.
// [Inline] and [InlineDocument] produce the parts or the whole of a standalone HTML file.
package bundle

import (
	"io/fs"
	"maps"

	"golang.org/x/sync/errgroup"
)

// HashedPrefix is the path prefix of the output files whose names contain a hash of their content
// and imports. These files may be cached forever.
const HashedPrefix = "v/"

// Build bundles the HTML documents at the top level of the given file system. It returns the files
// to serve, keyed by path: the rewritten documents, the bundles that they reference, and the source
// maps. Errors include the source position.
func Build(from fs.FS) (map[string][]byte, error) {
	names, err := fs.Glob(from, "*.html")
	if err != nil {
		return nil, err
	}

	var documents []*htmlDocument
	for _, name := range names {
		d, err := readDocument(from, name)
		if err != nil {
			return nil, err
		}
		documents = append(documents, d)
	}

	// Bundle each document separately, because esbuild would split code shared between documents
	// into many small chunks.
	bundles := make([]*bundle, len(documents))
	var group errgroup.Group
	for i, d := range documents {
		group.Go(func() (err error) {
			bundles[i], err = bundleDocument(from, d)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}

	files := map[string][]byte{}
	for i, d := range documents {
		maps.Copy(files, bundles[i].files) // names contain a content hash, so duplicates are identical
		files[d.name] = d.rewrite(bundles[i])
	}
	return files, nil
}
