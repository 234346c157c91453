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
	var roleName string
	field := role.in(s.raft)
	if n, ok := toInt(field); ok {
		roleName = s.glue.Roles[n]
	}
	if reported != "" && (reported == "leader") != strings.Contains(strings.ToLower(roleName), "lead") {
		roleName = ""
	}
	return appendVariables(nil, "rf.", indirect(s.raft), 0, func(v reflect.Value) string {
		isRoleField := v.CanAddr() && field.CanAddr() && v.UnsafeAddr() == field.UnsafeAddr()
		if isRoleField && roleName != "" {
			return roleName
		}
		return format(v)
	})
}

func appendVariables(list []nodeproto.Variable, prefix string, v reflect.Value, depth int, format func(reflect.Value) string) []nodeproto.Variable {
	if v.Kind() != reflect.Struct {
		return list
	}
	t := v.Type()
	for i := range t.NumField() {
		field := t.Field(i)
		inner := elem(field.Type)
		switch {
		case inner == t || inner.Name() == "Persister" || inner.Name() == "Raft":
		case inner.Kind() == reflect.Struct && inner.PkgPath() == t.PkgPath() && depth < 2:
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

func appendValue(b []byte, v reflect.Value, depth int) []byte {
	switch v := indirect(v); {
	case v.Kind() == reflect.Int64 && v.Type() == reflect.TypeFor[time.Duration]():
		return append(b, time.Duration(v.Int()).String()...)
	case v.CanAddr() && v.Type() == reflect.TypeFor[time.Time]():
		return appendTime(b, *(*time.Time)(v.Addr().UnsafePointer()))
	}
	if n, ok := toInt(v); ok {
		return strconv.AppendInt(b, n, 10)
	}
	if depth > maxDepth {
		return append(b, "…"...)
	}
	switch v = indirect(v); v.Kind() {
	case reflect.Invalid:
		return append(b, "nil"...)
	case reflect.Bool:
		return strconv.AppendBool(b, v.Bool())
	case reflect.Float32, reflect.Float64:
		return strconv.AppendFloat(b, v.Float(), 'g', -1, 64)
	case reflect.String:
		text := strings.TrimPrefix(v.String(), commandPrefix)
		if len(text) > maxText {
			text = strings.ToValidUTF8(text[:maxText], "") + "…"
		}
		if depth > 0 && strings.Contains(text, " ") { // Spaces also separate fields and elements.
			return strconv.AppendQuote(b, text)
		}
		return append(b, text...)
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return append(strconv.AppendInt(b, int64(v.Len()), 10), " bytes"...)
		}
		return appendList(b, "[]", v.Len(), func(b []byte, i int) []byte { return appendValue(b, v.Index(i), depth+1) })
	case reflect.Map:
		var items []string
		for key, value := range v.Seq2() {
			items = append(items, string(appendValue(append(appendValue(nil, key, depth+1), ':'), value, depth+1)))
		}
		slices.Sort(items)
		return appendList(b, "{}", len(items), func(b []byte, i int) []byte { return append(b, items[i]...) })
	case reflect.Struct:
		if v.Type().PkgPath() == "time" || v.Type().PkgPath() == reflect.TypeFor[lock]().PkgPath() {
			return append(b, '_')
		}
		return appendList(b, "{}", v.NumField(), func(b []byte, i int) []byte { return appendValue(b, v.Field(i), depth+1) })
	default:
		return append(b, '_')
	}
}

// appendTime formats a time on the node's clock, with the date only if it is not today's.
func appendTime(b []byte, t time.Time) []byte {
	switch t = t.UTC(); {
	case t.IsZero():
		return append(b, "unset"...)
	case t.Truncate(24 * time.Hour).Equal(time.Now().Truncate(24 * time.Hour)):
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
		b = append(strconv.AppendInt(append(b, '('), int64(first), 10), " more) "...)
	}
	for i := first; i < n; i++ {
		if i > first {
			b = append(b, ' ')
		}
		b = appendElement(b, i)
	}
	return append(b, brackets[1])
}
