package class

import "raftplay/server/api"

// parseMarkdown returns the trees for all texts of the question, including its explanations.
func (q *Question) parseMarkdown() api.MarkdownTrees {
	trees := api.MarkdownTrees{}
	trees.AddInline(q.Prompt, q.Explanation, q.IncorrectDefault)
	for _, c := range q.Choices {
		trees.AddInline(c.Text, c.Explanation)
	}
	for _, explanation := range q.Incorrect {
		trees.AddInline(explanation)
	}
	return trees
}

// attachMarkdown adds the parsed Markdown of the view's own texts to the view, and returns the
// view. It leaves out the rest of all, because a hidden explanation would give away the answer.
func (v *questionView) attachMarkdown(all api.MarkdownTrees) *questionView {
	texts := []string{v.Prompt, v.Explanation, v.IncorrectDefault}
	for _, c := range v.Choices {
		texts = append(texts, c.Text, c.Explanation)
	}
	for _, explanation := range v.Incorrect {
		texts = append(texts, explanation)
	}
	v.Markdown = api.MarkdownTrees{}
	for _, text := range texts {
		if tree, found := all[text]; found {
			v.Markdown[text] = tree
		}
	}
	return v
}
