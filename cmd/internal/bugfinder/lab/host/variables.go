package host

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftplay/raft/nodeproto"
)

// These limits keep the variables short enough to send with every reply.
const (
	maxElements = 8 // A longer slice or map shows only its last elements.
	maxDepth    = 4
	maxText     = 40
)

// variables returns the fields of the solution's Raft struct that hold plain data. It shows the role by
// the name of its constant, unless that name contradicts the reported role.
func (s *instance) variables(reported string) []nodeproto.Variable {
	field := role.in(s.raft)
	roleName := s.nameRole(field, reported)
	formatField := func(v reflect.Value) string {
		// The role may be a plain int, so only its address tells it from the other fields.
		isRoleField := v.CanAddr() && field.CanAddr() && v.UnsafeAddr() == field.UnsafeAddr()
		if isRoleField && roleName != "" {
			return roleName
		}
		return format(v)
	}

	const topLevel = 0
	return appendVariables(nil, "rf.", indirect(s.raft), topLevel, formatField)
}

// nameRole returns the name of the solution's constant for the role in field. It returns "" if there is none, or if the
// name contradicts the role that GetState has reported. reported is empty if GetState has not answered.
func (s *instance) nameRole(field reflect.Value, reported string) string {
	value, ok := toInt(field)
	if !ok {
		return ""
	}

	name := s.glue.Roles[value]
	namesLeader := strings.Contains(strings.ToLower(name), "lead")
	reportsLeader := reported == "leader"
	if reported != "" && namesLeader != reportsLeader {
		return ""
	}
	return name
}

// appendVariables appends the fields of the struct v that hold plain data to list, with prefix before their names. It
// flattens the solution's own nested structs, and depth counts those that enclose v.
func appendVariables(
	list []nodeproto.Variable, prefix string, v reflect.Value, depth int, format func(reflect.Value) string,
) []nodeproto.Variable {
	if v.Kind() != reflect.Struct {
		return list
	}

	const maxFlattenedDepth = 2
	t := v.Type()
	for i := range t.NumField() {
		field := t.Field(i)
		inner := elem(field.Type)
		isOwnStruct := inner.Kind() == reflect.Struct && inner.PkgPath() == t.PkgPath()
		switch {
		case inner == t || inner.Name() == "Persister" || inner.Name() == "Raft":
			// Skip the persister, and any reference back to this struct or to the node.
		case isOwnStruct && depth < maxFlattenedDepth:
			list = appendVariables(list, prefix+field.Name+".", indirect(v.Field(i)), depth+1, format)
		case isPlain(field.Type, t.PkgPath(), 0):
			list = append(list, nodeproto.Variable{Name: prefix + field.Name, Value: format(v.Field(i))})
		}
	}
	return list
}

// isPlain reports whether t holds data, as opposed to a lock, a channel, a timer or a connection.
// The solution's own types are in the package pkg.
func isPlain(t reflect.Type, pkg string, depth int) bool {
	switch t.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer, reflect.Uintptr:
		return false
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return depth < maxDepth && isPlain(t.Elem(), pkg, depth+1)
	case reflect.Struct:
		isOwn := t.PkgPath() == pkg && t.Name() != "Persister"
		return isOwn || t.PkgPath() == "sync/atomic" || t == reflect.TypeFor[time.Time]()
	case reflect.Interface:
		return t.NumMethod() == 0
	default:
		return true
	}
}

// format is like fmt's %v, but it runs none of the solution's methods and prints no addresses.
func format(v reflect.Value) string { return string(appendValue(nil, v, 0)) }

// appendValue appends the text of [format] for v to b. depth counts the structs and collections that enclose v.
func appendValue(b []byte, v reflect.Value, depth int) []byte {
	target := indirect(v)

	// Times and integers are short, so they appear at any depth.
	if target.Kind() == reflect.Int64 && target.Type() == reflect.TypeFor[time.Duration]() {
		return append(b, time.Duration(target.Int()).String()...)
	}
	if target.CanAddr() && target.Type() == reflect.TypeFor[time.Time]() {
		t := (*time.Time)(target.Addr().UnsafePointer()) // Value.Interface would panic for an unexported field.
		return appendTime(b, *t)
	}
	if n, ok := toInt(v); ok {
		return strconv.AppendInt(b, n, 10)
	}
	if depth > maxDepth {
		return append(b, "…"...)
	}

	switch target.Kind() {
	case reflect.Invalid:
		return append(b, "nil"...)
	case reflect.Bool:
		return strconv.AppendBool(b, target.Bool())
	case reflect.Float32, reflect.Float64:
		return strconv.AppendFloat(b, target.Float(), 'g', -1, 64)
	case reflect.String:
		return appendString(b, target.String(), depth)
	case reflect.Slice, reflect.Array:
		return appendSlice(b, target, depth)
	case reflect.Map:
		return appendMap(b, target, depth)
	case reflect.Struct:
		return appendStruct(b, target, depth)
	default:
		return append(b, omittedValue)
	}
}

// omittedValue stands for a value that holds no plain data, such as a channel.
const omittedValue = '_'

// appendString is like [appendValue] for a string. It removes the host's prefix from a command,
// and shortens a long text.
func appendString(b []byte, text string, depth int) []byte {
	text = strings.TrimPrefix(text, commandPrefix)
	if len(text) > maxText {
		text = strings.ToValidUTF8(text[:maxText], "") + "…"
	}

	if depth > 0 && strings.Contains(text, " ") { // Spaces also separate fields and elements.
		return strconv.AppendQuote(b, text)
	}
	return append(b, text...)
}

// appendSlice is like [appendValue] for a slice or an array. For bytes, it shows only their number.
func appendSlice(b []byte, v reflect.Value, depth int) []byte {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		b = strconv.AppendInt(b, int64(v.Len()), 10)
		return append(b, " bytes"...)
	}

	appendElement := func(b []byte, i int) []byte { return appendValue(b, v.Index(i), depth+1) }
	return appendList(b, "[]", v.Len(), appendElement)
}

// appendMap is like [appendValue] for a map. It sorts the items by their text, so that the result is deterministic.
func appendMap(b []byte, v reflect.Value, depth int) []byte {
	var items []string
	for key, value := range v.Seq2() {
		item := appendValue(nil, key, depth+1)
		item = append(item, ':')
		item = appendValue(item, value, depth+1)
		items = append(items, string(item))
	}
	slices.Sort(items)

	appendItem := func(b []byte, i int) []byte { return append(b, items[i]...) }
	return appendList(b, "{}", len(items), appendItem)
}

// appendStruct is like [appendValue] for a struct. It omits the types of package time and of the host,
// such as timers and locks.
func appendStruct(b []byte, v reflect.Value, depth int) []byte {
	hostPackage := reflect.TypeFor[lock]().PkgPath()
	if pkg := v.Type().PkgPath(); pkg == "time" || pkg == hostPackage {
		return append(b, omittedValue)
	}

	appendField := func(b []byte, i int) []byte { return appendValue(b, v.Field(i), depth+1) }
	return appendList(b, "{}", v.NumField(), appendField)
}

// appendTime formats a time on the node's clock, with the date only if it is not today's.
func appendTime(b []byte, t time.Time) []byte {
	if t.IsZero() {
		return append(b, "unset"...)
	}

	const day = 24 * time.Hour
	t = t.UTC()
	isToday := t.Truncate(day).Equal(time.Now().Truncate(day))
	if isToday {
		return t.AppendFormat(b, "15:04:05.000")
	}
	return t.AppendFormat(b, time.DateTime)
}

// appendList formats a list of n elements between the two characters of brackets. It shows only the
// last maxElements of them.
func appendList(b []byte, brackets string, n int, appendElement func([]byte, int) []byte) []byte {
	b = append(b, brackets[0])
	first := max(0, n-maxElements)
	if first > 0 {
		b = append(b, '(')
		b = strconv.AppendInt(b, int64(first), 10)
		b = append(b, " more) "...)
	}

	for i := first; i < n; i++ {
		if i > first {
			b = append(b, ' ')
		}
		b = appendElement(b, i)
	}
	return append(b, brackets[1])
}
