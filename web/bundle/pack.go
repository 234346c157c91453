// Package bundle makes what browsers are sent out of the page's sources: the
// modules and style sheets of each document, bundled, split and minified. The
// sources stay plain modules, which a browser runs one by one as they are.
package bundle

import (
	"io/fs"
	"maps"

	"golang.org/x/sync/errgroup"
)

// Kept begins the names of the files that never change: they carry a hash of what
// is in them, and of what they need.
const Kept = "v/"

// Page packs the page whose documents lie at the root of from. It returns the
// files to serve by their names: the documents, which name the packed files that
// they need at once, and the packed files, with a source map for each of modules
// and style sheets. The error names the place in the sources that cannot be packed.
func Page(from fs.FS) (map[string][]byte, error) {
	names, err := fs.Glob(from, "*.html")
	if err != nil {
		return nil, err
	}
	var documents []*document
	for _, name := range names {
		text, err := fs.ReadFile(from, name)
		if err != nil {
			return nil, err
		}
		d, err := readDocument(name, text)
		if err != nil {
			return nil, err
		}
		documents = append(documents, d)
	}
	// Each document is bundled on its own: what two of them share would be split off
	// into many small files.
	bundles := make([]*bundle, len(documents))
	var work errgroup.Group
	for i, d := range documents {
		work.Go(func() (err error) {
			bundles[i], err = bundled(from, d)
			return err
		})
	}
	if err := work.Wait(); err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for i, d := range documents {
		maps.Copy(files, bundles[i].files) // the same names have the same content
		files[d.name] = d.write(bundles[i])
	}
	return files, nil
}
