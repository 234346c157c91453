// Package opengraph adds the tags from which chat programs and social networks make the preview of a link.
// See https://ogp.me.
package opengraph

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
)

// ImagePath is the address of the preview image, relative to the main page. The image is published with the guides.
const ImagePath = "docs/images/social-preview.png"

const imageDescription = "Raftplay's playground, with a sequence diagram of a Raft election beside a cluster of nodes"

var (
	titlePattern       = regexp.MustCompile(`<title>(.*?)</title>`)
	descriptionPattern = regexp.MustCompile(`<meta name="description" content="(.*?)">\n?`)
)

// InsertInto returns a copy of an HTML document with tags that repeat its title and description and name the preview
// image. It returns the document unchanged if it lacks a title or a description.
//
// root is the address of the main page, which is empty or ends with a slash. It should be absolute, because most
// crawlers ignore a relative image. There is no og:url, because a service could substitute it for the shared
// link, whose fragment holds the run.
func InsertInto(document []byte, root string) []byte {
	title, description := titlePattern.FindSubmatch(document), descriptionPattern.FindSubmatchIndex(document)
	if title == nil || description == nil {
		return document
	}
	var tags strings.Builder
	for _, tag := range []struct{ property, content string }{
		{"type", "website"},
		{"site_name", "Raftplay"},
		{"title", html.UnescapeString(string(title[1]))},
		{"description", html.UnescapeString(string(document[description[2]:description[3]]))},
		{"image", root + ImagePath},
		{"image:width", "1200"},
		{"image:height", "630"},
		{"image:alt", imageDescription},
	} {
		fmt.Fprintf(&tags, `<meta property="og:%s" content="%s">`+"\n", tag.property, html.EscapeString(tag.content))
	}
	tags.WriteString(`<meta name="twitter:card" content="summary_large_image">` + "\n")
	end := description[1]
	return slices.Concat(document[:end], []byte(tags.String()), document[end:])
}
