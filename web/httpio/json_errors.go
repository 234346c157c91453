package httpio

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"reflect"
	"slices"
	"strings"
	"unicode"
)

// describeJSONError explains a decoding error in terms of JSON keys and types instead of Go types.
func describeJSONError(err error) string {
	if err == io.EOF {
		return "the input is empty"
	}
	if err == io.ErrUnexpectedEOF {
		return "the input ends in the middle of a value"
	}

	var typeErr *json.UnmarshalTypeError
	if !errors.As(err, &typeErr) {
		return strings.TrimPrefix(err.Error(), "json: ")
	}
	return fmt.Sprintf("%s is %s, but must be %s",
		describeJSONField(typeErr.Field), describeJSONValue(typeErr.Value), expectedJSON(typeErr.Type))
}

// describeJSONField turns [json.UnmarshalTypeError.Field] into a path of JSON keys. It omits the names of embedded Go
// structs, which are not keys.
func describeJSONField(field string) string {
	isGoName := func(name string) bool { return name != "" && unicode.IsUpper(rune(name[0])) }
	keys := slices.DeleteFunc(strings.Split(field, "."), isGoName)
	return cmp.Or(strings.Join(keys, "."), "the top-level value")
}

// describeJSONValue turns [json.UnmarshalTypeError.Value] into a phrase. For example, "array" becomes "an array", and
// "number -5" becomes "-5".
func describeJSONValue(value string) string {
	kind, literal, _ := strings.Cut(value, " ")
	switch {
	case literal != "":
		return literal
	case kind == "array" || kind == "object":
		return "an " + kind
	}
	return "a " + value
}

// expectedJSON describes the JSON values that decode into t.
func expectedJSON(t reflect.Type) string {
	if t == reflect.TypeFor[json.Number]() { // Only request IDs have this type, whose kind is String.
		return "an integer"
	}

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
		largest := uint64(math.MaxUint64) >> (64 - t.Bits())
		return fmt.Sprintf("an integer from 0 to %d", largest)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return "an integer"
	}
	return "a different type"
}
