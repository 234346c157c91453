package api

import (
	"strings"

	"raftplay/raft/export/markdown"
	"raftplay/server/sanitize"
)

// MarkdownTrees maps the Markdown texts in a response to their parsed form, so that the page
// needs no Markdown parser. A text that is a single paragraph without markup has no entry.
type MarkdownTrees map[string][]markdown.Node

// AddBlocks parses texts that may contain blocks, such as a scenario description, and adds their trees.
func (t MarkdownTrees) AddBlocks(texts ...string) {
	for _, text := range texts {
		t.add(text, markdown.Parse(text))
	}
}

// AddInline parses single-line texts, such as questions and hints, and adds each as one paragraph.
func (t MarkdownTrees) AddInline(texts ...string) {
	for _, text := range texts {
		t.add(text, []markdown.Node{{Kind: markdown.Paragraph, Children: markdown.ParseInline(text)}})
	}
}

func (t MarkdownTrees) add(text string, blocks []markdown.Node) {
	sanitizeTree(blocks)
	if _, exists := t[text]; !exists && !isPlainText(text, blocks) {
		t[text] = append([]markdown.Node{}, blocks...) // An empty tree is [] in JSON, not null.
	}
}

// isPlainText reports whether the parsed blocks are just text with its whitespace collapsed,
// without any markup.
func isPlainText(text string, blocks []markdown.Node) bool {
	words := strings.Join(strings.Fields(text), " ")
	if words == "" {
		return true
	}
	if len(blocks) != 1 || blocks[0].Kind != markdown.Paragraph || len(blocks[0].Children) != 1 {
		return false
	}
	only := blocks[0].Children[0]
	return only.Kind == markdown.Text && only.Text == words
}

// sanitizeTree removes invisible characters from nodes. Cleaning the source text is not enough,
// because a character reference such as &#x200B; can produce any character.
func sanitizeTree(nodes []markdown.Node) {
	for i := range nodes {
		nodes[i].Text = sanitize.Clean(nodes[i].Text)
		sanitizeTree(nodes[i].Children)
	}
}

// parseMarkdown returns the trees for all Markdown texts of the scenario.
func (s *Scenario) parseMarkdown() MarkdownTrees {
	trees := MarkdownTrees{}
	trees.AddBlocks(s.Description)
	trees.AddInline(s.Takeaway)
	for _, section := range s.Sections {
		section.addMarkdown(trees)
	}
	if c := s.Challenge; c != nil {
		c.addMarkdown(trees)
		trees.AddInline(c.SuccessMessage)
	}
	return trees
}

// addMarkdown adds the texts of the section and of its steps to trees.
func (s *Section) addMarkdown(trees MarkdownTrees) {
	trees.AddBlocks(s.Text)
	if s.Fix != nil {
		trees.AddBlocks(s.Fix.Text)
	}
	trees.AddInline(s.Uses...)
	trees.AddInline(s.Tests...)

	for _, step := range s.Steps {
		if step.Task != nil {
			step.Task.addMarkdown(trees)
		}
		if step.Question != nil {
			step.Question.addMarkdown(trees)
		}
	}
}

// addMarkdown adds the question's texts to trees.
func (q *Question) addMarkdown(trees MarkdownTrees) {
	trees.AddInline(q.Prompt, q.Explanation, q.IncorrectDefault)
	for _, choice := range q.Choices {
		trees.AddInline(choice.Text, choice.Explanation)
	}
	for _, explanation := range q.Incorrect {
		trees.AddInline(explanation)
	}
}

// addMarkdown adds the task's texts to trees.
func (t *Task) addMarkdown(trees MarkdownTrees) {
	trees.AddInline(t.Goal)
	trees.AddInline(t.Hints...)
	trees.AddInline(t.Mistakes...)
	for _, c := range t.Conditions {
		trees.AddInline(c.Description, c.SuccessMessage)
	}
}
