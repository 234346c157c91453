// Package raft implements one Raft node as a deterministic state machine, following Figure 2 of the
// paper. To find the function for each rule of that figure, see docs/reading-raft.md.
//
// A [Node] processes one input at a time, such as a message or a timeout. After each input,
// [Node.Output] returns the messages to send, the timers to reset, and notes that explain the
// node's decisions. The node has no clock, network, disk or source of randomness. The caller
// supplies all four, so the same inputs always produce the same outputs. Package sim is the usual
// caller.
//
// Every part of the protocol that could be omitted, added or implemented incorrectly is controlled
// by a field of [Rules]. The handlers check safety rules inline, at the step of the paper that the
// rule stands for. The variants of the raftengine library are in raftengine.go.
//
// Citations such as §5.4.1 refer to "In Search of an Understandable Consensus Algorithm (Extended
// Version)" by Ongaro and Ousterhout. Citations marked "diss." refer to Ongaro's dissertation,
// "Consensus: Bridging Theory and Practice".
//
// # Adding a rule
//
//  1. Declare the rule in rule_list.go. Add a field to [Rules], a [RuleID] constant with a value that
//     has never been used, and a row to [RuleList] at the same position as the field. The row's
//     enabled field lists the profiles in which the rule is on. A safety rule normally uses
//     inAllProfiles. It also needs a CorrectAction, a WhyUnsafe, a Lesson, and a WhenOff that names the
//     invariants that its scenario violates.
//  2. Check the field where the protocol makes the decision. If the page shows that handler as
//     pseudocode, check the rule in static/js/model/pseudocode/pseudocode-handlers.js too.
//  3. If the rule has a CorrectAction, demonstrate the bug in scenarios/bugs/NAME.yaml. The scenario
//     must violate no invariant when the rule is set correctly. Write its trace table with
//     go run ./cmd/raftplay verify --update scenarios/bugs/NAME.yaml. Then find a shortest trace with
//     the explore command, and record its length in shortestTraces in modelcheck/bugs_test.go. If the
//     scenario of a safety rule needs other settings, list them in scenarios/bugsettings.
//  4. Run go generate ./... to update the front end's schema, the scenario schema, the table in
//     scenarios/bugs/README.md and the list of numbers in raft/trace/testdata.
//
// Package violation finds root causes by replay, so it needs no code to blame a rule that has a CorrectAction.
// It gives the rule's WhyUnsafe only for an effect that its decision_*.go files mark as breaking the rule.
// Some random tests draw rules from [RuleList], so a new rule also changes their runs.
//
// Earlier behavior versions inherit the new rule's defaults. That is correct if the defaults
// preserve existing behavior, as they do when the rule makes an existing check optional or adds a
// feature that is off. Otherwise the golden tests in package sim fail. In that case, add a behavior
// version in raft/sim/versions.go and revert the setting in the previous version's entry.
//
// Links and scenario files name rules and notes, so a name must not change after its release.
//
// # Adding a message
//
// A new message type needs:
//
//  1. a [MessageType] constant with a number that has never been used
//  2. a row in [MessageKinds]; the tests report any missing fields
//  3. a row in messageHandlers
//  4. the handler, in the file for its feature
//  5. the code that sends the message
//  6. a [NoteCode] constant for each decision that the handler can make
//  7. a row in [NoteKinds] for each of those notes, and its claim in tests/claims/notes.js
//
// If the message carries new data, also add a field to [Message] and a row to [MessageFields]. Then
// run go generate ./... to record the new numbers and to update the front end's schema. The
// simulator, journal, hashes, links, trace table, exports, scenario language and front end need no
// changes. The tests in tests/parity verify this with the message type in message_testonly.go.
//
// # Other tables
//
// Entry kinds ([EntryKinds]) are defined in the same way, and a new kind must use [NamedForm].
// Package trace has similar tables for event kinds and state fields. A new event kind or field must
// also be handled where Go and the front end apply events to a state, and a new event kind needs
// diagram marks and captions. The type checker and the tests report any that are missing.
package raft
