// Command gendocs renders the repository's Markdown documentation as HTML pages. Run it from the
// repository root, and write the pages to a directory directly below a static site:
//
//	go run ./cmd/raftplay site -o dist/site
//	go run ./cmd/gendocs -o dist/site/docs
//
// It renders README.md and every Markdown file that is reachable from it.
package main

import (
	"flag"
	"log"
	"os"
	"path/filepath"
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("gendocs: ")
	dir := flag.String("o", "", "write the pages to `directory`")
	sourceURL := flag.String("source", "", "base `URL` of the repository's files; without it, links to source code become plain text")
	flag.Parse()
	if *dir == "" || flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	files, err := renderDocs(os.DirFS("."), *sourceURL)
	if err != nil {
		log.Fatal(err)
	}
	for name, data := range files {
		name = filepath.Join(*dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			log.Fatal(err)
		}
		if err := os.WriteFile(name, data, 0o644); err != nil {
			log.Fatal(err)
		}
	}
}
