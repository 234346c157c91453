package etcd

import (
	"reflect"
	"slices"
	"unsafe"

	pb "go.etcd.io/raft/v3/raftpb"

	"raftplay/raft/nodeproto"
)

// tickHeartbeat is the function that RawNode.Tick calls on a leader. A clone cannot call Tick, which
// goes through a closure that is bound to the original node.
//
//go:linkname tickHeartbeat go.etcd.io/raft/v3.(*raft).tickHeartbeat
func tickHeartbeat(raft unsafe.Pointer)

// Clone returns an independent copy of the node. The library cannot copy its state, so Clone does
// that by reflection. It only reads n, so several goroutines may call it at once.
func (n *node) Clone() nodeproto.Node {
	c := *n
	if n.disk != nil { // A node that has not been started has nothing else to copy.
		// The disk comes first, because unshare points the library's storage at c.disk.
		c.disk = new(*n.disk)
		c.disk.log.Entries = slices.Clip(c.disk.log.Entries)
		c.unshare(reflect.ValueOf(&c.disk.MemoryStorage).Elem())
		c.unshare(reflect.ValueOf(&c.raft).Elem())
	}
	return &c
}

// unshare replaces the mutable memory that the addressable value v refers to with a copy that belongs
// to n. The library never modifies the log entries, queued messages and bytes that its slices hold.
func (n *node) unshare(v reflect.Value) {
	kind := v.Kind()
	isScalar := kind < reflect.Array || kind == reflect.String // The kinds before Array are Booleans and numbers.
	if isScalar || v.IsZero() {
		return
	}

	v = reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem() // NewAt makes a private field writable.
	switch kind {
	case reflect.Interface:
		// The library's interfaces hold either the logger or the disk, and n has its own of each.
		if _, isLogger := v.Interface().(logger); isLogger {
			v.Set(reflect.ValueOf(logger{n}))
		} else {
			v.Set(reflect.ValueOf(n.disk))
		}
	case reflect.Pointer:
		clone := reflect.New(v.Type().Elem())
		clone.Elem().Set(v.Elem())
		n.unshare(clone.Elem())
		v.Set(clone)
	case reflect.Slice:
		unshareSlice(v)
	case reflect.Map:
		n.unshareMap(v)
	case reflect.Array:
		for i := range v.Len() {
			n.unshare(v.Index(i))
		}
	case reflect.Struct:
		if isProtobufMetadata(v) {
			return
		}
		for i := range v.NumField() {
			n.unshare(v.Field(i))
		}
	}
}

// unshareSlice replaces the settable slice v with a shallow copy. The library never modifies log
// entries and bytes, so their slices only lose the spare capacity that an append would write to.
func unshareSlice(v reflect.Value) {
	isAppendOnly := v.Type() == reflect.TypeFor[[]*pb.Entry]() || v.Type() == reflect.TypeFor[[]byte]()
	if isAppendOnly {
		v.SetCap(v.Len())
		return
	}

	empty := v.Slice3(0, 0, 0) // Without capacity, appending allocates a new array.
	v.Set(reflect.AppendSlice(empty, v))
}

// unshareMap replaces the settable map v with a copy whose values belong to n.
func (n *node) unshareMap(v reflect.Value) {
	clone := reflect.MakeMapWithSize(v.Type(), v.Len())

	// A map's values are not addressable, so each passes through this variable.
	element := reflect.New(v.Type().Elem()).Elem()
	for key, value := range v.Seq2() {
		element.Set(value)
		n.unshare(element)
		clone.SetMapIndex(key, element)
	}
	v.Set(clone)
}

// isProtobufMetadata reports whether v is the struct that points to a protocol buffer's type information.
func isProtobufMetadata(v reflect.Value) bool { return v.Type().Name() == "MessageState" }
