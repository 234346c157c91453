package raft

import "strconv"

// RequestID identifies a client request by its client and its serial number, which starts at 1 (§8:
// "clients assign unique serial numbers to every command"). A retry has the same ID. The zero value
// means no request.
type RequestID uint32

// serialBits is the number of low bits in a RequestID that hold the serial number. The high bits
// hold the client, so the first client's IDs equal its serial numbers.
const serialBits = 24

// NewRequestID returns the ID of the client's nth request.
func NewRequestID(client NodeID, n uint32) RequestID {
	return RequestID(client-Client)<<serialBits | RequestID(n)
}

// Client returns the address of the client that sent the request.
func (s RequestID) Client() NodeID { return Client + NodeID(s>>serialBits) }

// Number returns the request's serial number, starting at 1.
func (s RequestID) Number() uint32 { return uint32(s & (1<<serialBits - 1)) }

// String returns "3" for the first client's third request, and "C-2/3" for the second client's.
func (s RequestID) String() string {
	number := strconv.FormatUint(uint64(s.Number()), 10)
	if client := s.Client(); client != Client {
		return client.String() + "/" + number
	}
	return number
}
