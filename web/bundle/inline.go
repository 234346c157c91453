package bundle

import (
	"fmt"
	"io/fs"
	"path"

	"github.com/evanw/esbuild/pkg/api"
)

// Inline packs a module and a style sheet, each with all that it imports, as texts
// that can stand in a document which has nothing beside it. The error names the place
// in the sources that cannot be packed.
func Inline(from fs.FS, module, sheet string) (script, style string, err error) {
	made := api.Build(options(from, nil, api.BuildOptions{
		EntryPoints: []string{root + module, root + sheet},
		// A module alone would otherwise give its names to the page.
		Format: api.FormatIIFE,
	}))
	if err := failure(module, append(made.Errors, made.Warnings...)); err != nil {
		return "", "", err
	}
	texts := map[string]string{}
	for _, file := range made.OutputFiles {
		texts[path.Ext(file.Path)] += string(file.Contents)
	}
	if len(made.OutputFiles) != 2 {
		return "", "", fmt.Errorf("%s and %s need files beside them, which a document alone has not", module, sheet)
	}
	return texts[".js"], texts[".css"], nil
}
