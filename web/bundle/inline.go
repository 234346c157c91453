package bundle

import (
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

// Inline bundles a module and a style sheet with all their imports, and returns text that is safe
// to place in script and style elements. Errors include the source position.
func Inline(from fs.FS, module, sheet string) (script, style string, err error) {
	result := api.Build(withCommonOptions(from, nil, api.BuildOptions{
		EntryPoints: []string{virtualRoot + module, virtualRoot + sheet},
		// Wrap the code in a function so that its names do not become globals.
		Format: api.FormatIIFE,
	}))
	if err := buildError(module, append(result.Errors, result.Warnings...)); err != nil {
		return "", "", err
	}

	texts := map[string]string{}
	for _, file := range result.OutputFiles {
		texts[filepath.Ext(file.Path)] += string(file.Contents)
	}
	if len(result.OutputFiles) != 2 { // There must be only the script and the style sheet.
		return "", "", fmt.Errorf("cannot inline %s and %s because they reference other files", module, sheet)
	}
	return texts[".js"], texts[".css"], nil
}
