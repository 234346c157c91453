package etcd

import (
	"encoding/base64"
	"fmt"

	etcdraft "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"raftplay/raft/nodeproto"
)

// viewTypes maps the library's message types to those of Figure 2. MsgReadIndex and its response,
// which a follower uses to forward a read, have no counterpart.
var viewTypes = map[pb.MessageType]string{
	pb.MsgVote:          "RequestVote",
	pb.MsgVoteResp:      "RequestVoteReply",
	pb.MsgPreVote:       "PreVote",
	pb.MsgPreVoteResp:   "PreVoteReply",
	pb.MsgApp:           "AppendEntries",
	pb.MsgAppResp:       "AppendEntriesReply",
	pb.MsgHeartbeat:     "AppendEntries",
	pb.MsgHeartbeatResp: "AppendEntriesReply",
	pb.MsgSnap:          "InstallSnapshot",
	pb.MsgTimeoutNow:    "TimeoutNow",
}

// send adds m to the reply. The payload is the library's protocol buffer in base64.
func (n *node) send(m *pb.Message) {
	data := must(proto.MarshalOptions{Deterministic: true}.Marshal(m))
	n.reply.Messages = append(n.reply.Messages, nodeproto.Message{
		To:      int(m.GetTo()),
		Payload: base64.StdEncoding.EncodeToString(data),
		Name:    m.GetType().String(),
		Reply:   etcdraft.IsResponseMsg(m.GetType()),
		View:    n.describeMessage(m),
	})
}

// decodePayload decodes a payload that [node.send] has encoded.
func decodePayload(payload string) (*pb.Message, error) {
	m := &pb.Message{}
	data, err := base64.StdEncoding.DecodeString(payload)
	if err == nil {
		err = proto.Unmarshal(data, m)
	}
	if err != nil {
		return nil, fmt.Errorf("the payload was not sent by an etcd node: %w", err)
	}
	return m, nil
}

// describeMessage returns the view of a message that the node is sending. Values that the message
// does not carry, such as the previous index of a heartbeat, stay unknown.
func (n *node) describeMessage(m *pb.Message) *nodeproto.View {
	view := &nodeproto.View{Type: viewTypes[m.GetType()]}
	if m.GetTerm() != 0 {
		view.Term = new(m.GetTerm())
	}

	switch m.GetType() {
	case pb.MsgVote, pb.MsgPreVote:
		view.LastLogIndex = new(m.GetIndex())
		view.LastLogTerm = new(m.GetLogTerm())
	case pb.MsgVoteResp, pb.MsgPreVoteResp, pb.MsgHeartbeatResp:
		view.OK = new(!m.GetReject())
	case pb.MsgApp:
		view.PrevLogIndex = new(m.GetIndex())
		view.PrevLogTerm = new(m.GetLogTerm())
		view.LeaderCommit = new(m.GetCommit())
		// The entries are persisted before they are sent, so the disk has them in the protocol's terms.
		view.Entries = n.disk.entriesAfter(m.GetIndex(), len(m.GetEntries()))
	case pb.MsgAppResp:
		view.OK = new(!m.GetReject())
		if !m.GetReject() {
			view.MatchIndex = new(m.GetIndex())
		}
	case pb.MsgHeartbeat:
		view.LeaderCommit = new(m.GetCommit())
	case pb.MsgSnap:
		metadata := m.GetSnapshot().GetMetadata()
		view.LastLogIndex = new(metadata.GetIndex())
		view.LastLogTerm = new(metadata.GetTerm())
	}
	return view
}
