package guides

import (
	"io/fs"
	"net/url"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// localServer is the prefix of the documentation's links to the screens of a local server. They become links to the
// same screens of the server or site that publishes the guides.
const localServer = "http://127.0.0.1:8080/#"

// urlAttributes are the attributes that hold one URL.
var urlAttributes = []string{"href", "src", "srcset"}

// rewriteLinks replaces the URLs in the attributes of n, an element of p, with their published equivalents. A link to
// source code that is not published anywhere becomes text, with the file's path as its tooltip.
func (r *renderer) rewriteLinks(p *page, n *html.Node) error {
	for i, attr := range n.Attr {
		if !slices.Contains(urlAttributes, attr.Key) {
			continue
		}

		// A link to a screen of a local server leads to the same screen of the site that publishes the guides.
		if route, found := strings.CutPrefix(attr.Val, localServer); found {
			n.Attr[i].Val = p.Root() + "../#" + route
			continue
		}

		link, err := url.Parse(attr.Val)
		if err != nil {
			return err
		}
		namesRepositoryFile := !link.IsAbs() && link.Path != ""
		if !namesRepositoryFile {
			continue
		}

		source := path.Join(path.Dir(p.source), link.Path)
		target, err := r.publish(p, source)
		if err != nil {
			return err
		}
		if target == "" { // The file is not published.
			replaceWithSpan(n, source+" in the source code")
			return nil
		}
		if link.Fragment != "" {
			target += "#" + link.EscapedFragment()
		}
		n.Attr[i].Val = target
	}
	return nil
}

// replaceWithSpan turns n into a span that has the same children and the given tooltip.
func replaceWithSpan(n *html.Node, tooltip string) {
	n.Data, n.DataAtom = "span", atom.Span
	n.Attr = []html.Attribute{{Key: "title", Val: tooltip}}
}

// publish adds a file of the repository to the output if it is part of the documentation. It returns the file's URL for
// use in the given page, or "" if the file has none.
func (r *renderer) publish(from *page, source string) (string, error) {
	// r.repo holds only the documentation, so a file that it lacks counts as source code.
	info, err := fs.Stat(r.repo, source)
	isSourceCode := err != nil || info.IsDir()
	switch {
	case isSourceCode && r.sourceURL == "":
		return "", nil
	case isSourceCode:
		return r.sourceURL + "/" + source, nil
	case path.Ext(source) == ".md":
		return from.Root() + r.pageFor(source).Path, nil
	}
	return from.Root() + publishedPath(source), r.copyFile(source)
}

// copyFile adds a file of the repository to the output.
func (r *renderer) copyFile(source string) (err error) {
	r.files[Prefix+publishedPath(source)], err = fs.ReadFile(r.repo, source)
	return err
}
