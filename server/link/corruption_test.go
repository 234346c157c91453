package link

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"strings"
	"testing"

	"raftplay/server/budget"
)

// packFields builds a payload from an arbitrary digest and encoded fields.
func packFields(t testing.TB, digest, fields string) string {
	t.Helper()
	b := append(binary.AppendUvarint(make([]byte, 4), uint64(len(digest))), digest...)
	b, err := deflate(b, []byte(fields))
	if err != nil {
		t.Fatal(err)
	}
	return addChecksum(b)
}

// addChecksum fills in the checksum of b and encodes it as a payload.
func addChecksum(b []byte) string {
	binary.BigEndian.PutUint32(b, crc32.ChecksumIEEE(b[4:]))
	return string(Format) + base64url.EncodeToString(b)
}

// corruptAt returns the payload good with a different character at position at.
func corruptAt(good string, at int) string {
	other := byte('A')
	if good[at] == other {
		other = 'B'
	}
	return good[:at] + string(other) + good[at+1:]
}

// invalidPayload is a payload that Unpack must reject, with a substring of the expected error.
type invalidPayload struct{ name, payload, want string }

func assertRejected(t *testing.T, all []invalidPayload) {
	t.Helper()
	for _, c := range all {
		if _, err := Unpack(c.payload); err == nil || !strings.Contains(err.Error(), c.want) || len(err.Error()) > 600 {
			t.Errorf("%s: %v; want %s", c.name, err, c.want)
		}
	}
}

func TestUnpackRejectsCorruptPayloads(t *testing.T) {
	good := mustPack(t, FromRun(randomRun(t, 3, 40, 1), 5))
	raw, err := base64url.DecodeString(good[1:])
	if err != nil {
		t.Fatal(err)
	}
	assertRejected(t, []invalidPayload{
		{"nothing", "", "the link is empty"},
		{"spaces", good[:10] + " " + good[10:], "invalid link: it may contain only"},
		{"an emoji", "1🙂", "invalid link: it may contain only"},
		{"no format", "x" + good[1:], "unknown link format: links start with 3, but this one starts with x; copy the whole URL again"},
		{"a newer format", "4" + good[1:], "the link has an unsupported version (format 4, but this program uses format 3)"},
		{"an older format", "2" + good[1:], "the link has an unsupported version (format 2,"},
		{"only the format", "3", "the link is incomplete or corrupted: copy the whole URL again"},
		{"half missing", good[:len(good)/2], "the link is incomplete"},
		{"last character missing", good[:len(good)-1], "the link is incomplete"},
		{"altered at its start", corruptAt(good, 1), "corrupted"},
		{"altered in its middle", corruptAt(good, len(good)/2), "corrupted"},
		{"trailing characters", good + "AAAA", "corrupted"},
		{"trailing bytes with a valid checksum", addChecksum(append(bytes.Clone(raw), 1, 2, 3)), "corrupted"},
		{"a digest that is too long", addChecksum([]byte{0, 0, 0, 0, 200, 1, 2, 3}), "corrupted"},
		{"too long", "3" + strings.Repeat("A", MaxPayload), "characters, but the limit is"},
		{"a decompression bomb", packFields(t, "", strings.Repeat(" ", 8<<20)), "the link does not contain a valid run: "},
	})
}

// validDigest is a well-formed encoded digest for test payloads.
const validDigest = "\x0012345678"

func TestUnpackRejectsInvalidFields(t *testing.T) {
	const begin = "\x03\x031.0" // This encodes behavior version 1.0.
	tooMany := strings.Repeat("\x01\x00", MaxActions+1)
	list := func(actions string) string {
		return begin + "\x0d" + string(binary.AppendUvarint(nil, uint64(len(actions)))) + actions
	}
	assertRejected(t, []invalidPayload{
		{"no digest", packFields(t, "", begin), "the link does not contain a valid run: "},
		{"half a digest", packFields(t, validDigest[:5], begin), "the event digest is missing or malformed"},
		{"a decompression bomb", packFields(t, validDigest, strings.Repeat(" ", 8<<20)), "too large when decompressed: the limit is 819200 bytes"},
		{"no behavior version", packFields(t, validDigest, ""), "the link does not contain a valid run: the behavior version is missing"},
		{"a malformed behavior version", packFields(t, validDigest, "\x03\x03a\nb"),
			`the link does not contain a valid run: "a\nb" is not a valid behavior version`},
		{"a malformed behavior version and an unknown field", packFields(t, validDigest, "\x03\x03a\nb\x7e\x01"),
			"the link does not contain a valid run: unknown field 63"},
		{"an unknown field", packFields(t, validDigest, begin+"\x7e\x01"), "unknown field 63: open the link with a newer raftplay"},
		{"an unknown field from another behavior version", packFields(t, validDigest, "\x03\x0299\x0e\x01"),
			"created with behavior version 99, which this program (behavior version 1.0) cannot read"},
		{"a field with a huge number", packFields(t, validDigest, begin+"\xfe\xff\x03\x01"), "unknown field 32767"},
		{"a field twice", packFields(t, validDigest, begin+begin), "field 1 appears twice"},
		{"a truncated field", packFields(t, validDigest, begin+"\x0a"), "a field is truncated"},
		{"a truncated string", packFields(t, validDigest, "\x03\x051"), "a field is truncated"},
		{"a number instead of a string", packFields(t, validDigest, "\x02\x05"), "field 1 has the wrong type"},
		{"a string instead of a number", packFields(t, validDigest, begin+"\x0b\x011"), "field 5 has the wrong type"},
		{"invalid UTF-8", packFields(t, validDigest, "\x03\x01\xff"), "not valid UTF-8"},
		{"a huge cursor", packFields(t, validDigest, begin+"\x0a\xff\xff\xff\xff\x0f"), "field 5 is 4294967295, but the limit is 2147483647"},
		{"trailing data", packFields(t, validDigest, begin+"\x00\x01"), "unexpected data after the end"},
		{"two scenarios", packFields(t, validDigest, begin+"\x07\x01x\x09\x01x"), "both a scenario name and a scenario source"},
		{"many actions", packFields(t, validDigest, list(tooMany)), "actions, which is the limit for a link"},
		{"a new verb", packFields(t, validDigest, list("\x7f\x00")), "action 1: unknown code 127: open the link with a newer raftplay"},
		{"a new policy", packFields(t, validDigest, list("\x18\x1c\x63\x00")), "unknown code 99"},
		{"a new field of an action", packFields(t, validDigest, list("\x01\x00\x01\x7e\x01\x00")), "action 2: unknown field 63"},
		{"a negative message", packFields(t, validDigest, list("\x01\x06\x0d\x00")), "action 1: invalid message ID m-6"},
		{"a node ID out of range", packFields(t, validDigest, list("\x01\x02\x80\x02\x00")), "field 1 is 256, but the limit is 255"},
		{"truncated groups", packFields(t, validDigest, list("\x11\x13\x01\xff\x00")), "a field is truncated"},
	})
}

// Unpack detects every truncation and every change of a single character.
func TestUnpackDetectsEverySingleCharacterChange(t *testing.T) {
	good := mustPack(t, FromRun(randomRun(t, 3, 20, 2), 5))
	for at := range good {
		if _, err := Unpack(good[:at]); err == nil {
			t.Errorf("the payload still opens when truncated to %d characters", at)
		}
		for _, c := range "A9_" {
			if other := good[:at] + string(c) + good[at+1:]; other != good {
				if _, err := Unpack(other); err == nil {
					t.Errorf("the payload still opens with %c at position %d", c, at)
				}
			}
		}
	}
}

// FuzzUnpack checks that any input is either rejected or yields a run that survives a round trip
// through Pack.
func FuzzUnpack(f *testing.F) {
	fields, err := runWithAllFields().encodeFields()
	if err != nil {
		f.Fatal(err)
	}
	f.Add(mustPack(f, runWithAllFields()), string(fields))
	f.Add(packFields(f, validDigest, strings.Repeat(" ", 2*MaxSize)), "")
	if fields, err = runWithComparison().encodeFields(); err != nil {
		f.Fatal(err)
	}
	f.Add(mustPack(f, runWithComparison()), string(fields))
	f.Add("3AAAA", "")
	f.Add("1", "")
	f.Add("🙂", "NaN")
	limits := budget.Limits{Nodes: 5, Entries: 64, Events: 500}
	f.Fuzz(func(t *testing.T, payload, text string) {
		for _, payload := range []string{payload, packFields(t, validDigest, text)} {
			r, err := Unpack(payload)
			if err != nil {
				if err.Error() == "" {
					t.Fatal("the error message is empty")
				}
				continue
			}
			written, err := json.Marshal(r)
			if err != nil {
				t.Fatal(err)
			}
			if again, err := r.Pack(); err == nil {
				same, err := Unpack(again)
				if got, _ := json.Marshal(same); err != nil || !bytes.Equal(got, written) {
					t.Fatalf("%v\n got %s\nwant %s", err, got, written)
				}
			} else if !strings.Contains(err.Error(), "cannot encode") {
				t.Fatal(err)
			}
			if p, err := r.Play(limits); err == nil && (p.Run == nil || p.Cursor > p.Run.Journal().Len()) {
				t.Fatalf("Play succeeded with an invalid outcome: %+v", p)
			}
			if r.Comparison != nil {
				_, _, _ = r.PlayComparison(limits) // It may fail, but must not panic.
			}
		}
	})
}

// BenchmarkOpen1000 measures unpacking and replaying a link with 1,000 actions, which should take a
// few milliseconds.
func BenchmarkOpen1000(b *testing.B) {
	payload := mustPack(b, FromRun(randomRun(b, 5, 1000, 1), 5))
	b.ReportMetric(float64(len(payload)), "characters")
	for b.Loop() {
		r, err := Unpack(payload)
		if err != nil {
			b.Fatal(err)
		}
		if p, err := r.Play(budget.DefaultLimits()); err != nil || p.Divergence != nil {
			b.Fatal(err, p.Divergence)
		}
	}
}
