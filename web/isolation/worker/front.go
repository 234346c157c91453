package worker

import (
	"encoding/gob"
	"net/rpc"

	"github.com/xtaci/smux"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/storage"
	"raftplay/web/isolation/wire"
)

// front calls the procedures that the front offers.
type front struct{ client *rpc.Client }

func (f front) call(method string, args, reply any) error {
	return f.client.Call(wire.HostService+"."+method, args, reply)
}

// loadLesson is a [backend.LessonLoader] that asks the front for the lesson. A failed call means that the front is
// gone.
func (f front) loadLesson(member fairshare.Owner, name string) (source string, err error) {
	var reply wire.StoredLesson
	if err := f.call("LoadLesson", wire.StoredLesson{Member: member, Name: name}, &reply); err != nil {
		return "", access.ErrRestarting
	}
	if reply.Err != nil {
		return "", reply.Err
	}
	return reply.Source, nil
}

// links saves and loads short links through the front, which applies the limits.
type links struct{ front front }

func (l links) Save(owner fairshare.Owner, payload string) (id string, err error) {
	reply, err := l.call("SaveLink", wire.ShortLink{Owner: owner, Payload: payload})
	return reply.ID, err
}

func (l links) Load(id string) (payload string, err error) {
	reply, err := l.call("LoadLink", wire.ShortLink{ID: id})
	return reply.Payload, err
}

// call calls one of the front's procedures for short links. A failed call means that the front is gone.
func (l links) call(method string, link wire.ShortLink) (reply wire.ShortLink, err error) {
	if err := l.front.call(method, link, &reply); err != nil {
		return reply, api.Errorf(api.LimitReached, "the server is restarting; try again in a moment")
	}
	if reply.Err != nil {
		return reply, reply.Err
	}
	return reply, nil
}

// store is the part of the front's store that a hub uses. Package storage documents its methods.
type store struct {
	front front
	mux   *smux.Session
	reads chan struct{} // semaphore for calls of the front's Read
}

// maxReads limits this worker's concurrent reads, because the front must buffer each reply
// until the worker receives it.
const maxReads = 4

// call calls a method of the front's store. If the front is gone, it returns [storage.ErrClosed] and a reply whose
// position is unchanged.
func (s store) call(method string, args wire.StoreArgs) (reply wire.StoreReply, err error) {
	if err := s.front.call(method, args, &reply); err != nil {
		return wire.StoreReply{At: args.At}, storage.ErrClosed
	}
	if reply.Err != nil {
		return reply, reply.Err
	}
	return reply, nil
}

func (s store) Create(id, owner string, head []byte) error {
	_, err := s.call("Create", wire.StoreArgs{ID: id, Owner: owner, Data: head})
	return err
}

func (s store) Append(id string, at *storage.Position, entry []byte) error {
	reply, err := s.call("Append", wire.StoreArgs{ID: id, At: *at, Data: entry})
	*at = reply.At
	return err
}

// Read is [storage.Store.Read]. It tries a remote procedure call first, and uses a stream only for a large result.
func (s store) Read(id string, from *storage.Position) (head []byte, entries [][]byte, err error) {
	args := wire.StoreArgs{ID: id, At: *from}
	s.reads <- struct{}{} // This semaphore limits the replies that the front must buffer.
	reply, err := s.call("Read", args)
	<-s.reads

	if reply.IsTooLarge {
		reply, err = s.readLarge(args)
	}
	*from = reply.At
	return reply.Head, reply.Entries, err
}

// readLarge repeats a read whose result was too large for a call.
func (s store) readLarge(args wire.StoreArgs) (wire.StoreReply, error) {
	stream, err := s.mux.Open()
	if err != nil {
		return wire.StoreReply{At: args.At}, storage.ErrClosed
	}
	defer stream.Close()

	_ = gob.NewEncoder(stream).Encode(wire.HostRequest{Read: &args}) // The next read reveals a failure.
	reply, err := wire.ReadLargeReply(stream)
	switch {
	case err != nil:
		return wire.StoreReply{At: args.At}, storage.ErrClosed
	case reply.Err != nil:
		return reply, reply.Err
	}
	return reply, nil
}

func (s store) Touch(ids ...string) error {
	_, err := s.call("Touch", wire.StoreArgs{IDs: ids})
	return err
}

func (s store) Delete(id string) error {
	_, err := s.call("Delete", wire.StoreArgs{ID: id})
	return err
}

func (s store) Stats() (storage.Stats, error) {
	reply, err := s.call("Stats", wire.StoreArgs{})
	return reply.Stats, err
}

func (s store) ExchangePresence(id string, data []byte) (others [][]byte, err error) {
	reply, err := s.call("ExchangePresence", wire.StoreArgs{ID: id, Data: data})
	return reply.Entries, err
}

// Watch reports that the store is shared, so that a copy of a session catches up before each use. It never
// calls back, because a replay must belong to a request. The front sends [wire.OpSync] instead.
func (store) Watch(func(id string)) bool { return true }
