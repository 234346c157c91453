package host

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"sync"
)

// MapOrder makes a range loop visit a map in an order that depends only on the node's seed, because Go's own random
// order would make a replay differ. It works without type parameters, which the student's Go version may lack.
type MapOrder struct {
	original reflect.Value
	keys     []reflect.Value
}

// OrderMap prepares a range loop to visit a map's keys in a new random order. It replaces the map at pointer
// with a copy, so that the number of iterations is right even if the loop's body deletes keys.
func OrderMap(pointer any) *MapOrder {
	variable := reflect.ValueOf(pointer).Elem()
	order := &MapOrder{original: reflect.ValueOf(variable.Interface()), keys: variable.MapKeys()}
	variable.Set(reflect.MakeMap(variable.Type()))
	for _, key := range order.keys {
		variable.SetMapIndex(key, reflect.Zero(variable.Type().Elem()))
	}
	shuffle(order.keys)
	return order
}

// shuffle puts keys in an order that depends on the node's seed, but not on their previous order.
func shuffle[Key any](keys []Key) {
	slices.SortFunc(keys, func(a, b Key) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	if t := waitForTurn(); t != nil {
		t.order.Shuffle(len(keys), func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
	}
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

// Map replaces [sync.Map].
type Map struct{ sync.Map }

// Range is like [sync.Map.Range], but its order depends only on the node's seed.
func (m *Map) Range(f func(key, value any) bool) {
	var keys []any
	for key := range m.Map.Range {
		keys = append(keys, key)
	}
	shuffle(keys)
	for _, key := range keys {
		if value, ok := m.Load(key); ok && !f(key, value) {
			return
		}
	}
}
