package raft

import (
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
	"unicode"
)

// MaxCommandBytes is the maximum length of a client command in bytes.
const MaxCommandBytes = 80

// Pair is one key of the state machine and its value.
type Pair struct{ Key, Value string }

// CachedResponse is the result of an applied request. It is stored so that a retry can be answered
// without applying the command again (§8).
type CachedResponse struct {
	Serial RequestID
	Result string
}

// StateMachine is the replicated state machine, a small key-value store with counters. Its state
// depends only on the commands applied. [StateMachine.Clone] is cheap, because the contents are
// copied on write.
type StateMachine struct {
	// pairs holds the keys and values, sorted by key. The slice is copied before the first change in each step.
	pairs            []Pair
	ownsPairs        bool // pairs is not shared, so it may be modified in place
	responses        []CachedResponse
	responsesEvicted bool // cached responses were discarded during the current step
	// sessions lists the client sessions, least recently used first. The slice is copied before each change.
	sessions []session
	// jointRequest is the request that started the membership change if the last applied
	// configuration is a joint one, and 0 otherwise. It is part of a snapshot, so that a leader can
	// respond to and deduplicate the request after the joint entry has been compacted.
	jointRequest RequestID
	digest       uint64 // hash of all applied commands and cached request IDs, in order
}

// NewStateMachine returns a state machine with the given contents, which it never modifies. The pairs
// must be sorted by key, and the responses by request ID.
func NewStateMachine(pairs []Pair, responses []CachedResponse) StateMachine {
	return StateMachine{pairs: pairs, responses: slices.Clip(responses)}
}

// commandArity maps each command verb to its number of arguments.
var commandArity = map[string]int{"set": 2, "add": 2, "get": 1, "delete": 1, "fail": 1}

// CheckCommand validates a client command. The error describes the problem and the accepted syntax.
func CheckCommand(command string) error {
	if len(command) > MaxCommandBytes {
		return fmt.Errorf("the command is %d bytes long; the limit is %d", len(command), MaxCommandBytes)
	}
	for _, r := range command {
		if !unicode.IsPrint(r) || r == '\ufffd' {
			return fmt.Errorf("the command %q contains an unprintable character", command)
		}
	}

	switch {
	case IsMembershipCommand(command):
		return checkMembershipCommand(command)
	case command == Register:
		return nil
	default:
		return checkStoreCommand(command)
	}
}

// commandUsage tells the author of an unknown command which commands exist.
const commandUsage = `use "set KEY VALUE", "add KEY NUMBER", "get KEY", "delete KEY" or "fail REASON"; ` +
	`to change membership, use "join N-4", "leave N-1" or "members N-1 N-2 N-4"; ` +
	`for learners, use "learner N-4", "promote N-4" or "demote N-3"`

// checkStoreCommand validates the verb and the arguments of a command for the key-value store.
func checkStoreCommand(command string) error {
	// A valid command has at most a verb, a key and a value. Any further words are only counted.
	var words [3]string
	wordCount := 0
	for word := range strings.FieldsSeq(command) {
		if wordCount < len(words) {
			words[wordCount] = word
		}
		wordCount++
	}

	verb := words[0]
	arity, known := commandArity[verb]
	if !known || wordCount != 1+arity {
		return fmt.Errorf("unknown command %q: %s", command, commandUsage)
	}

	if verb == "add" {
		amount := words[2]
		if _, err := strconv.ParseInt(amount, 10, 64); err != nil {
			return fmt.Errorf("add requires an integer, not %q", amount)
		}
	}
	return nil
}

// Apply executes a command and returns its result. An invalid command changes nothing and returns
// an error text. Journal hashes cover the results, so their wording must not change.
func (s *StateMachine) Apply(command string) (result string) {
	s.digest = MixString(s.digest, command)

	verb, arguments, _ := strings.Cut(strings.TrimLeft(command, " "), " ")
	key, value, _ := strings.Cut(strings.TrimSpace(arguments), " ")
	value = strings.TrimSpace(value)

	switch verb {
	case "get":
		stored, found := s.Get(key)
		if !found {
			return key + " is not set"
		}
		return key + " = " + stored
	case "set":
		s.put(key, value)
		return key + " = " + value
	case "add":
		return s.add(key, value)
	case "delete":
		if _, found := s.Get(key); !found {
			return key + " is not set"
		}
		s.remove(key)
		return key + " deleted"
	case "fail": // This simulates a command that commits but fails in the state machine.
		return "failed: " + key
	default:
		return "unknown command"
	}
}

// add adds the decimal integer amount to the counter key, which starts at 0. It returns a result such
// as "x = 3", or an error text.
func (s *StateMachine) add(key, amount string) string {
	sum, err := strconv.ParseInt(amount, 10, 64)
	if err != nil {
		return "not a number: " + amount
	}
	if stored, found := s.Get(key); found {
		counter, err := strconv.ParseInt(stored, 10, 64)
		if err != nil {
			return key + " holds no number: " + stored
		}
		sum += counter
	}

	// The stored value is a substring of the result, so the two need only one allocation.
	const suffixBytes = 32 // This is enough for " = " and any int64.
	text := make([]byte, 0, MaxCommandBytes+suffixBytes)
	text = append(text, key...)
	text = append(text, " = "...)
	valueStart := len(text)
	result := string(strconv.AppendInt(text, sum, 10))

	s.put(key, result[valueStart:])
	return result
}

// ApplyToKey applies command to a store that contains only the given key and value, and returns the
// key's new value and the command's result. An empty value means that the key is not set.
func ApplyToKey(key, value, command string) (after, result string) {
	s := StateMachine{ownsPairs: true}
	if value != "" {
		s.pairs = []Pair{{key, value}}
	}
	result = s.Apply(command)
	after, _ = s.Get(key)
	return after, result
}

// Read executes a read-only command without changing the state machine's digest.
func (s *StateMachine) Read(command string) (result string) {
	read := *s
	return read.Apply(command)
}

// Get returns the value of a key.
func (s *StateMachine) Get(key string) (value string, found bool) {
	if i, found := s.find(key); found {
		return s.pairs[i].Value, true
	}
	return "", false
}

// Pairs returns all keys and values, sorted by key. The caller must not modify the result.
func (s *StateMachine) Pairs() []Pair { return s.pairs }

// Responses returns the cached responses, sorted by request ID. The caller must not modify the
// result.
func (s *StateMachine) Responses() []CachedResponse { return s.responses }

// ResponsesEvicted reports whether the last input discarded any cached responses.
func (s *StateMachine) ResponsesEvicted() bool { return s.responsesEvicted }

// CachedResult returns the result of the request if it has already been applied (§8: "the state
// machine tracks the latest serial number").
func (s *StateMachine) CachedResult(serial RequestID) (result string, found bool) {
	i := s.responseIndex(serial)
	if i < len(s.responses) && s.responses[i].Serial == serial {
		return s.responses[i].Result, true
	}
	return "", false
}

// responseIndex returns the position of the first cached response whose request ID is at least serial.
func (s *StateMachine) responseIndex(serial RequestID) int {
	return sort.Search(len(s.responses), func(i int) bool { return s.responses[i].Serial >= serial })
}

// CacheResult stores the result of a request for [StateMachine.CachedResult].
func (s *StateMachine) CacheResult(serial RequestID, result string) {
	s.digest = Mix(s.digest, uint64(serial))

	response := CachedResponse{Serial: serial, Result: result}
	count := len(s.responses)
	sortsLast := count == 0 || s.responses[count-1].Serial < serial
	if sortsLast {
		s.responses = append(s.responses, response)
		return
	}

	// Clones share the existing responses, so an insertion needs a copy.
	i := s.responseIndex(serial)
	grown := make([]CachedResponse, 0, count+1)
	grown = append(grown, s.responses[:i]...)
	grown = append(grown, response)
	s.responses = append(grown, s.responses[i:]...)
}

// markShared records that the pairs may now be shared, so that the next change copies them first.
func (s *StateMachine) markShared() {
	if s.ownsPairs { // Avoid a needless write, because several goroutines may clone the same state machine.
		s.ownsPairs = false
	}
}

// Clone returns a copy that shares the contents. Changes to either state machine do not affect the
// other.
func (s *StateMachine) Clone() StateMachine {
	s.markShared()
	c := *s
	c.responses = s.responses[:len(s.responses):len(s.responses)]
	return c
}

func (s *StateMachine) find(key string) (int, bool) {
	return sort.Find(len(s.pairs), func(i int) int { return strings.Compare(key, s.pairs[i].Key) })
}

// put sets key to value. It keeps the pairs sorted, and never modifies a slice that may be shared.
func (s *StateMachine) put(key, value string) {
	i, found := s.find(key)
	if found {
		if !s.ownsPairs {
			s.pairs = slices.Clone(s.pairs)
			s.ownsPairs = true
		}
		s.pairs[i].Value = value
		return
	}

	grown := make([]Pair, 0, len(s.pairs)+1)
	grown = append(grown, s.pairs[:i]...)
	grown = append(grown, Pair{Key: key, Value: value})
	s.pairs = append(grown, s.pairs[i:]...)
}

func (s *StateMachine) remove(key string) {
	i, _ := s.find(key)
	left := make([]Pair, 0, len(s.pairs)-1)
	s.pairs = append(append(left, s.pairs[:i]...), s.pairs[i+1:]...)
}
