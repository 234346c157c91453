package monitor

// table is a map whose copies are independent and share their memory. It is a digital search tree (Knuth, volume 3,
// §6.3) that branches on the low bits of a key first, so it is balanced both for hashes and for consecutive numbers.
type table[V any] struct {
	root *tableNode[V]
	len  int
}

// tableNode is immutable once a table refers to it.
type tableNode[V any] struct {
	key      uint64
	value    V
	children [2]*tableNode[V]
}

// lookUp returns the value of key and whether the table has that key.
func (t table[V]) lookUp(key uint64) (value V, found bool) {
	// At each level, the next lowest bit of the key selects the child.
	n := t.root
	for path := key; n != nil; path >>= 1 {
		if n.key == key {
			return n.value, true
		}
		n = n.children[path&1]
	}
	return value, false
}

// at returns the value of key, or the zero value.
func (t table[V]) at(key uint64) V {
	value, _ := t.lookUp(key)
	return value
}

// set stores the value of key. It copies the nodes on the way to that key.
func (t *table[V]) set(key uint64, value V) {
	// At each level, the next lowest bit of the key selects the child.
	slot := &t.root
	for path := key; *slot != nil; path >>= 1 {
		copied := **slot // Other tables may share the original.
		*slot = &copied
		if copied.key == key {
			copied.value = value
			return
		}
		slot = &copied.children[path&1]
	}

	*slot = &tableNode[V]{key: key, value: value}
	t.len++
}

// all yields every key and its value.
func (t table[V]) all(yield func(uint64, V) bool) { t.root.visit(yield) }

// visit yields the subtree of n, and returns false if yield has stopped the iteration.
func (n *tableNode[V]) visit(yield func(uint64, V) bool) bool {
	if n == nil {
		return true
	}
	return yield(n.key, n.value) && n.children[0].visit(yield) && n.children[1].visit(yield)
}
