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
	if n.disk != nil {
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
	if kind < reflect.Array || kind == reflect.String || v.IsZero() {
		return
	}
	switch v = reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem(); kind { // NewAt makes a private field writable.
	case reflect.Interface:
		if _, isLogger := v.Interface().(logger); isLogger {
			v.Set(reflect.ValueOf(logger{n}))
		} else {
			v.Set(reflect.ValueOf(n.disk))
		}
	case reflect.Pointer:
		c := reflect.New(v.Type().Elem())
		c.Elem().Set(v.Elem())
		n.unshare(c.Elem())
		v.Set(c)
	case reflect.Slice:
		if t := v.Type(); t == reflect.TypeFor[[]*pb.Entry]() || t == reflect.TypeFor[[]byte]() {
			v.SetCap(v.Len())
		} else {
			v.Set(reflect.AppendSlice(v.Slice3(0, 0, 0), v))
		}
	case reflect.Map:
		c, element := reflect.MakeMapWithSize(v.Type(), v.Len()), reflect.New(v.Type().Elem()).Elem()
		for key, value := range v.Seq2() {
			element.Set(value)
			n.unshare(element)
			c.SetMapIndex(key, element)
		}
		v.Set(c)
	case reflect.Array:
		for i := range v.Len() {
			n.unshare(v.Index(i))
		}
	case reflect.Struct:
		if v.Type().Name() != "MessageState" { // MessageState points to a protocol buffer's type information.
			for i := range v.NumField() {
				n.unshare(v.Field(i))
			}
		}
	}
}
