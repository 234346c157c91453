package kv

import (
	"slices"
	"strings"
)

// Database is an ordered, transactional key-value database whose keys are printable ASCII and
// do not end with a slash. A path selects the item with that key or, if the path ends with a slash,
// all items whose keys start with it.
type Database interface {
	// Transact runs a serializable transaction. It calls do once, and then applies the writes that
	// do returns, in order. If Transact returns an error, it has written nothing, and the results
	// of scan were not valid. do must not block except in scan.
	Transact(do func(scan Scanner) []Write) error
	// Broadcast sends a message to the listeners of all other connections to the database.
	Broadcast(message string)
	// Listen registers onMessage for the broadcasts of other connections, and reports whether the
	// database can have other connections.
	Listen(onMessage func(message string)) bool
	// Close releases the connection.
	Close()
}

// Scanner returns the items that path selects, in key order. The caller must not modify their
// values.
type Scanner func(path string) []Item

// Item is a key and its value.
type Item struct {
	Key   string
	Value []byte
}

// Write stores an item. If Delete is set, it instead removes the items that the path Key selects.
type Write struct {
	Item
	Delete bool
}

// memory is a Database that holds its items in a sorted slice. It is not safe for concurrent use.
type memory struct{ items []Item }

func (m *memory) Transact(do func(Scanner) []Write) error {
	m.apply(do(m.scan))
	return nil
}

func (*memory) Broadcast(string)         {}
func (*memory) Listen(func(string)) bool { return false }
func (*memory) Close()                   {}

// search returns the index at which key is or belongs, and whether it is present.
func (m *memory) search(key string) (int, bool) {
	compareKey := func(item Item, key string) int { return strings.Compare(item.Key, key) }
	return slices.BinarySearchFunc(m.items, key, compareKey)
}

// span returns the range of the items that path selects.
func (m *memory) span(path string) (start, end int) {
	last, _ := LastKey(path)
	start, _ = m.search(path)
	end, found := m.search(last)
	if found {
		end++
	}
	return start, end
}

// LastKey returns the inclusive upper bound of the keys that path selects, and reports whether path
// can select more than one.
func LastKey(path string) (last string, isRange bool) {
	if strings.HasSuffix(path, "/") {
		return path + "\x7f", true
	}
	return path, false
}

func (m *memory) scan(path string) []Item {
	start, end := m.span(path)
	return slices.Clone(m.items[start:end])
}

// replace replaces the items that path selects.
func (m *memory) replace(path string, items []Item) {
	start, end := m.span(path)
	m.items = slices.Replace(m.items, start, end, items...)
}

// apply performs writes in order, and keeps the items sorted by key.
func (m *memory) apply(writes []Write) {
	for _, w := range writes {
		switch i, found := m.search(w.Key); {
		case w.Delete:
			m.replace(w.Key, nil)
		case found:
			m.items[i] = w.Item
		default:
			m.items = slices.Insert(m.items, i, w.Item)
		}
	}
}
