// Package alias maps names from earlier releases to their current spelling, so
// that old scenario files, command lines, links and data files still work.
//
// Code that reads a name passes it through [Table.Resolve]. Code that writes a
// name always uses the current one. To rename something that users type, add a
// row to the matching table in this file. Never remove a row.
package alias

// Table maps each former name to the current name.
type Table map[string]string

// Resolve returns the current spelling of name. It returns name unchanged if
// name is not a former name.
func (t Table) Resolve(name string) string {
	if current, ok := t[name]; ok {
		return current
	}
	return name
}
