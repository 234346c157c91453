"""A Raft node for Raftplay with elections, replication and restarts.

It speaks version 1 of the protocol in ../node-protocol.md. Try it with:

    raftplay serve --exec 'python3 docs/examples/node.py'

The node is an event loop without threads, timers or RPCs. Section numbers refer to the Raft paper.
"""

import hashlib
import json
import sys


class Node:
    def __init__(self, node_id, peers):
        self.id = node_id
        self.others = [peer for peer in peers if peer != node_id]
        self.quorum = len(peers) // 2 + 1
        # A crash keeps these three fields.
        self.term, self.voted_for, self.log = 0, 0, []
        self.reset_volatile_state()

    def reset_volatile_state(self):
        self.commit_index = 0
        self.become("follower")

    def become(self, role, leader=0):
        self.role, self.leader, self.votes, self.progress = role, leader, [], {}

    def term_at(self, index):
        return self.log[index - 1]["term"] if index else 0

    def handle(self, request):
        """Processes one request and returns the reply."""
        self.reply = {"messages": [], "applied": []}
        op = request["op"]
        if op == "start":
            self.reply.update(version=1, name="Python example", capabilities=["restart"])
        elif op == "crash":
            self.reset_volatile_state()
        elif op == "receive":
            self.receive(request["from"], json.loads(request["payload"]))
        elif op == "electionTimeout" and self.role != "leader":
            self.campaign()
        elif op == "heartbeatTimeout" and self.role == "leader":
            self.broadcast()
        elif op == "propose" and self.role == "leader":
            self.log.append({"term": self.term, "command": request["command"]})
            self.reply["accepted"] = {"index": len(self.log), "term": self.term}
            self.broadcast()
        if self.role == "leader":
            self.commit_replicated_entries()
        state = {
            "role": self.role,
            "term": self.term,
            "votedFor": self.voted_for,
            "leader": self.leader,
            "commitIndex": self.commit_index,
            "log": {"entries": self.log},
            "progress": list(self.progress.values()),
        }
        digest = hashlib.sha256(json.dumps([state, sorted(self.votes)]).encode())
        return {**self.reply, "state": state, "hash": digest.hexdigest()[:16]}

    def send(self, to, kind, **fields):
        # The messages use the field names of a view, so one object serves as payload and view.
        view = {"type": kind, "term": self.term, **fields}
        self.reply["messages"].append(
            {"to": to, "payload": json.dumps(view), "view": view, "reply": kind.endswith("Reply")}
        )

    def receive(self, sender, m):
        if m["term"] > self.term:  # §5.1
            self.term, self.voted_for = m["term"], 0
            self.become("follower")
        current = m["term"] == self.term
        if m["type"] == "RequestVote":
            self.send(sender, "RequestVoteReply", ok=current and self.vote(sender, m))
        elif m["type"] == "AppendEntries":
            ok = current and self.follow(sender, m)
            match = m["prevLogIndex"] + len(m["entries"]) if ok else 0
            self.send(sender, "AppendEntriesReply", ok=ok, matchIndex=match)
        elif m["type"] == "RequestVoteReply" and current and self.role == "candidate" and m["ok"]:
            self.count_vote(sender)
        elif m["type"] == "AppendEntriesReply" and current and self.role == "leader":
            self.track(self.progress[sender], m)

    # Elections (§5.2)

    def campaign(self):
        self.term, self.voted_for = self.term + 1, self.id
        self.become("candidate")
        last = len(self.log)
        for peer in self.others:
            self.send(peer, "RequestVote", lastLogIndex=last, lastLogTerm=self.term_at(last))
        self.count_vote(self.id)

    def vote(self, candidate, m):
        last = len(self.log)
        up_to_date = (m["lastLogTerm"], m["lastLogIndex"]) >= (self.term_at(last), last)  # §5.4.1
        if not up_to_date or self.voted_for not in (0, candidate):
            return False
        self.voted_for = candidate
        return True

    def count_vote(self, voter):
        if voter not in self.votes:
            self.votes.append(voter)
        if len(self.votes) >= self.quorum:
            self.become("leader", self.id)
            for peer in self.others:
                self.progress[peer] = {"id": peer, "nextIndex": len(self.log) + 1, "matchIndex": 0}
            self.broadcast()

    # Replication (§5.3)

    def broadcast(self):
        for follower in self.progress.values():
            self.replicate(follower)

    def replicate(self, follower):
        prev = follower["nextIndex"] - 1
        self.send(follower["id"], "AppendEntries", prevLogIndex=prev, prevLogTerm=self.term_at(prev),
                  entries=self.log[prev:], leaderCommit=self.commit_index)

    def follow(self, leader, m):
        self.become("follower", leader)
        prev = m["prevLogIndex"]
        if prev > len(self.log) or self.term_at(prev) != m["prevLogTerm"]:
            return False
        for index, entry in enumerate(m["entries"], prev + 1):
            # Only a conflict truncates the log, because this message may be an old one.
            if index > len(self.log) or self.term_at(index) != entry["term"]:
                self.log[index - 1:] = [entry]
        self.commit(min(m["leaderCommit"], prev + len(m["entries"])))
        return True

    def track(self, follower, m):
        if m["ok"]:
            follower["matchIndex"] = max(follower["matchIndex"], m["matchIndex"])
            follower["nextIndex"] = max(follower["nextIndex"], follower["matchIndex"] + 1)
        elif follower["nextIndex"] > follower["matchIndex"] + 1:
            # Resending everything that is unconfirmed is wasteful, but it takes one round trip.
            follower["nextIndex"] = follower["matchIndex"] + 1
            self.replicate(follower)

    def commit_replicated_entries(self):
        matches = [len(self.log)] + [follower["matchIndex"] for follower in self.progress.values()]
        index = sorted(matches)[-self.quorum]
        if self.term_at(index) == self.term:  # §5.4.2
            self.commit(index)

    def commit(self, index):
        while self.commit_index < index:
            command = self.log[self.commit_index]["command"]
            self.commit_index += 1
            self.reply["applied"].append({"index": self.commit_index, "command": command})


if __name__ == "__main__":
    for line in sys.stdin.buffer:
        request = json.loads(line)
        if request["op"] == "start":
            node = Node(request["id"], request["peers"])
        print(json.dumps(node.handle(request)), flush=True)
