package link

import (
	"encoding/binary"
	"errors"
	"fmt"
	"unicode/utf8"
)

// fieldWriter appends fields to a buffer. Methods named write… omit a zero value, and
// methods named put… always write the field.
type fieldWriter struct{ buf []byte }

func (w *fieldWriter) writeUint(number, v uint64) {
	if v != 0 {
		w.putUint(number, v)
	}
}

// putUint appends an unsigned integer field, even if v is zero.
func (w *fieldWriter) putUint(number, v uint64) {
	w.buf = binary.AppendUvarint(binary.AppendUvarint(w.buf, number<<1), v)
}

func (w *fieldWriter) writeSigned(number uint64, v int64) { w.writeUint(number, zigzag(v)) }

func (w *fieldWriter) putSigned(number uint64, v int64) { w.putUint(number, zigzag(v)) }

func zigzag(v int64) uint64 { return uint64(v)<<1 ^ uint64(v>>63) }

func (w *fieldWriter) writeBool(number uint64, on bool) {
	if on {
		w.writeUint(number, 1)
	}
}

func (w *fieldWriter) writeString(number uint64, s string) {
	if s != "" {
		w.putBytes(number, []byte(s))
	}
}

// putBytes appends a length-prefixed field, even if b is empty.
func (w *fieldWriter) putBytes(number uint64, b []byte) {
	w.buf = binary.AppendUvarint(binary.AppendUvarint(w.buf, number<<1|1), uint64(len(b)))
	w.buf = append(w.buf, b...)
}

// putRecord appends the fields written by writeFields as one nested field.
func (w *fieldWriter) putRecord(number uint64, writeFields func(*fieldWriter)) {
	var inner fieldWriter
	writeFields(&inner)
	w.putBytes(number, inner.buf)
}

// field is a decoded field, whose value is either an integer or a byte string.
type field struct {
	number  uint64
	value   uint64
	bytes   []byte
	isBytes bool
}

var errTruncatedField = errors.New("a field is truncated")

// nextField decodes one field from b and returns the remaining bytes. Field number 0 is a
// terminator and has no value.
func nextField(b []byte) (f field, rest []byte, err error) {
	tag, n := binary.Uvarint(b)
	if n <= 0 {
		return f, nil, errTruncatedField
	}
	b = b[n:]

	// The tag is twice the field number, plus 1 if the value is a byte string.
	f.number = tag >> 1
	f.isBytes = tag&1 == 1
	if f.number == 0 {
		return f, b, nil
	}

	f.value, n = binary.Uvarint(b)
	if n <= 0 {
		return f, nil, errTruncatedField
	}
	b = b[n:]
	if !f.isBytes {
		return f, b, nil
	}

	length := f.value
	if length > uint64(len(b)) {
		return f, nil, errTruncatedField
	}
	f.bytes = b[:length]
	return f, b[length:], nil
}

// forEachField calls visit for each field in b, up to the end or a terminator, and returns the
// remaining bytes. It returns an error if visit does not read a field, or if a field repeats
// unexpectedly.
func forEachField(b []byte, visit func(f *fieldReader)) (rest []byte, err error) {
	const maxFieldNumber = 63
	var seen uint64 // Bit n is set once field n has been read.
	for len(b) > 0 {
		var f field
		if f, b, err = nextField(b); err != nil {
			return nil, err
		}
		if f.number == 0 {
			return b, nil
		}

		r := fieldReader{field: f}
		visit(&r)
		switch {
		case r.err != nil:
			return nil, r.err
		case f.number > maxFieldNumber || !r.known:
			return nil, fmt.Errorf("unknown field %d: open the link with a newer raftplay", f.number)
		case seen&(1<<f.number) != 0 && !r.repeats:
			return nil, fmt.Errorf("field %d appears twice", f.number)
		}
		seen |= 1 << f.number
	}
	return nil, nil
}

// fieldReader converts the value of one field to the type that the caller expects, and records the
// first error.
type fieldReader struct {
	field
	known   bool
	repeats bool // The caller sets repeats if the field may appear more than once.
	err     error
}

// expectType marks the field as known and checks whether its value is a byte string or an integer.
func (r *fieldReader) expectType(isBytes bool) {
	r.known = true
	if r.isBytes != isBytes && r.err == nil {
		r.err = fmt.Errorf("field %d has the wrong type", r.number)
	}
}

// readUintAtMost returns the field as an unsigned integer and records an error if it exceeds limit.
func (r *fieldReader) readUintAtMost(limit uint64) uint64 {
	r.expectType(false)
	if r.value > limit && r.err == nil {
		r.err = fmt.Errorf("field %d is %d, but the limit is %d", r.number, r.value, limit)
	}
	return r.value
}

func (r *fieldReader) readInt64() int64 {
	r.expectType(false)
	return int64(r.value>>1) ^ -int64(r.value&1)
}

// readInt returns the field as a signed integer and records an error if it overflows an int.
func (r *fieldReader) readInt() int {
	v := r.readInt64()
	if int64(int(v)) != v && r.err == nil {
		r.err = fmt.Errorf("field %d is %d, which is too large", r.number, v)
	}
	return int(v)
}

func (r *fieldReader) readBool() bool { return r.readUintAtMost(1) == 1 }

// readBytes returns the field as a byte string and records an error if it is an integer.
func (r *fieldReader) readBytes() []byte {
	r.expectType(true)
	return r.bytes
}

func (r *fieldReader) readString() string {
	r.expectType(true)
	if !utf8.Valid(r.bytes) && r.err == nil {
		r.err = errors.New("the text is not valid UTF-8")
	}
	return string(r.bytes)
}

// readRecord calls visit for each field nested in this field.
func (r *fieldReader) readRecord(visit func(f *fieldReader)) {
	rest, err := forEachField(r.readBytes(), visit)
	if err == nil && len(rest) > 0 {
		err = errTruncatedField
	}
	if r.err == nil {
		r.err = err
	}
}
