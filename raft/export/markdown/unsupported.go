package markdown

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	tableast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"
)

// Unsupported is markup that the reader will not see as its author intended.
type Unsupported struct {
	Markup string // the markup, or its beginning, exactly as it appears in the source
	Advice string // what the reader sees instead, and how to fix that
}

// unsupportedSyntax lists the common extensions of Markdown that the parser lacks. The first group of
// each pattern is the markup.
var unsupportedSyntax = []struct {
	pattern *regexp.Regexp
	advice  string
}{
	{regexp.MustCompile(`(\$\$|\$[^\s$](?:[^$\n]*[^\s$\\])?\$|\\\(.+?\\\)|\\begin\{)(?:\D|$)`),
		"math is not rendered: write it as plain text or in backticks, such as `⌊n/2⌋ + 1`"},
	{regexp.MustCompile(`(</?[a-zA-Z][a-zA-Z0-9]*(?:\s[^<>]*)?/?>|<!--)`),
		"HTML is not rendered: use Markdown, or put it in backticks"},
	{regexp.MustCompile(`(!\[[^\]]*\])[(\[]`),
		"images are never loaded, so only the label is shown: describe the picture, or link to it with [label](https://…)"},
	{regexp.MustCompile(`(~~[^~\n]+~~)`), "strikethrough is not rendered: remove the tildes"},
	{regexp.MustCompile(`(\[\^[^\]\s]+\])`), "footnotes are not supported: put the note in parentheses"},
	{regexp.MustCompile(`(?m)^\s*[-*+] (\[[ xX]\]) `), "a check box is not rendered: use a plain list"},
	{regexp.MustCompile(`(?m)^[>\s]*(\[![A-Z]+\]|:::|!!! )`),
		"an admonition is not rendered: use a quotation that starts with \">\""},
}

var (
	tableRule   = regexp.MustCompile(`\| *:?-{3,}`)
	blockMarker = regexp.MustCompile("(?m)^ *(?:[-*+] |[0-9]+[.)] |#+ |> |```).*")
)

// drawnLanguages lists the languages of code blocks that other Markdown viewers draw as formulas or diagrams.
var drawnLanguages = []string{"math", "latex", "mermaid", "plantuml", "dot"}

// These constants hold the advice for the markup that unsupportedSyntax does not cover.
const (
	inlineBlockAdvice = "this text is shown as one line, without lists, tables, headings or code blocks: " +
		"move them to a section's text"
	brokenTableAdvice = "the table is not rendered: write the text after \"|\", " +
		"with one line for each row and the same number of columns in the first two rows"
	drawnBlockAdvice = "the block is shown as code, not drawn: describe it in words, or remove the name of the language"
	unsafeLinkAdvice = "the link is shown as plain text: " +
		"use a complete address that starts with https://, http:// or mailto:"
)

// FindUnsupported returns the first use of each kind of markup in source that [Parse] does not
// display, or that [ParseInline] does not display if inline is true. It ignores code and escaped markup.
func FindUnsupported(source string, inline bool) (found []Unsupported) {
	add := func(markup, advice string) {
		isReported := slices.ContainsFunc(found, func(u Unsupported) bool { return u.Advice == advice })
		if !isReported {
			found = append(found, Unsupported{Markup: markup, Advice: advice})
		}
	}

	// The prose is the source with its code blanked out, so the two have the same offsets.
	prose, hasTable := inspectTree(source, add)
	for _, syntax := range unsupportedSyntax {
		for _, match := range syntax.pattern.FindAllSubmatchIndex(prose, -1) {
			start, end := match[2], match[3] // The pattern's first group is the markup.
			isEscaped := start > 0 && prose[start-1] == '\\'
			if !isEscaped {
				add(source[start:end], syntax.advice)
			}
		}
	}

	if markup, advice := findUnsupportedBlock(source, prose, inline, hasTable); markup != nil {
		add(string(markup), advice)
	}
	return found
}

// findUnsupportedBlock returns the markup of a block that is not displayed, or nil if there is none. Inline text
// can hold no blocks at all, and other text can hold a malformed table. prose and hasTable come from [inspectTree].
func findUnsupportedBlock(source string, prose []byte, inline, hasTable bool) (markup []byte, advice string) {
	tableMarkup := tableRule.Find(prose)
	blockMarkup := blockMarker.Find(prose)
	isMultiline := strings.Contains(strings.TrimSpace(source), "\n")
	switch {
	case inline && tableMarkup != nil:
		return tableMarkup, inlineBlockAdvice
	case inline && blockMarkup != nil && isMultiline: // On a single line, "1. Yes" is meant as text.
		return blockMarkup, inlineBlockAdvice
	case tableMarkup != nil && !hasTable:
		return tableMarkup, brokenTableAdvice
	}
	return nil, ""
}

// inspectTree parses source and calls add for each code block and link that is not displayed as intended. It returns
// source with its code replaced by zero bytes, and reports whether source contains a table.
func inspectTree(source string, add func(markup, advice string)) (prose []byte, hasTable bool) {
	prose = []byte(source)
	visit := func(node ast.Node, _ bool) (ast.WalkStatus, error) {
		eraseCode(prose, node)
		switch n := node.(type) {
		case *ast.FencedCodeBlock:
			language := string(n.Language(prose))
			if slices.Contains(drawnLanguages, language) {
				add("```"+language, drawnBlockAdvice)
			}
		case *ast.Link:
			if safeURL(unescape(n.Destination)) == "" {
				add("]("+string(n.Destination), unsafeLinkAdvice)
			}
		case *tableast.Table:
			hasTable = true
		}
		return ast.WalkContinue, nil
	}

	document := blockParser.Parse(text.NewReader([]byte(source)))
	_ = ast.Walk(document, visit) // The callback never fails.
	return prose, hasTable
}

// eraseCode overwrites the content of node in source with zero bytes, if node is a code block or a part
// of a code span.
func eraseCode(source []byte, node ast.Node) {
	switch n := node.(type) {
	case *ast.Text:
		if n.Parent().Kind() == ast.KindCodeSpan {
			clear(source[n.Segment.Start:n.Segment.Stop])
		}
	case *ast.CodeBlock, *ast.FencedCodeBlock:
		lines := n.Lines()
		for i := range lines.Len() {
			line := lines.At(i)
			clear(source[line.Start:line.Stop])
		}
	}
}
