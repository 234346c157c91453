package lang

import (
	"cmp"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// parseResponses parses the "responses" expectation, either for all clients together or per client.
func (s *scenarioReader) parseResponses(v yaml.Value, add addExpectationFunc) {
	if v.Kind != yaml.Mapping {
		s.parseResponseList(v, raft.None, add)
		return
	}

	if isProbe(v) { // The JSON Schema lists every possible client as a key.
		var clients []keySpec
		for _, name := range clientNames() {
			clients = append(clients, keySpec{name, func(v yaml.Value) { s.parseResponseList(v, raft.None, add) }})
		}
		s.parseMapping(v, "responses", clients...)
	}
	for _, f := range v.Fields {
		if id := s.parseClient(scalarAt(f.At, f.Key)); id != raft.None {
			s.parseResponseList(f.Value, id, add)
		}
	}
}

// parseResponseList parses the list of responses that a client must have received in the current
// section. The to argument is the client's ID, or raft.None for all clients.
func (s *scenarioReader) parseResponseList(v yaml.Value, to raft.NodeID, add addExpectationFunc) {
	var want []string
	var reads invariant.Aspects
	pattern := &invariant.ResponsePattern{Client: to}
	if !isKeyword(v, raft.None.String()) {
		s.forEachItem(v, func(item yaml.Value) {
			if item.Kind == yaml.Scalar && reportSchema(item, refTo("response")) {
				return
			}
			text, status := s.parseResponse(item)
			if status != raft.Result.String() {
				reads = invariant.KnownLeader // A node that knows the leader redirects the client instead.
			}
			want = append(want, text)
			matches := func(m *raft.Message) bool { return matchesResponse(formatResponse(m), text) }
			pattern.Matches = append(pattern.Matches, matches)
		})
	}

	recipient := "the client"
	if to > raft.Client {
		recipient = to.String()
	}
	add(v, "responses to "+recipient+inThisSection+": "+formatListOrNone(want), predicate{
		holds: func(m *evalContext) bool {
			return slices.EqualFunc(m.responsesTo(to), want, matchesResponse)
		},
		responses:      pattern,
		reads:          reads,
		requires:       responseRequirements(want),
		describeActual: func(m *evalContext) string { return formatListOrNone(m.responsesTo(to)) },
	})
}

// parseResponse parses one expected response. It returns the text with its node selectors resolved, and the first
// word, which is the status.
func (s *scenarioReader) parseResponse(v yaml.Value) (text, status string) {
	text = s.parseLine(v)
	if strings.HasPrefix(text, raft.Redirect.String()+" ") {
		text = s.replaceNodeSelectors(v.At, text)
	} else if result, ok := strings.CutPrefix(text, raft.Result.String()+" "); ok {
		text = raft.Result.String() + " " + s.replaceConfigurationSelectors(v.At, result)
	}

	response := withoutOutcome(text)
	if !isValidResponse(response) {
		s.addError(v.At, `invalid response %q (expected "result x = 1", "redirect N-2", "retry", `+
			`or "rejected" followed by a code; `+
			`all but a result may end with "(not applied)" or "(outcome unknown)")`, text)
	}

	status, argument, _ := strings.Cut(response, " ")
	if status == raft.Rejected.String() && argument != "" {
		s.validateResponseCode(v.At, argument)
	}
	return text, status
}

// isValidResponse reports whether response is a status followed by the argument that the status needs.
func isValidResponse(response string) bool {
	switch status, rest, _ := strings.Cut(response, " "); status {
	case raft.Result.String(), raft.Rejected.String():
		return rest != ""
	case raft.Redirect.String():
		_, isNode := raft.ParseNodeID(rest)
		return isNode
	}
	return response == raft.Retry.String()
}

// validateResponseCode checks the text after "rejected" in a response.
func (s *scenarioReader) validateResponseCode(at yaml.Position, text string) {
	if !slices.Contains(responseCodes(), text) {
		s.failUnknownCode(at, "reason", text, responseCodes())
	}
}

func responseCodes() (codes []string) {
	for _, r := range raft.RequestRejections {
		codes = append(codes, r.Code)
	}
	return codes
}

// responseSchema returns the schema of one response. It checks only the rejections.
func responseSchema() schema {
	var rejections []string
	for _, code := range responseCodes() {
		text := raft.Rejected.String() + " " + code
		rejections = append(rejections, text, text+notAppliedSuffix, text+outcomeUnknownSuffix)
	}
	return conditional(patternSchema("^"+raft.Rejected.String()), enumSchema(rejections...), textSchema(maxTitleBytes))
}

func matchesResponse(got, want string) bool { return got == want || withoutOutcome(got) == want }

// inThisSection is the part of a response expectation's text that names its time window.
const inThisSection = " in this section"

// These suffixes state the outcome of a response that has no result. An expectation may omit them.
const (
	notAppliedSuffix     = " (not applied)"
	outcomeUnknownSuffix = " (outcome unknown)"
)

// withoutOutcome returns the text of a response without its outcome suffix.
func withoutOutcome(response string) string {
	if text, found := strings.CutSuffix(response, notAppliedSuffix); found {
		return text
	}
	return strings.TrimSuffix(response, outcomeUnknownSuffix)
}

// responseLog holds the client responses of the current section in order. Element 0 lists all
// responses, and the following elements list those of each client.
type responseLog [1 + raft.MaxClients][]string

// allClientsSlot is the index in a [responseLog] of the list of all responses.
const allClientsSlot = 0

// clientSlot returns the index in a [responseLog] of the responses to one client.
func clientSlot(client raft.NodeID) int { return int(1 + client - raft.Client) }

// responsesTo returns the responses that client has received so far in the current section, or
// those of all clients if client is raft.None.
func (m *evalContext) responsesTo(client raft.NodeID) []string {
	if m.responses == nil {
		begin := m.state.Seq
		for begin > 0 && m.journal.Event(begin).Kind != trace.Section {
			begin--
		}
		m.responses = &responseLog{}
		for seq := begin + 1; seq <= m.state.Seq; seq++ {
			m.responses.recordResponse(m.journal, m.journal.Event(seq))
		}
	}

	if client == raft.None {
		return m.responses[allClientsSlot]
	}
	return m.responses[clientSlot(client)]
}

// recordResponse adds the client response that event e delivers, if any. An event that starts a
// section clears the log.
func (a *responseLog) recordResponse(j *trace.Journal, e *trace.Event) {
	if e.Kind == trace.Section {
		*a = responseLog{}
	}
	if e.Kind != trace.Handle || !e.Node.IsClient() {
		return
	}
	m := j.Message(e.Message)
	if m.Status == raft.Result && m.Text == raft.Registered {
		return // session registration is not a response to a user's command
	}

	text := formatResponse(m.Message)
	for _, i := range []int{allClientsSlot, clientSlot(e.Node)} {
		a[i] = append(a[i], text)
	}
}

// formatResponse formats m in the syntax of a "responses" expectation.
func formatResponse(m *raft.Message) string {
	text := m.Status.String()
	switch m.Status {
	case raft.Result:
		text += " " + m.Text
	case raft.Rejected:
		text += " " + cmp.Or(raft.RejectionCode(m.Text), m.Text)
	case raft.Redirect:
		text += " " + m.Leader.String()
	}
	if m.NotApplied {
		text += notAppliedSuffix
	} else if m.Status != raft.Result {
		text += outcomeUnknownSuffix
	}
	return text
}
