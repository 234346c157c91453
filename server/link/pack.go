package link

import (
	"bytes"
	"cmp"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"regexp"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
)

// These are the size limits of a link. The two branches of a comparison count toward them together.
const (
	// MaxSize limits the uncompressed run, in bytes.
	MaxSize = budget.MaxRunBytes
	// MaxActions equals the limit on the steps of a scenario.
	MaxActions = lang.MaxSteps
	// MaxPayload limits the payload, in characters. It allows for incompressible runs.
	MaxPayload = budget.MaxLinkLength
	// MaxView limits [Run.View], in bytes.
	MaxView = 500
)

// Format is the link format that [Run.Pack] writes and [Unpack] reads. It is the first character of
// a payload.
const Format = '3'

var base64url = base64.RawURLEncoding.Strict()

// Pack encodes the run as a URL-safe payload of letters, digits, "-" and "_". It returns an error
// if the run exceeds [MaxActions] or [MaxSize], has no digest, or contains a value that the format
// cannot represent.
func (r Run) Pack() (string, error) {
	if n := len(r.AllActions()); n > MaxActions {
		return "", r.tooLongError("has %d actions", n, MaxActions)
	}
	if err := r.validateDisplay(); err != nil {
		return "", err
	}

	fields, err := r.encodeFields()
	if err != nil {
		return "", fmt.Errorf("cannot pack the run: %w", err)
	}
	if len(fields) > MaxSize {
		return "", r.tooLongError("takes %d bytes", len(fields), MaxSize)
	}

	if r.Digest == nil {
		return "", errors.New("cannot pack the run: it has no digest")
	}
	digest, err := r.Digest.AppendBinary(nil)
	if err != nil {
		return "", err
	}
	return encodePayload(digest, fields)
}

// encodePayload assembles a payload in the format that the package comment describes.
func encodePayload(digest, fields []byte) (string, error) {
	b := make([]byte, crc32.Size) // The checksum covers all following bytes, so it is filled in last.
	b = binary.AppendUvarint(b, uint64(len(digest)))
	b = append(b, digest...)
	b, err := deflate(b, fields)
	if err != nil {
		return "", err
	}

	binary.BigEndian.PutUint32(b, crc32.ChecksumIEEE(b[crc32.Size:]))
	return string(Format) + base64url.EncodeToString(b), nil
}

// deflate compresses text and appends the result to b.
func deflate(b, text []byte) ([]byte, error) {
	buf := bytes.NewBuffer(b)
	compressor, err := flate.NewWriter(buf, flate.BestCompression)
	if err != nil {
		return nil, err
	}
	if _, err := compressor.Write(text); err != nil {
		return nil, err
	}
	if err := compressor.Close(); err != nil {
		return nil, err
	}
	return buf.Bytes(), nil
}

// tooLongError returns the error for a run that exceeds a limit. The format describes the size and
// contains one %d.
func (r Run) tooLongError(format string, size, limit int) error {
	if r.Comparison != nil {
		return fmt.Errorf("the comparison "+format+", but the limit for a link is %d: close it and share one branch",
			size, limit)
	}
	return fmt.Errorf("the run "+format+", but the limit for a link is %d: "+
		"move the cursor back and share an earlier part", size, limit)
}

// versionPattern matches a well-formed behavior version. Unpack validates the version because it
// appears in messages.
var versionPattern = regexp.MustCompile(`^[0-9A-Za-z.]{1,20}$`)

var payloadPattern = regexp.MustCompile(`^[A-Za-z0-9_-]+$`)

// IsPayload reports whether text looks like a payload of any format, including those that [Unpack]
// rejects. It judges by the length, the first character and the alphabet.
func IsPayload(text string) bool {
	return len(text) > 20 && isFormat(text[0]) && payloadPattern.MatchString(text)
}

// isFormat reports whether c identifies a past, current or future link format.
func isFormat(c byte) bool { return '1' <= c && c <= '9' }

// Unpack decodes a payload. Its errors are meant to be shown to users. Unpack does not check that
// the actions are possible; [Run.Play] does that.
func Unpack(payload string) (Run, error) {
	if err := checkFormat(payload); err != nil {
		return Run{}, err
	}
	b, err := base64url.DecodeString(payload[1:]) // The first character is the format.
	if err != nil {
		return Run{}, errIncomplete
	}

	r, err := decodePayload(b)
	if err != nil {
		return Run{}, explainUnpackError(err, r.BehaviorVersion)
	}
	if err := r.validate(); err != nil {
		return Run{}, explainUnpackError(err, r.BehaviorVersion)
	}
	return r, nil
}

// explainUnpackError turns an error from decoding or validating a run into a message for users. version is the
// link's behavior version, which may be missing or malformed.
func explainUnpackError(err error, version string) error {
	var payloadErr payloadError
	if errors.As(err, &payloadErr) {
		return payloadErr
	}

	latest := sim.LatestVersion().Version
	if versionPattern.MatchString(version) && version != latest {
		return fmt.Errorf("this run was created with behavior version %s, "+
			"which this program (behavior version %s) cannot read: open it with the raftplay that created it (%.300w)",
			version, latest, err)
	}
	return fmt.Errorf("the link does not contain a valid run: %.300w", err)
}

// checkFormat returns an error unless payload has the length, the alphabet and the first character
// of a payload that this program reads.
func checkFormat(payload string) error {
	switch {
	case payload == "":
		return errors.New("the link is empty: copy the whole URL again")
	case len(payload) > MaxPayload:
		return fmt.Errorf("the link has %d characters, but the limit is %d", len(payload), MaxPayload)
	case !payloadPattern.MatchString(payload):
		return errors.New("invalid link: it may contain only A-Z, a-z, 0-9, - and _")
	}

	switch format := payload[0]; {
	case !isFormat(format):
		return fmt.Errorf(
			"unknown link format: links start with %c, but this one starts with %c; copy the whole URL again",
			Format, format)
	case format != Format:
		return fmt.Errorf("the link has an unsupported version (format %c, but this program uses format %c): "+
			"open it with the version of Raftplay that created it", format, Format)
	}
	return nil
}

// validate returns an error if a decoded run has a value that no link may have.
func (r Run) validate() error {
	switch {
	case r.BehaviorVersion == "":
		return errors.New("the behavior version is missing")
	case !versionPattern.MatchString(r.BehaviorVersion):
		return fmt.Errorf("%.20q is not a valid behavior version", r.BehaviorVersion)
	case len(r.Source) > lang.MaxSize:
		return fmt.Errorf("its scenario has %d bytes, but the limit is %d", len(r.Source), lang.MaxSize)
	case r.Scenario != "" && r.Source != "":
		return errors.New("it has both a scenario name and a scenario source")
	case len(r.AllActions()) > MaxActions:
		return fmt.Errorf("its two branches have more than %d actions, which is the limit for a link", MaxActions)
	}
	return r.validateDisplay()
}

// validateDisplay returns an error if the heading, the view or the comparison has a value that no link may have.
func (r Run) validateDisplay() error {
	if len(r.View) > MaxView {
		return fmt.Errorf("the view takes %d bytes, but the limit is %d", len(r.View), MaxView)
	}
	return cmp.Or(r.Heading.Validate(), r.Comparison.validate())
}

// payloadError reports a payload that cannot be decompressed or fails its checksum. Unpack returns
// it without adding context.
type payloadError string

func (d payloadError) Error() string { return string(d) }

const errIncomplete = payloadError("the link is incomplete or corrupted: copy the whole URL again")

var errTooLarge = payloadError(fmt.Sprintf("the link is too large when decompressed: the limit is %d bytes", MaxSize))

// decodePayload decodes the bytes that follow the format. On error, the result still has the behavior
// version if that could be read.
func decodePayload(b []byte) (Run, error) {
	if len(b) < crc32.Size || binary.BigEndian.Uint32(b) != crc32.ChecksumIEEE(b[crc32.Size:]) {
		return Run{}, errIncomplete
	}
	b = b[crc32.Size:]

	digestLength, n := binary.Uvarint(b)
	if n <= 0 || digestLength > uint64(len(b)-n) {
		return Run{}, errIncomplete
	}
	b = b[n:]
	var digest trace.Digest
	if err := digest.UnmarshalBinary(b[:digestLength]); err != nil {
		return Run{}, err
	}

	fields, err := inflate(b[digestLength:])
	if err != nil {
		return Run{}, err
	}
	r, err := decodeFields(fields)
	r.Digest = &digest
	return r, err
}

// inflate decompresses b, which must be exactly one DEFLATE stream that holds at most [MaxSize] bytes.
func inflate(b []byte) ([]byte, error) {
	compressed := bytes.NewReader(b)

	// One byte past the limit reveals an oversized run without decompressing all of it.
	text, err := io.ReadAll(io.LimitReader(flate.NewReader(compressed), MaxSize+1))
	if len(text) > MaxSize {
		return nil, errTooLarge
	}
	if err != nil || compressed.Len() > 0 {
		return nil, errIncomplete
	}
	return text, nil
}
