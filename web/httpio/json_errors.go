package httpio

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"unicode"
)

// describeJSONError explains a decoding error in terms of JSON keys and types instead of Go types.
func describeJSONError(err error) string {
	var typeErr *json.UnmarshalTypeError
	if err == io.EOF {
		return "the input is empty"
	}
	if err == io.ErrUnexpectedEOF {
		return "the input ends in the middle of a value"
	}
	if !errors.As(err, &typeErr) {
		return strings.TrimPrefix(err.Error(), "json: ")
	}
	got := "a " + typeErr.Value
	switch kind, value, _ := strings.Cut(typeErr.Value, " "); {
	case value != "":
		got = value
	case kind == "array" || kind == "object":
		got = "an " + kind
	}
	keys := slices.DeleteFunc(strings.Split(typeErr.Field, "."), func(name string) bool { // omit the names of embedded Go structs, which are not JSON keys
		return name != "" && unicode.IsUpper(rune(name[0]))
	})
	return fmt.Sprintf("%s is %s, but must be %s", cmp.Or(strings.Join(keys, "."), "the top-level value"), got, expectedJSON(typeErr.Type))
}

// expectedJSON describes the JSON values that decode into t.
func expectedJSON(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Bool:
		return "true or false"
	case reflect.String:
		return "a string"
	case reflect.Slice, reflect.Array:
		return "an array"
	case reflect.Struct, reflect.Map:
		return "an object"
	case reflect.Pointer:
		return expectedJSON(t.Elem())
	case reflect.Float32, reflect.Float64:
		return "a number"
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return fmt.Sprintf("an integer from 0 to %d", ^uint64(0)>>(64-t.Bits()))
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return "an integer"
	}
	return "a different type"
}
