// Package link encodes a run as a compact, URL-safe payload for sharing. A payload holds the
// configuration, the actions, the cursor, and a digest of the resulting events.
//
// To share a run, call [FromRun] and [Run.Pack]. To open a link, call [Unpack] and [Run.Play].
//
// A payload can also hold the sender's [Heading], the page's view, and a second branch to show beside
// the run. [Run.Play] ignores that branch, and [Run.PlayComparison] plays both.
//
// A payload refers to a built-in scenario by name, and holds the source of any other scenario that
// may be shared. The source has at most [raftplay/scenarios/lang.MaxSize] bytes and no name, so it cannot
// pose as a built-in scenario.
//
// If the nodes ran another program, the payload also holds their replies, so that it plays on a
// server that lacks the program. Such a run cannot be extended there. See [Run.PlayLive].
//
// # Compatibility
//
// A link from a release must open in all later releases. The first character of a payload is its
// format, which is "3" since release 1.0. Adding a field does not need a new format.
//
// The settings in a link are relative to the profiles and defaults of its behavior version;
// see [raftplay/raft/sim.BehaviorVersions]. If the current version replays the run differently,
// [Run.Play] still plays it and reports the divergence. The digest ignores text, and locates the
// divergence to within a few events.
//
// # Format
//
// The character "3" is followed by these bytes in base64url:
//
//	4 bytes   the CRC-32 (IEEE) of all following bytes, big-endian
//	uvarint   the length of the digest
//	bytes     the digest, as encoded by trace.Digest
//	the rest  the fields of the run, compressed with DEFLATE
//
// Each field starts with a uvarint tag, which is twice the field number, plus 1 if the value
// is a byte string. The value is a uvarint (zigzag-encoded if signed), or a uvarint length and
// that many bytes. Fields may appear in any order, and most are omitted when zero. A field
// number must never change or be reused. Message IDs are delta-encoded to help compression.
package link
