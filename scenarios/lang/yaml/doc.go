// Package yaml parses the subset of YAML that scenario files use. Each value in the tree has its
// position for error messages and its byte range for the editor. An alias becomes a copy of its
// anchor's value, at the position of the alias.
//
// The YAML libraries for Go do not fit untrusted, stored input. goccy/go-yaml is quadratic
// in both its lexer and its parser. go.yaml.in/yaml cannot limit the
// size of its tree, reports no end positions for the editor, and rejects text that stored scenarios
// contain, such as {node:1}. The tests compare this parser with goccy/go-yaml.
package yaml
