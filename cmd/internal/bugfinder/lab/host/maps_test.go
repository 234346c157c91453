package host

import (
	"slices"
	"testing"
)

func TestMapOrderSkipsDeletedKeys(t *testing.T) {
	original := map[string]int{"d": 4, "b": 2, "a": 1, "c": 3, "e": 5}
	m := original
	order := OrderMap(&m)
	var values []int
	for key, value := range m {
		if order.Next(&key, &value) {
			delete(original, key)
			delete(original, "c")
			values = append(values, value)
		}
	}
	if !slices.Equal(values, []int{1, 2, 4, 5}) {
		t.Errorf("visited %v", values)
	}
}
