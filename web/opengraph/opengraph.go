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
	titleMatch := titlePattern.FindSubmatch(document)
	descriptionOffsets := descriptionPattern.FindSubmatchIndex(document)
	if titleMatch == nil || descriptionOffsets == nil {
		return document
	}
	tagEnd := descriptionOffsets[1]
	contentStart, contentEnd := descriptionOffsets[2], descriptionOffsets[3]

	title := html.UnescapeString(string(titleMatch[1]))
	description := html.UnescapeString(string(document[contentStart:contentEnd]))
	tags := formatTags(title, description, root+ImagePath)
	return slices.Concat(document[:tagEnd], []byte(tags), document[tagEnd:])
}

// formatTags returns the meta tags of a preview, one on each line. It escapes its arguments.
func formatTags(title, description, imageURL string) string {
	properties := []struct{ name, content string }{
		{"type", "website"},
		{"site_name", "Raftplay"},
		{"title", title},
		{"description", description},
		{"image", imageURL},
		{"image:width", "1200"},
		{"image:height", "630"},
		{"image:alt", imageDescription},
	}

	var tags strings.Builder
	for _, p := range properties {
		fmt.Fprintf(&tags, `<meta property="og:%s" content="%s">`+"\n", p.name, html.EscapeString(p.content))
	}
	tags.WriteString(`<meta name="twitter:card" content="summary_large_image">` + "\n")
	return tags.String()
}
