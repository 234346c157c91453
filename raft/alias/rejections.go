package alias

import (
	"fmt"
	"regexp"
	"strings"
)

// A rewording pairs the format string of an error with its wording in earlier releases.
type rewording struct {
	// current is the format string as it appears in the source code.
	current string
	// former receives the already formatted arguments of current, so it uses only the %s verb.
	former string
}

// rejections lists the reworded errors that a scenario step can be rejected with. Scenario files
// quote parts of these errors in "rejected" expectations. When you reword such an error, update
// its row here, or add a row if it has none.
var rejections = []rewording{
	{"the title is %d bytes long: the maximum is %d", "the title has %s bytes: it may have %s"},
	{"the title %q must be a single line without leading or trailing spaces", "the title %s is not one line of text, without spaces at its ends"},
	{"the partition has %d groups: the maximum is %d", "there are %s groups: there may be %s"},
	{"hold is %q: it must be request, response or both", "hold is %s: it must be request, answer or both"},
	{"policy, until and order are only allowed in the %q action", "a policy, its condition and its order belong to the action %s"},
	{"the network settings are missing", "the settings are missing"},
	{"the section title is missing", "the title is missing"},
	{"message m%d is no longer pending: it was already delivered, lost or dropped", "message m%s is no longer waiting: it was handled, lost or dropped"},
	{"there is no message m%d: the latest message is m%d", "there is no message m%s: the last one is m%s"},
	{"message m%d is held on a cut link: reconnect the link from %s to %s first", "message m%s is held at a cut link: mend the link from %s to %s first"},
	{"message m%d is not delayed or held", "message m%s is not held back"},
	{"message m%d is a response to a client, which cannot be duplicated", "message m%s is an answer to the client: only requests can be repeated"},
	{"message m%d cannot be delayed: it is still in the outbox of %s", "message m%s has not been sent yet: it waits in the outbox of %s anyway"},
	{"message m%d is already held on a cut link", "message m%s is held at a cut link already"},
	{"the delay is %d ms: it must be 1 to 600000 ms, or 0 to hold the message until it is released", "a message can be delayed by 1 to 600000 ms, or by 0 until it is released, not by %s"},
	{"message m%d cannot be moved behind m%d: they must be two different messages in the same queue", "message m%s cannot be put behind m%s: they do not wait in the same queue"},
	{"%s is already a follower", "%s is a follower already"},
	{"%s is already running", "%s is running already"},
	{"%s is running: crash it before wiping its disk", "%s is running: crash it before its disk is wiped"},
	{"%s is not a leader: only a leader can send heartbeats", "%s is no leader: only a leader sends heartbeats"},
	{"%s cannot send a heartbeat to itself", "%s sends no heartbeat to itself"},
	{"cannot keep %d unflushed writes: %s has %d", "there are not %s writes of %s that wait for its disk, but %s"},
	{"the edit is empty: set a term or a vote, change the log, or clear a queue", "nothing to change is given: a term, a vote, where to cut the log, or a queue to empty"},
	{"currentTerm is %d: the maximum is 1000000", "currentTerm can be at most 1000000, not %s"},
	{"invalid log edit: %w", "edit of the log: %s"},
	{"cannot append %d entries: the maximum per edit is %d", "there are %s entries: %s can be put into it at once"},
	{"an entry of term %d cannot be in the log of a node in term %d: set the node's term too", "an entry of term %s cannot be in the log of a node of term %s: give the node a term, too"},
	{"an entry of term %d cannot follow an entry of term %d", "an entry of term %s cannot follow one of term %s"},
	{"there is no client %d: the clients are C-1 to C-%d", "there is no client %s: there are C-1 to C-%s"},
	{"%s has no request %d: it has sent %d so far", "the %[1]s has sent %[3]s requests: there is no number %[2]s"},
	{"%s is no longer waiting for a response to request %d", "the %s no longer waits for an answer to its request %s"},
	{"the timers are already %s", "the timers are %s already"},
	{"%s has nothing to flush: its disk is not buffered, so writes are durable immediately", "the disk of %s is fast: all that it writes is there at once"},
	{"%s has no unflushed writes", "all that %s has written is on its disk"},
	{"there is no unflushed write %d: %s has %d", "there is no write %[1]s: %[3]s of %[2]s wait for its disk"},
	{"the links are already in the requested state", "every link is as you want it already"},
	{"group %d must list one or more nodes from N-1 to N-%d", "group %s must name nodes from N-1 to N-%s"},
	{"a partition needs at least one group of nodes", "at least one group of nodes is needed"},
	{"%s has no applied entries to include in a snapshot: %s", "%s has applied nothing that a snapshot could cover: %s"},
	{"its log has no committed entries", "its log is empty, or nothing in it is committed"},
	{"its current snapshot already covers them all", "the one that it has covers all"},
	{"%s is not a leader: only a leader can transfer leadership", "%s is no leader: only a leader can hand its office over"},
	{"%s is already the leader", "%s leads already"},
	{"%s is not a voter, so it cannot become leader", "%s is no voter, and cannot lead"},
	{"%s cannot request its own membership change without the rule nodesRequestMembership: have a client send %q to the leader", "%s asks nobody for itself under these rules: let a client ask a leader for %s"},
	{`there is no leader for %s to contact: specify a node with "to"`, "nobody leads whom %s could ask: name a server with to"},
	{"%s cannot send a membership request to itself", "%s cannot ask itself"},
	{"cannot add %s yet: the next new node must be %s", "there is no %s yet: the next new server is %s"},
	{"nodes and order cannot be combined: order already selects the nodes", "nodes and order are both given: order alone says who moves, and when"},
	{"the policy %q does not take an order: only drain and roundRobin do", "the policy %s has no turns: drain and bounce can have an order"},
	{"the order is empty: list at least one node", "the order is empty: name at least one node"},
	{"the order lists %s twice", "the order names %s twice"},
	{"the policy names an unknown node: the nodes are N-1 to N-%d", "the nodes are N-1 to N-%s"},
	{"unknown policy %q: use drain, roundRobin, timed or random", "unknown policy %s: use drain, bounce, timed or random"},
	{"the timed policy never ends while timers are running: add a condition or a count", "with running timers something is always due: give a condition or a count"},
	{"until %s needs a log index", "until %s needs an index"},
	{"until %s needs a message type", "until %s needs the type of a message"},
	{"until elapsed needs the timed policy and a duration of 1 to 3600000 ms", "until passed needs the timed policy and 1 to 3600000 ms"},
	{"unknown condition %q: use elected, committed, applied, sent, handled, responded or elapsed", "unknown condition %s: use elected, committed, applied, sent, handled, answered or passed"},
	{"the condition %q may never hold while timers are running: add a count as well", "with running timers the condition %s may never hold: give a count too"},
	{"%s already has these settings", "%s has these settings already"},
	{`invalid membership command %q: expected "join N-4", "leave N-1" or "members N-1 N-2 N-4"`, `the command %s is written as "join N-4", "leave N-1" or "members N-1 N-2 N-4"`},
	{"unknown node %.20q (expected N-1 to N-%d)", "there can be no server %s: the servers are N-1 to N-%s"},
	{"the command lists %s twice", "the command names %s twice"},
	{"the command is %d bytes long; the limit is %d", "the command has %s bytes; %s are allowed"},
	{"the command %q contains an unprintable character", "the command %s has a character that is not printable"},
	{"add requires an integer, not %q", "add takes a whole number, not %s"},
	{`unknown command %q: use "set KEY VALUE", "add KEY NUMBER", "get KEY", "delete KEY" or "fail REASON"; to change membership, use "join N-4", "leave N-1" or "members N-1 N-2 N-4"; for learners, use "learner N-4", "promote N-4" or "demote N-3"`, `unknown command %s: use "set KEY VALUE", "add KEY NUMBER", "get KEY", "delete KEY" or "fail REASON"; or, for other servers, "join N-4", "leave N-1" or "members N-1 N-2 N-4"`},
	{"the inbox of %s has no deliverable message (%s)", "nothing that can be handled waits in the inbox of %s: %s"},
	{"no pending message matches (%s)", "no message that waits is the one wanted: %s"},
	{"no messages are pending", "no message waits"},
	{"pending: %s", "these wait: %s"},
	{"after: %w", "after: %s"},
}

// rejectionPatterns has a regular expression for each row of rejections. Each matches a complete
// error message and captures each argument.
var rejectionPatterns = func() []*regexp.Regexp {
	verb := regexp.MustCompile(`%[.\d]*[a-z]`)
	patterns := make([]*regexp.Regexp, len(rejections))
	for i, r := range rejections {
		literals := verb.Split(r.current, -1)
		for k := range literals {
			literals[k] = regexp.QuoteMeta(literals[k])
		}
		patterns[i] = regexp.MustCompile("(?s)^" + strings.Join(literals, "(.*?)") + "$")
	}
	return patterns
}()

// FormerRejection returns the error message for a rejected step as earlier releases worded it,
// including any errors that it wraps. It returns message unchanged if it was never reworded.
func FormerRejection(message string) string {
	for i, pattern := range rejectionPatterns {
		match := pattern.FindStringSubmatch(message)
		if match == nil {
			continue
		}
		var args []any
		for _, arg := range match[1:] {
			args = append(args, FormerRejection(arg))
		}
		return fmt.Sprintf(rejections[i].former, args...)
	}
	return message
}
