package site

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
)

// These values come from the binary format of WebAssembly (Core Specification, chapter 5).
const (
	wasmHeader    = "\x00asm\x01\x00\x00\x00"
	dataSectionID = 11
	segmentPrefix = "\x00\x41" // an active segment of memory 0, whose address is an i32.const
	endOpcode     = 0x0b
)

var errUnexpectedModule = errors.New("the Go linker wrote a WebAssembly module in an unexpected format")

// mergeDataSegments returns a module that has the same initial memory as module, in one data segment.
// The Go linker omits runs of zeros by writing up to 100,000 segments, but their addresses compress
// worse than the zeros do.
//
// The function parses the module itself because no Go library fits: wabin has not changed since 2023,
// wazero's decoder is internal, and watgo would also decode and encode all the code.
func mergeDataSegments(module []byte) ([]byte, error) {
	rest, hasHeader := bytes.CutPrefix(module, []byte(wasmHeader))
	if !hasHeader {
		return nil, errUnexpectedModule
	}

	// Each section is a one-byte ID followed by a vector of bytes.
	for len(rest) > 0 {
		sectionID := rest[0]
		content, after, isComplete := cutVector(rest[1:])
		if !isComplete {
			return nil, errUnexpectedModule
		}
		if sectionID == dataSectionID {
			before := module[:len(module)-len(rest)]
			memory, err := decodeMemory(content)
			return slices.Concat(before, encodeDataSection(memory), after), err
		}
		rest = after
	}
	return nil, errUnexpectedModule
}

// encodeDataSection returns a data section, including its ID and size, whose only segment holds all of memory.
func encodeDataSection(memory []byte) []byte {
	const segmentCount, address = 1, 0
	content := slices.Concat([]byte{segmentCount}, []byte(segmentPrefix), []byte{address, endOpcode})
	content = appendVector(content, memory)
	return appendVector([]byte{dataSectionID}, content)
}

// decodeMemory returns the memory that a data section initializes, up to the end of its highest segment.
func decodeMemory(section []byte) (memory []byte, err error) {
	_, rest := cutUvarint(section) // The number of segments is redundant.
	for len(rest) > 0 {
		// A segment consists of the prefix, an address, the end opcode and a vector of bytes.
		segment, hasPrefix := bytes.CutPrefix(rest, []byte(segmentPrefix))
		address, segment := cutUvarint(segment) // A positive signed number decodes like an unsigned one.
		segment, hasEnd := bytes.CutPrefix(segment, []byte{endOpcode})
		data, next, isComplete := cutVector(segment)
		if !hasPrefix || !hasEnd || !isComplete {
			return nil, errUnexpectedModule
		}

		if missing := int(address) + len(data) - len(memory); missing > 0 {
			memory = append(memory, make([]byte, missing)...)
		}
		copy(memory[address:], data)
		rest = next
	}
	return memory, nil
}

// cutUvarint splits b after its leading varint. If that is invalid, it returns 0 and all of b.
func cutUvarint(b []byte) (value uint64, rest []byte) {
	value, size := binary.Uvarint(b)
	return value, b[max(size, 0):]
}

// cutVector splits b after a sequence of bytes that is preceded by its length.
func cutVector(b []byte) (content, rest []byte, ok bool) {
	length, size := binary.Uvarint(b)
	if size <= 0 || length > uint64(len(b)-size) {
		return nil, nil, false
	}
	return b[size:][:length], b[size:][length:], true
}

func appendVector(b, content []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(content))), content...)
}
