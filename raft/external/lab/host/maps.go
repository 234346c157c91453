package host

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
)

// MapOrder makes a range loop visit a map in the order of its keys, because Go's random order would
// make a replay differ. It works without type parameters, which the student's Go version may lack.
type MapOrder struct {
	original reflect.Value
	keys     []reflect.Value
}

// OrderMap prepares a range loop to visit a map's keys in sorted order. It replaces the map at pointer
// with a copy, so that the number of iterations is right even if the loop's body deletes keys.
func OrderMap(pointer any) *MapOrder {
	variable := reflect.ValueOf(pointer).Elem()
	order := &MapOrder{original: reflect.ValueOf(variable.Interface()), keys: variable.MapKeys()}
	variable.Set(reflect.MakeMap(variable.Type()))
	for _, key := range order.keys {
		variable.SetMapIndex(key, reflect.Zero(variable.Type().Elem()))
	}
	slices.SortFunc(order.keys, func(a, b reflect.Value) int {
		if a.CanInt() {
			return cmp.Compare(a.Int(), b.Int())
		}
		return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b))
	})
	return order
}

// Next stores the next key and its value in the loop's variables, each of which may be nil. It
// returns false if the loop has deleted that key.
func (o *MapOrder) Next(keyPointer, valuePointer any) bool {
	key := o.keys[0]
	o.keys = o.keys[1:]
	value := o.original.MapIndex(key)
	if !value.IsValid() {
		return false
	}
	if keyPointer != nil {
		reflect.ValueOf(keyPointer).Elem().Set(key)
	}
	if valuePointer != nil {
		reflect.ValueOf(valuePointer).Elem().Set(value)
	}
	return true
}
