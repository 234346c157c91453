package host

import (
	"reflect"
	"regexp"
	"strings"
	"sync"
)

// indirect follows pointers and interfaces. It returns the zero Value for nil.
func indirect(v reflect.Value) reflect.Value {
	const maxIndirections = 8 // Pointers can form a cycle.
	for depth := 0; v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface; depth++ {
		if depth > maxIndirections {
			return reflect.Value{}
		}
		v = v.Elem()
	}
	return v
}

// toInt returns the value of an integer of any type, including the types of sync/atomic.
func toInt(v reflect.Value) (int64, bool) {
	v = indirect(v)
	if v.Kind() == reflect.Struct && v.Type().PkgPath() == "sync/atomic" {
		v = indirect(v.FieldByName("v")) // These types keep their value in this unexported field.
	}
	switch {
	case v.CanInt():
		return v.Int(), true
	case v.CanUint():
		return int64(v.Uint()), true
	}
	return 0, false
}

// toUint is like toInt, but it returns false for a negative value.
func toUint(v reflect.Value) (uint64, bool) {
	if n, ok := toInt(v); ok && n >= 0 {
		return uint64(n), true
	}
	return 0, false
}

// optionalUint is like toUint, but it returns nil instead of false.
func optionalUint(v reflect.Value) *uint64 {
	if n, ok := toUint(v); ok {
		return &n
	}
	return nil
}

// pattern finds the field that has a certain meaning by its name and type.
type pattern struct {
	name  *regexp.Regexp
	fits  func(reflect.Type) bool
	paths sync.Map // paths caches the index path, or nil, for each struct type.
}

// newPattern returns a pattern for the names that match expr when they are in lower case and have no
// underscores.
func newPattern(expr string, fits func(reflect.Type) bool) *pattern {
	return &pattern{name: regexp.MustCompile("^(" + expr + ")$"), fits: fits}
}

// in returns the shallowest matching field of the struct v, or the zero Value.
func (p *pattern) in(v reflect.Value) reflect.Value {
	v = indirect(v)
	if v.Kind() != reflect.Struct {
		return reflect.Value{}
	}

	path := p.pathIn(v.Type())
	if path == nil {
		return reflect.Value{}
	}
	field, _ := v.FieldByIndexErr(path) // A nil pointer on the path gives the zero Value.
	return field
}

// pathIn returns the index path of the shallowest matching field of the struct type t, or nil.
func (p *pattern) pathIn(t reflect.Type) []int {
	if cached, ok := p.paths.Load(t); ok {
		return cached.([]int)
	}

	const maxNesting = 2
	var path []int
	for depth := 0; depth <= maxNesting && path == nil; depth++ {
		path = p.search(t, depth)
	}
	p.paths.Store(t, path)
	return path
}

// search returns the path to a matching field that is nested exactly depth structs below t.
func (p *pattern) search(t reflect.Type, depth int) []int {
	for i := range t.NumField() {
		field := t.Field(i)
		if depth == 0 {
			// Implementations spell the same field as votedFor, VotedFor or voted_for.
			name := strings.ToLower(strings.ReplaceAll(field.Name, "_", ""))
			if p.name.MatchString(name) && p.fits(field.Type) {
				return []int{i}
			}
			continue
		}

		// The fields of another package's type, such as sync.Mutex, could match by accident.
		inner := elem(field.Type)
		isOwnStruct := inner.Kind() == reflect.Struct && inner.PkgPath() == t.PkgPath()
		if !isOwnStruct {
			continue
		}
		if path := p.search(inner, depth-1); path != nil {
			return append([]int{i}, path...)
		}
	}
	return nil
}

// elem returns the type to which t points, or t if it is not a pointer.
func elem(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

func isInteger(t reflect.Type) bool {
	_, ok := toInt(reflect.Zero(elem(t)))
	return ok
}

func isBool(t reflect.Type) bool { return t.Kind() == reflect.Bool }

func isIntegerSlice(t reflect.Type) bool { return t.Kind() == reflect.Slice && isInteger(t.Elem()) }

// isEntrySlice reports whether t is a slice of structs with a term and a command.
func isEntrySlice(t reflect.Type) bool {
	if t.Kind() != reflect.Slice {
		return false
	}
	entry := reflect.Zero(elem(t.Elem()))
	return entryTerm.in(entry).IsValid() && entryCommand.in(entry).IsValid()
}

// These patterns match the fields of a log entry.
var (
	entryTerm    = newPattern(`.*term.*`, isInteger)
	entryIndex   = newPattern(`.*(index|idx)`, isInteger)
	entryCommand = newPattern(`.*`, func(t reflect.Type) bool { return t.Kind() == reflect.Interface })
)
