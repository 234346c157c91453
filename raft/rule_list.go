package raft

// Rules configures the protocol. Each boolean enables a safety rule, an extension or a variant of
// Raft, so that users can see what happens without it. [RuleList] documents each rule, and
// [Profiles] provides ready-made sets.
type Rules struct {
	// These rules are needed for safety.
	VotesOncePerTerm       bool
	VoteComparesLogs       bool
	VoteComparesTerms      bool
	SendsLastEntryTerm     bool
	ElectionNeedsMajority  bool
	CountsCurrentVotesOnly bool
	StepsDown              bool
	RejectsStaleLeaders    bool
	ChecksPrevLog          bool
	TruncatesConflicts     bool
	KeepsMatchingEntries   bool
	ClampsCommit           bool
	ReportsMatchedOnly     bool
	MatchIndexFromRequest  bool
	CountsCurrentAcksOnly  bool
	CommitNeedsMajority    bool
	CommitsOwnTermOnly     bool
	AppliesCommittedOnly   bool
	LeaderAppendOnly       bool
	PersistsTerm           bool
	PersistsVote           bool
	PersistsLog            bool
	CountsVotersOnce       bool
	TruncatesTail          bool
	KeepsVoteOnStepDown    bool

	SnapshotKeepsSuffix       bool
	IgnoresOldSnapshots       bool
	CommitsBeforeConfigChange bool
	OneChangeAtATime          bool
	AppliesConfigOnAppend     bool
	NeedsBothMajorities       bool

	ConfirmsReads         bool
	ReadsAfterTermCommit  bool
	LeaseAllowsForDrift   bool
	LeaseEndsWithTransfer bool

	AcksAfterFlush  bool
	VotesAfterFlush bool
	AcksInOrder     bool

	// These rules help the cluster make progress (liveness).
	LeaderNoOp       bool
	PreVote          bool
	LeaderStickiness bool
	CheckQuorum      bool

	StrictTimerReset      bool
	CheckReplyTerm        bool
	TermInPreVoteReply    bool
	FailPendingOnStepDown bool

	SnapshotDiscardsLog    bool
	LearnerCatchUp         bool
	NotifyRemoved          bool
	TransferCatchUp        bool
	TransferBlocksCommands bool
	IgnoresOldTimeoutNow   bool
	RetriesRPCs            bool

	// These rules are optimizations.
	FastBackup bool
	Pipelining bool

	ChunkedSnapshots    bool
	JointConsensus      bool
	ReadIndex           bool
	LeaseReads          bool
	FollowerReads       bool
	ParallelLeaderWrite bool
	DiscardsResponses   bool
	RespondsOnlyIfAsked bool
	IgnoresRemovedNodes bool

	// These rules provide exactly-once semantics for client commands.
	ExactlyOnce bool
	Sessions    bool

	// These rules emulate the raftengine library. See raftengine.go.
	EmptyHeartbeats          bool
	RetriesFromLastLog       bool
	ResendsOnReply           bool
	CommitsWholeMessages     bool
	PreVotesWhenForced       bool
	VoteComparesCommitIndex  bool
	KeepsOldVote             bool
	TruncatesBeforeRejecting bool
	ExceedsMaxEntries        bool
	StickyWithoutTimeout     bool
	PersistsCommit           bool
	TimeoutNowReply          bool
	NodesRequestMembership   bool
	OnlyFollowersSnapshot    bool
	ProbesAfterSnapshot      bool
	OnlyFollowersVote        bool
	IgnoresDuplicateAppend   bool
	KeepsProgress            bool
	OptimisticNextIndex      bool
	ReceivesAfterShutdown    bool
	StopsBeforeHandling      bool
	LoadingRoundTimeout      bool
	TransferUsesMaxTimeout   bool

	// These are the numeric parameters, which [Params] documents.
	MaxEntries    int
	SnapshotAfter int
	ChunkSize     int
	ClockDrift    int
	MaxSessions   int
	RetainEntries int
}

// These constants identify the rules. Journals contain their values, so a value must never change or be reused.
const (
	RuleVotesOncePerTerm          RuleID = 1
	RuleVoteComparesLogs          RuleID = 2
	RuleVoteComparesTerms         RuleID = 3
	RuleSendsLastEntryTerm        RuleID = 4
	RuleElectionNeedsMajority     RuleID = 5
	RuleCountsCurrentVotesOnly    RuleID = 6
	RuleStepsDown                 RuleID = 7
	RuleRejectsStaleLeaders       RuleID = 8
	RuleChecksPrevLog             RuleID = 9
	RuleTruncatesConflicts        RuleID = 10
	RuleKeepsMatchingEntries      RuleID = 11
	RuleClampsCommit              RuleID = 12
	RuleReportsMatchedOnly        RuleID = 13
	RuleCountsCurrentAcksOnly     RuleID = 14
	RuleCommitNeedsMajority       RuleID = 15
	RuleCommitsOwnTermOnly        RuleID = 16
	RuleAppliesCommittedOnly      RuleID = 17
	RuleLeaderAppendOnly          RuleID = 18
	RulePersistsTerm              RuleID = 19
	RulePersistsVote              RuleID = 20
	RulePersistsLog               RuleID = 21
	RuleLeaderNoOp                RuleID = 22
	RulePreVote                   RuleID = 23
	RuleLeaderStickiness          RuleID = 24
	RuleCheckQuorum               RuleID = 25
	RuleFastBackup                RuleID = 26
	RulePipelining                RuleID = 27
	RuleExactlyOnce               RuleID = 28
	RuleEmptyHeartbeats           RuleID = 29
	RuleRetriesFromLastLog        RuleID = 30
	RuleResendsOnReply            RuleID = 31
	RuleCommitsWholeMessages      RuleID = 32
	RuleCountsVotersOnce          RuleID = 33
	RuleTruncatesTail             RuleID = 34
	RuleKeepsVoteOnStepDown       RuleID = 35
	RuleStrictTimerReset          RuleID = 36
	RuleCheckReplyTerm            RuleID = 37
	RuleTermInPreVoteReply        RuleID = 38
	RuleFailPendingOnStepDown     RuleID = 39
	RulePreVotesWhenForced        RuleID = 40
	RuleVoteComparesCommitIndex   RuleID = 41
	RuleKeepsOldVote              RuleID = 42
	RuleTruncatesBeforeRejecting  RuleID = 43
	RuleExceedsMaxEntries         RuleID = 44
	RuleStickyWithoutTimeout      RuleID = 45
	RulePersistsCommit            RuleID = 46
	RuleSnapshotKeepsSuffix       RuleID = 47
	RuleSnapshotDiscardsLog       RuleID = 48
	RuleIgnoresOldSnapshots       RuleID = 49
	RuleChunkedSnapshots          RuleID = 50
	RuleCommitsBeforeConfigChange RuleID = 51
	RuleOneChangeAtATime          RuleID = 52
	RuleAppliesConfigOnAppend     RuleID = 53
	RuleNeedsBothMajorities       RuleID = 54
	RuleLearnerCatchUp            RuleID = 55
	RuleJointConsensus            RuleID = 56
	RuleNotifyRemoved             RuleID = 57
	RuleTransferCatchUp           RuleID = 58
	RuleTransferBlocksCommands    RuleID = 59
	RuleIgnoresOldTimeoutNow      RuleID = 60
	RuleReadIndex                 RuleID = 61
	RuleConfirmsReads             RuleID = 62
	RuleReadsAfterTermCommit      RuleID = 63
	RuleLeaseReads                RuleID = 64
	RuleLeaseAllowsForDrift       RuleID = 65
	RuleLeaseEndsWithTransfer     RuleID = 66
	RuleFollowerReads             RuleID = 67
	RuleAcksAfterFlush            RuleID = 68
	RuleVotesAfterFlush           RuleID = 69
	RuleAcksInOrder               RuleID = 70
	RuleParallelLeaderWrite       RuleID = 71
	RuleSessions                  RuleID = 72
	RuleTimeoutNowReply           RuleID = 73
	RuleNodesRequestMembership    RuleID = 74
	RuleOnlyFollowersSnapshot     RuleID = 75
	RuleProbesAfterSnapshot       RuleID = 76
	RuleRetriesRPCs               RuleID = 81
	RuleDiscardsResponses         RuleID = 82
	RuleMatchIndexFromRequest     RuleID = 84
	RuleOnlyFollowersVote         RuleID = 86
	RuleIgnoresDuplicateAppend    RuleID = 87
	RuleKeepsProgress             RuleID = 88
	RuleOptimisticNextIndex       RuleID = 89
	RuleReceivesAfterShutdown     RuleID = 90
	RuleStopsBeforeHandling       RuleID = 91
	RuleLoadingRoundTimeout       RuleID = 92
	RuleTransferUsesMaxTimeout    RuleID = 93
	RuleRespondsOnlyIfAsked       RuleID = 94
	RuleIgnoresRemovedNodes       RuleID = 95
)

// RuleList describes every rule, in the order of the fields of [Rules]. See the package
// documentation for how to add one.
var RuleList = []Rule{
	{
		ID: RuleVotesOncePerTerm, Name: "votesOncePerTerm",
		Kind: Safety, Group: GroupElection, Section: "§5.2",
		Title:         "Vote once per term",
		Summary:       "A node votes for at most one candidate in each term.",
		Description:   "A node votes for at most one candidate per term, on a first-come, first-served basis.",
		WhenOff:       "Two candidates can each win a majority, producing two leaders in one term (violates Election Safety).",
		CorrectAction: "rejected the request, because a node votes only once per term",
		WhyUnsafe:     "A node that votes twice in a term can give two candidates a majority each.",
		Lesson:        "first-election",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.VotesOncePerTerm },
	},
	{
		ID: RuleVoteComparesLogs, Name: "voteComparesLogs",
		Kind: Safety, Group: GroupElection, Section: "§5.4.1",
		Title:         "Vote only for an up-to-date log",
		Summary:       "A voter rejects a candidate whose log is behind its own.",
		Description:   "A node votes only for a candidate whose log is at least as up to date as its own.",
		WhenOff:       "A candidate that lacks committed entries can win and overwrite them (violates Leader Completeness).",
		CorrectAction: "rejected a candidate whose log is behind",
		WhyUnsafe:     "A candidate whose log is behind may lack a committed entry, and as leader it would overwrite that entry.",
		Lesson:        "who-may-win",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.VoteComparesLogs },
	},
	{
		ID: RuleVoteComparesTerms, Name: "voteComparesTerms",
		Kind: Safety, Group: GroupElection, Section: "§5.4.1",
		Title:         "Compare logs by term before length",
		Summary:       "The log with the higher last term is more up to date.",
		Description:   "The log whose last entry has the higher term is more up to date. Length matters only when the last terms are equal.",
		WhenOff:       "A long log from an old term beats a shorter log that holds a committed entry (violates Leader Completeness).",
		CorrectAction: "compared the terms of the last entries first",
		WhyUnsafe:     "A log that ends in an earlier term may lack a committed entry, no matter how long it is.",
		Lesson:        "who-may-win",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.VoteComparesTerms },
	},
	{
		ID: RuleSendsLastEntryTerm, Name: "sendsLastEntryTerm",
		Kind: Safety, Group: GroupElection, Section: "§5.4.1",
		Title:       "Send the term of the last entry",
		Summary:     "A RequestVote describes the candidate's last entry.",
		Description: "A RequestVote carries the term of the candidate's last log entry.",
		WhenOff: "The request carries currentTerm instead, so an outdated log looks up to date (violates Leader Completeness). " +
			"The raftengine library did this in RequestVote until July 19, 2025, before its first release.",
		CorrectAction: "sent the term of its last entry",
		WhyUnsafe:     "Voters judge a log by its last term, so they can elect a candidate that lacks a committed entry.",
		Lesson:        "who-may-win",
		enabled:       inPaper | inProduction,
		field:         func(r *Rules) *bool { return &r.SendsLastEntryTerm },
	},
	{
		ID: RuleElectionNeedsMajority, Name: "electionNeedsMajority",
		Kind: Safety, Group: GroupElection, Section: "§5.2",
		Title:         "Require a majority to win an election",
		Summary:       "A candidate needs the votes of most of the cluster.",
		Description:   "A candidate becomes leader only after a majority of the voters has voted for it.",
		WhenOff:       "A candidate wins with only its own vote, producing two leaders in one term (violates Election Safety).",
		CorrectAction: "waited for votes from a majority",
		WhyUnsafe:     "Only majorities are sure to overlap, so another candidate can win the same term with the remaining votes.",
		Lesson:        "first-election",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.ElectionNeedsMajority },
	},
	{
		ID: RuleCountsCurrentVotesOnly, Name: "countsCurrentVotesOnly",
		Kind: Safety, Group: GroupElection, Section: "§5.2",
		Title:         "Count only votes from the current term",
		Summary:       "A candidate ignores delayed votes from earlier terms.",
		Description:   "A candidate counts only votes granted in its current term.",
		WhenOff:       "A delayed vote from an earlier term can help elect a second leader (violates Election Safety).",
		CorrectAction: "ignored a vote from an earlier term",
		WhyUnsafe:     "A vote binds a node for one term only, so that node can still vote for another candidate in this term.",
		Lesson:        "split-vote",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.CountsCurrentVotesOnly },
	},
	{
		ID: RuleStepsDown, Name: "stepsDown",
		Kind: Safety, Group: GroupElection, Section: "§5.1",
		Title:         "Step down on a higher term",
		Summary:       "A leader that sees a newer term becomes a follower.",
		Description:   "A leader that sees a higher term adopts it and becomes a follower.",
		WhenOff:       "The leader adopts the higher term but keeps leading without being elected, producing two leaders in one term (violates Election Safety).",
		CorrectAction: "stepped down",
		WhyUnsafe:     "This node was not elected in the new term, so another candidate can still win that term.",
		Lesson:        "stale-leader",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.StepsDown },
	},
	{
		ID: RuleRejectsStaleLeaders, Name: "rejectsStaleLeaders",
		Kind: Safety, Group: GroupReplication, Section: "§5.1",
		Title:         "Reject stale leaders",
		Summary:       "A node rejects AppendEntries from an earlier term.",
		Description:   "A node rejects AppendEntries from a term lower than its own.",
		WhenOff:       "A delayed message from a deposed leader can overwrite a committed entry, so the next leader lacks it (violates Leader Completeness).",
		CorrectAction: "rejected a message from an earlier term",
		WhyUnsafe:     "A deposed leader can then overwrite a newer leader's entries, or commit entries that the newer leader lacks.",
		Lesson:        "stale-leader",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.RejectsStaleLeaders },
	},
	{
		ID: RuleChecksPrevLog, Name: "checksPrevLog",
		Kind: Safety, Group: GroupReplication, Section: "§5.3",
		Title:         "Check the previous entry",
		Summary:       "New entries must follow an entry that both logs share.",
		Description:   "A follower rejects AppendEntries unless its log has an entry at prevLogIndex whose term is prevLogTerm.",
		WhenOff:       "New entries can follow a gap or a conflicting entry, so two logs can share an entry but differ before it (violates Log Matching).",
		CorrectAction: "rejected entries that fail the consistency check",
		WhyUnsafe:     "Without a shared previous entry, the two logs can differ while both nodes believe that they match.",
		Lesson:        "slow-follower",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.ChecksPrevLog },
	},
	{
		ID: RuleTruncatesConflicts, Name: "truncatesConflicts",
		Kind: Safety, Group: GroupReplication, Section: "§5.3",
		Title:         "Delete conflicting entries",
		Summary:       "A follower replaces entries that differ from the leader's.",
		Description:   "A follower deletes an entry that conflicts with one from the leader, along with all entries after it.",
		WhenOff:       "The follower keeps the conflicting entry and appends the leader's later entries after it (violates Log Matching).",
		CorrectAction: "deleted the conflicting entry and all that follow it",
		WhyUnsafe:     "The leader then counts this log as a copy of its own, although the two hold different entries.",
		Lesson:        "log-repair",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.TruncatesConflicts },
	},
	{
		ID: RuleKeepsMatchingEntries, Name: "keepsMatchingEntries",
		Kind: Safety, Group: GroupReplication, Section: "§5.3, §5.5",
		Title:         "Keep matching entries",
		Summary:       "A follower truncates its log only at a conflict.",
		Description:   "A follower truncates its log only at a conflict. It keeps matching entries and the entries after them.",
		WhenOff:       "A delayed AppendEntries can delete entries that the follower has since acknowledged (violates Leader Completeness).",
		CorrectAction: "kept the entries that match the leader's",
		WhyUnsafe:     "The message may be a delayed one, and the leader may already have counted the deleted entries toward a commit.",
		Lesson:        "log-repair",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.KeepsMatchingEntries },
	},
	{
		ID: RuleClampsCommit, Name: "clampsCommit",
		Kind: Safety, Group: GroupCommitment, Section: "§5.3",
		Title:         "Commit only entries that match the leader's",
		Summary:       "A follower's commitIndex stops at the last checked entry.",
		Description:   "A follower sets commitIndex to min(leaderCommit, index of last new entry), so it applies only entries known to match the leader's.",
		WhenOff:       "The follower can commit stale entries left by an earlier leader (violates State Machine Safety).",
		CorrectAction: "committed no further than the last entry in the message",
		WhyUnsafe:     "Entries beyond that index may be left over from an earlier leader, and differ from the committed ones.",
		Lesson:        "log-repair",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.ClampsCommit },
	},
	{
		ID: RuleReportsMatchedOnly, Name: "reportsMatchedOnly",
		Kind: Safety, Group: GroupReplication, Section: "§5.3",
		Title:       "Acknowledge only matching entries",
		Summary:     "A follower does not report entries it has not checked.",
		Description: "A follower acknowledges only the entries known to match the leader's: prevLogIndex plus the number of entries received.",
		WhenOff: "The follower acknowledges its entire log, so stale entries from an earlier leader count as replicas (violates Leader Completeness). " +
			"The raftengine library did this as of July 6, 2025.",
		CorrectAction: "acknowledged only the entries known to match",
		WhyUnsafe:     "Entries beyond that index may differ from the leader's, but the leader counts them as replicas of its own.",
		Lesson:        "slow-follower",
		enabled:       inPaper | inProduction,
		field:         func(r *Rules) *bool { return &r.ReportsMatchedOnly },
	},
	{
		ID: RuleMatchIndexFromRequest, Name: "matchIndexFromRequest",
		Kind: Safety, Group: GroupReplication, Section: "§5.3",
		Title:       "Take matchIndex from the request",
		Summary:     "An acknowledgment covers only the entries that were sent.",
		Description: "When a follower acknowledges a request, the leader sets matchIndex to the last index that this request covered.",
		WhenOff: "The leader sets matchIndex to the end of its current log, " +
			"so entries that the request did not carry count as replicated (violates Leader Completeness).",
		CorrectAction: "set matchIndex from the request that was acknowledged",
		WhyUnsafe:     "The leader then counts replicas that may not exist, and can commit an entry that no majority stores.",
		Lesson:        "slow-follower",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.MatchIndexFromRequest },
	},
	{
		ID: RuleCountsCurrentAcksOnly, Name: "countsCurrentAcksOnly",
		Kind: Safety, Group: GroupReplication, Section: "§5.3",
		Title:         "Ignore acknowledgments from old terms",
		Summary:       "A leader counts only replies from its current term.",
		Description:   "A leader counts only acknowledgments from its current term.",
		WhenOff:       "A delayed acknowledgment from an earlier term can count entries that the follower has since deleted (violates Leader Completeness).",
		CorrectAction: "ignored a reply from an earlier term",
		WhyUnsafe:     "Either log may have changed since that term, so the leader can count a replica that does not exist.",
		Lesson:        "stale-leader",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.CountsCurrentAcksOnly },
	},
	{
		ID: RuleCommitNeedsMajority, Name: "commitNeedsMajority",
		Kind: Safety, Group: GroupCommitment, Section: "§5.3",
		Title:         "Require a majority to commit",
		Summary:       "An entry commits only after a majority of nodes store it.",
		Description:   "A leader commits an entry only after a majority of the voters has stored it.",
		WhenOff:       "The leader commits entries that no other node has, and they are lost if it crashes (Leader Completeness, State Machine Safety).",
		CorrectAction: "waited until a majority stored the entry",
		WhyUnsafe:     "The nodes that lack the entry can elect a leader among themselves, and that leader overwrites it.",
		Lesson:        "log-replication",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.CommitNeedsMajority },
	},
	{
		ID: RuleCommitsOwnTermOnly, Name: "commitsOwnTermOnly",
		Kind: Safety, Group: GroupCommitment, Section: "§5.4.2",
		Title:         "Commit only entries from the current term",
		Summary:       "A leader never commits an older entry by counting replicas.",
		Description:   "A leader commits by counting replicas only for entries from its own term. Earlier entries are committed indirectly.",
		WhenOff:       "As in Figure 8, an entry from an earlier term can be committed and then overwritten by a later leader (violates Leader Completeness).",
		CorrectAction: "waited to commit an entry from its own term",
		WhyUnsafe:     "A node whose last entry has a later term can still be elected and overwrite it, even on a majority.",
		Lesson:        "commit-rule",
		enabled:       inPaper | inProduction,
		field:         func(r *Rules) *bool { return &r.CommitsOwnTermOnly },
	},
	{
		ID: RuleAppliesCommittedOnly, Name: "appliesCommittedOnly",
		Kind: Safety, Group: GroupCommitment, Section: "§5.3",
		Title:         "Apply only committed entries",
		Summary:       "A node never applies an entry beyond its commitIndex.",
		Description:   "A node applies an entry to its state machine only after the entry is committed.",
		WhenOff:       "A node can apply entries that are later overwritten (violates State Machine Safety).",
		CorrectAction: "applied only committed entries",
		WhyUnsafe:     "A later leader can replace an uncommitted entry, but a state machine cannot undo a command.",
		Lesson:        "log-replication",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.AppliesCommittedOnly },
	},
	{
		ID: RuleLeaderAppendOnly, Name: "leaderAppendOnly",
		Kind: Safety, Group: GroupReplication, Section: "§5.3",
		Title:         "Never overwrite the leader's log",
		Summary:       "A leader only appends to its own log.",
		Description:   "A leader never overwrites or deletes entries in its own log.",
		WhenOff:       "A new leader deletes the entries that it does not know to be committed (Leader Append-Only, and Leader Completeness if a majority has them).",
		CorrectAction: "kept all entries in its log",
		WhyUnsafe:     "An earlier leader may have committed an entry that the new leader does not yet know to be committed.",
		Lesson:        "log-repair",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.LeaderAppendOnly },
	},
	{
		ID: RulePersistsTerm, Name: "persistsTerm",
		Kind: Safety, Group: GroupPersistence, Section: "Figure 2",
		Title:         "Persist the current term",
		Summary:       "currentTerm survives a crash.",
		Description:   "A node persists currentTerm before it responds to an RPC.",
		WhenOff:       "A restarted node returns to term 0 and can take part in old terms again (Terms Never Go Back, Election Safety).",
		CorrectAction: "persisted its term",
		WhyUnsafe:     "A node that forgets its term can vote again in that term, or follow a leader that has been deposed.",
		Lesson:        "leader-crash",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.PersistsTerm },
	},
	{
		ID: RulePersistsVote, Name: "persistsVote",
		Kind: Safety, Group: GroupPersistence, Section: "Figure 2",
		Title:         "Persist the vote",
		Summary:       "votedFor survives a crash.",
		Description:   "A node persists votedFor before it grants a vote.",
		WhenOff:       "A restarted node can vote twice in the same term (violates Election Safety).",
		CorrectAction: "persisted its vote",
		WhyUnsafe:     "After a restart, the node can vote again in the same term and give a second candidate a majority.",
		Lesson:        "leader-crash",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.PersistsVote },
	},
	{
		ID: RulePersistsLog, Name: "persistsLog",
		Kind: Safety, Group: GroupPersistence, Section: "Figure 2",
		Title:         "Persist the log",
		Summary:       "Log entries survive a crash.",
		Description:   "A node persists log entries before it acknowledges them.",
		WhenOff:       "A restarted node loses entries that counted toward a commit (violates Leader Completeness).",
		CorrectAction: "persisted its log",
		WhyUnsafe:     "A leader may have counted the lost entries toward a commit, and this node can now vote for a candidate that lacks them.",
		Lesson:        "leader-crash",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.PersistsLog },
	},
	{
		ID: RuleCountsVotersOnce, Name: "countsVotersOnce",
		Kind: Safety, Group: GroupElection, Section: "§5.2",
		Title:         "Count each voter once",
		Summary:       "A duplicated vote does not count a second time.",
		Description:   "A candidate counts each voter once, even if its vote arrives several times.",
		WhenOff:       "A duplicated vote is counted twice, which can produce two leaders in one term (violates Election Safety).",
		CorrectAction: "counted each voter only once",
		WhyUnsafe:     "A candidate that counts a voter twice can win without a majority, so another can win the same term.",
		Lesson:        "first-election",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.CountsVotersOnce },
	},
	{
		ID: RuleTruncatesTail, Name: "truncatesTail",
		Kind: Safety, Group: GroupReplication, Section: "§5.3",
		Title:         "Delete everything after a conflict",
		Summary:       "No stale entry survives behind a conflicting one.",
		Description:   "When a follower deletes a conflicting entry, it also deletes all entries after it.",
		WhenOff:       "The follower overwrites the conflicting entry in place and keeps the stale entries after it (violates Log Matching).",
		CorrectAction: "also deleted the entries after the conflict",
		WhyUnsafe:     "The entries after a conflict belong to another history, so logs that share them no longer agree on what precedes them.",
		Lesson:        "log-repair",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.TruncatesTail },
	},
	{
		ID: RuleKeepsVoteOnStepDown, Name: "keepsVoteOnStepDown",
		Kind: Safety, Group: GroupElection, Section: "Figure 2, §5.2",
		Title:         "Remember the vote after stepping down",
		Summary:       "A former candidate cannot vote again in the same term.",
		Description:   "A candidate or leader that steps down within the same term remembers that it voted for itself.",
		WhenOff:       "The node can vote for another candidate in the same term, producing two leaders (violates Election Safety).",
		CorrectAction: "kept its vote until the end of the term",
		WhyUnsafe:     "The node can now vote again in the same term and give a second candidate a majority.",
		Lesson:        "first-election",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.KeepsVoteOnStepDown },
	},
	{
		ID: RuleSnapshotKeepsSuffix, Name: "snapshotKeepsSuffix",
		Kind: Safety, Group: GroupSnapshots, Section: "§7, Figure 13",
		Title:         "Keep the entries after a snapshot",
		Summary:       "A matching snapshot replaces only a prefix of the log.",
		Description:   "If a snapshot matches a prefix of the log, the follower keeps the entries that follow the snapshot.",
		WhenOff:       "A delayed snapshot can delete entries that the follower has since acknowledged (violates Leader Completeness).",
		CorrectAction: "kept the entries after the snapshot",
		WhyUnsafe:     "The leader may already have counted the entries after the snapshot toward a commit.",
		Lesson:        "compaction",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.SnapshotKeepsSuffix },
	},
	{
		ID: RuleIgnoresOldSnapshots, Name: "ignoresOldSnapshots",
		Kind: Safety, Group: GroupSnapshots, Section: "§7",
		Title:         "Ignore old snapshots",
		Summary:       "A delayed snapshot never rolls the state machine back.",
		Description:   "A node ignores a snapshot that covers only entries it has already committed.",
		WhenOff:       "A delayed snapshot rolls the state machine back to an earlier state (violates State Never Goes Back).",
		CorrectAction: "ignored an outdated snapshot",
		WhyUnsafe:     "An older snapshot undoes commands that the node has already applied.",
		Lesson:        "compaction",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.IgnoresOldSnapshots },
	},
	{
		ID: RuleCommitsBeforeConfigChange, Name: "commitsBeforeConfigChange",
		Kind: Safety, Group: GroupMembership,
		Section:       "diss. §4.1, fixed on raft-dev in 2015",
		Title:         "Commit an entry before changing members",
		Summary:       "A new leader first commits an entry of its own term.",
		Description:   "A leader starts a membership change only after it has committed an entry from its own term.",
		WhenOff:       "Two leaders with different uncommitted configurations can use majorities that do not overlap (Leader Completeness, State Machine Safety).",
		CorrectAction: "committed an entry from its own term first",
		WhyUnsafe:     "An earlier leader's uncommitted change may survive elsewhere, and the majorities of the two configurations need not overlap.",
		Lesson:        "new-node",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.CommitsBeforeConfigChange },
	},
	{
		ID: RuleOneChangeAtATime, Name: "oneChangeAtATime",
		Kind: Safety, Group: GroupMembership, Section: "§6, diss. §4.1",
		Title:       "Make one membership change at a time",
		Summary:     "A change waits until the previous one is committed.",
		Description: "A leader does not start a membership change until the previous one is committed.",
		WhenOff: "The majorities before and after two concurrent changes may not overlap, " +
			"which can produce two leaders in one term (Election Safety, Leader Completeness, State Machine Safety).",
		CorrectAction: "waited until the previous change was committed",
		WhyUnsafe:     "Configurations that are two changes apart can have majorities that do not overlap, and each can decide alone.",
		Lesson:        "new-node",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.OneChangeAtATime },
	},
	{
		ID: RuleAppliesConfigOnAppend, Name: "appliesConfigOnAppend",
		Kind: Safety, Group: GroupMembership, Section: "§6",
		Title:       "Use a configuration as soon as it is appended",
		Summary:     "A node does not wait for the entry to be committed.",
		Description: "A node uses the latest configuration in its log, whether or not that entry is committed.",
		WhenOff: "A node switches configuration only when it applies the entry, " +
			"so it can rely on a majority of an obsolete configuration (Election Safety, Leader Completeness, State Machine Safety).",
		CorrectAction: "used the latest configuration in its log",
		WhyUnsafe:     "Other nodes may be further changes ahead, so a majority of the old configuration need not overlap with theirs.",
		Lesson:        "new-node",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.AppliesConfigOnAppend },
	},
	{
		ID: RuleNeedsBothMajorities, Name: "needsBothMajorities",
		Kind: Safety, Group: GroupMembership, Section: "§6",
		Title:       "Require both majorities in joint consensus",
		Summary:     "The old and the new configuration must both agree.",
		Description: "During joint consensus, elections and commits need separate majorities of the old and new configurations.",
		WhenOff: "The old and new configurations can make decisions independently, " +
			"producing two leaders in one term (Election Safety, Leader Completeness, State Machine Safety).",
		CorrectAction: "also required a majority of the old configuration",
		WhyUnsafe:     "A majority of the old voters may not know of the change, and can elect its own leader.",
		Lesson:        "joint-consensus",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.NeedsBothMajorities },
	},
	{
		ID: RuleConfirmsReads, Name: "confirmsReads",
		Kind: Safety, Group: GroupClients, Section: "§8, diss. §6.4",
		Title:         "Confirm leadership before a read",
		Summary:       "A leader checks that it has not been deposed.",
		Description:   "Before it serves a read without the log, a leader confirms its leadership with a heartbeat round or a lease.",
		WhenOff:       "A leader that does not know it has been deposed can return a stale value (violates Linearizability).",
		CorrectAction: "confirmed that it is still the leader",
		WhyUnsafe:     "Another leader may have been elected in the meantime and have committed newer writes.",
		Lesson:        "reads",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.ConfirmsReads },
	},
	{
		ID: RuleReadsAfterTermCommit, Name: "readsAfterTermCommit",
		Kind: Safety, Group: GroupClients, Section: "§8, diss. §6.4",
		Title:         "Commit an entry before serving reads",
		Summary:       "A new leader first brings its commitIndex up to date.",
		Description:   "A new leader serves reads without the log only after it has committed an entry from its own term.",
		WhenOff:       "The new leader's commit index may lag behind its predecessor's, so it can return a stale value (violates Linearizability).",
		CorrectAction: "waited to commit an entry from its own term",
		WhyUnsafe:     "Until then, a new leader's commit index can lag behind writes that an earlier leader has completed.",
		Lesson:        "reads",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.ReadsAfterTermCommit },
	},
	{
		ID: RuleLeaseAllowsForDrift, Name: "leaseAllowsForDrift",
		Kind: Safety, Group: GroupClients, Section: "diss. §6.4.1",
		Title:       "Shorten leases to allow for clock drift",
		Summary:     "A lease expires before another node can be elected.",
		Description: "A lease is shorter than the election timeout by a margin that covers the maximum clock drift (clockDrift).",
		WhenOff: "A leader with a slow clock can trust its lease after a new leader has been elected, " +
			"and return a stale value (violates Linearizability).",
		CorrectAction: "let its lease expire earlier",
		WhyUnsafe:     "If the leader's clock is slower than the others, they can elect a new leader while it still serves reads.",
		Lesson:        "leases",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.LeaseAllowsForDrift },
	},
	{
		ID: RuleLeaseEndsWithTransfer, Name: "leaseEndsWithTransfer",
		Kind: Safety, Group: GroupClients, Section: "diss. §6.4.1",
		Title:       "End the lease on a leadership transfer",
		Summary:     "The old leader stops serving reads from its lease.",
		Description: "A leader gives up its lease when it starts a leadership transfer, because the target can be elected before the lease expires.",
		WhenOff: "The old leader can serve reads under its lease after the target has been elected, " +
			"and return a stale value (violates Linearizability).",
		CorrectAction: "given up its lease when the transfer started",
		WhyUnsafe:     "The target does not wait for an election timeout, so it can be elected and commit writes before the lease ends.",
		Lesson:        "leases",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.LeaseEndsWithTransfer },
	},
	{
		ID: RuleAcksAfterFlush, Name: "acksAfterFlush",
		Kind: Safety, Group: GroupPersistence, Section: "Figure 2",
		Title:         "Flush entries before acknowledging them",
		Summary:       "A follower waits for fsync before it replies.",
		Description:   "With disk latency, a follower acknowledges entries only after they are flushed to disk (fsync).",
		WhenOff:       "A crash can lose entries that counted toward a commit (violates Leader Completeness).",
		CorrectAction: "flushed the entries to disk before acknowledging them",
		WhyUnsafe:     "The leader counts the acknowledgment toward a commit, but a crash can still erase the entries.",
		Lesson:        "leader-crash",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.AcksAfterFlush },
	},
	{
		ID: RuleVotesAfterFlush, Name: "votesAfterFlush",
		Kind: Safety, Group: GroupPersistence, Section: "Figure 2",
		Title:         "Flush the vote before sending it",
		Summary:       "A voter waits for fsync before it replies.",
		Description:   "With disk latency, a node sends its vote only after votedFor is flushed to disk (fsync).",
		WhenOff:       "After a crash, the node can vote again in the same term, producing two leaders (violates Election Safety).",
		CorrectAction: "flushed its vote to disk before sending it",
		WhyUnsafe:     "A crash can still erase the vote, and the node can then vote again in the same term.",
		Lesson:        "leader-crash",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.VotesAfterFlush },
	},
	{
		ID: RuleAcksInOrder, Name: "acksInOrder",
		Kind: Safety, Group: GroupPersistence, Section: "Figure 2",
		Title:       "Acknowledge writes in order",
		Summary:     "A reply waits until all earlier writes are on disk.",
		Description: "A node acknowledges a write only after all earlier writes are also on disk.",
		WhenOff: "If the disk completes writes out of order, " +
			"a crash can lose an acknowledged write along with the earlier ones it depends on (violates Leader Completeness).",
		CorrectAction: "also waited for the earlier writes",
		WhyUnsafe:     "A write survives a crash only if all earlier writes do, so a crash can erase what the node has reported.",
		Lesson:        "leader-crash",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.AcksInOrder },
	},

	{
		ID: RuleLeaderNoOp, Name: "leaderNoOp",
		Kind: Liveness, Group: GroupCommitment, Section: "§8",
		Title:       "Append a no-op when a node becomes leader",
		Summary:     "The no-op commits the entries of earlier terms.",
		Description: "A new leader immediately appends a no-op entry for its term.",
		WhenOff: "Entries from earlier terms stay uncommitted until a client sends a command. " +
			"Until then, the leader also cannot serve reads without the log or change the membership.",
		enabled: inAllProfiles,
		field:   func(r *Rules) *bool { return &r.LeaderNoOp },
	},
	{
		ID: RulePreVote, Name: "preVote",
		Kind: Liveness, Group: GroupExtensions, Section: "diss. §9.6",
		Title:   "Hold a pre-vote before an election",
		Summary: "A node checks that it can win before it starts a new term.",
		Description: "Before it starts an election, a node checks whether it could win, without incrementing its term. " +
			"Use this with checkQuorum; otherwise a leader that has lost its majority can block elections indefinitely.",
		WhenOff: "A partitioned node can return with a higher term and depose a healthy leader.",
		enabled: inProduction | inRaftengine,
		field:   func(r *Rules) *bool { return &r.PreVote },
	},
	{
		ID: RuleLeaderStickiness, Name: "leaderStickiness",
		Kind: Liveness, Group: GroupExtensions, Section: "§6, diss. §4.2.3",
		Title:       "Stick with an active leader",
		Summary:     "A node that hears from a leader ignores RequestVote.",
		Description: "A node ignores RequestVote messages if it has heard from a leader within the minimum election timeout.",
		WhenOff:     "A node that stops receiving heartbeats can disrupt the rest of the cluster.",
		WhyUnsafe:   "A lease assumes that no node helps to elect another leader until its election timeout has passed.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.LeaderStickiness },
	},
	{
		ID: RuleCheckQuorum, Name: "checkQuorum",
		Kind: Liveness, Group: GroupExtensions, Section: "diss. §6.2",
		Title:       "Step down without a majority (check quorum)",
		Summary:     "A leader that cannot reach a majority gives up.",
		Description: "A leader steps down if it has not heard from a majority within an election timeout.",
		WhenOff:     "A partitioned leader keeps its clients waiting indefinitely.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.CheckQuorum },
	},
	{
		ID: RuleStrictTimerReset, Name: "strictTimerReset",
		Kind: Liveness, Group: GroupElection, Section: "Figure 2, §5.2",
		Title:       "Reset the election timer sparingly",
		Summary:     "Only the leader or a granted vote resets the timer.",
		Description: "A node resets its election timer only when it hears from the current leader or grants a vote.",
		WhenOff: "Messages from deposed leaders and from candidates that cannot win also reset election timers, " +
			"so a node that could win may never start an election.",
		CorrectAction: "left its election timer running",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.StrictTimerReset },
	},
	{
		ID: RuleCheckReplyTerm, Name: "checkReplyTerm",
		Kind: Liveness, Group: GroupElection, Section: "§5.1",
		Title:         "Check the term of every reply",
		Summary:       "A node adopts a higher term that it sees in a reply.",
		Description:   "A node that sees a higher term in a reply adopts that term and becomes a follower.",
		WhenOff:       "A deposed leader never learns that it was deposed, and a candidate with a stale term keeps losing elections.",
		CorrectAction: "adopted the higher term in the reply",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.CheckReplyTerm },
	},
	{
		ID: RuleTermInPreVoteReply, Name: "termInPreVoteReply",
		Kind: Liveness, Group: GroupExtensions, Section: "diss. §9.6, §5.1",
		Title:         "Include the term in pre-vote rejections",
		Summary:       "A node with a stale term learns the current one.",
		Description:   "A pre-vote rejection carries the voter's term.",
		WhenOff:       "A node with a stale term never learns the current one, and keeps requesting pre-votes for a term that has passed.",
		CorrectAction: "included its term in the reply",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.TermInPreVoteReply },
	},
	{
		ID: RuleFailPendingOnStepDown, Name: "failPendingOnStepDown",
		Kind: Liveness, Group: GroupClients, Section: "§8",
		Title:       "Answer waiting clients after stepping down",
		Summary:     "A former leader tells its clients to try another node.",
		Description: "A leader that steps down tells its waiting clients to try another node.",
		WhenOff:     "Clients of a former leader get no response, so they wait until they time out, or forever if they have no timeout.",
		enabled:     inAllProfiles,
		field:       func(r *Rules) *bool { return &r.FailPendingOnStepDown },
	},
	{
		ID: RuleSnapshotDiscardsLog, Name: "snapshotDiscardsLog",
		Kind: Liveness, Group: GroupSnapshots, Section: "§7, Figure 13",
		Title:         "Discard a log that conflicts with a snapshot",
		Summary:       "The snapshot replaces the follower's entire log.",
		Description:   "If a snapshot's last entry conflicts with the log, the follower discards its entire log.",
		WhenOff:       "The follower keeps its conflicting entry and rejects the entries that follow, so the leader resends the same snapshot forever.",
		CorrectAction: "discarded the log that conflicts with the snapshot",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.SnapshotDiscardsLog },
	},
	{
		ID: RuleLearnerCatchUp, Name: "learnerCatchUp",
		Kind: Liveness, Group: GroupMembership, Section: "§6, diss. §4.2.1",
		Title:         "Let new nodes catch up as learners",
		Summary:       "A new node votes only after its log is up to date.",
		Description:   "A new node joins as a non-voting learner, and becomes a voter only after it has caught up with the log.",
		WhenOff:       "The new node counts toward the majority immediately, so the cluster may be unable to commit until it catches up.",
		CorrectAction: "let the new node catch up before making it a voter",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.LearnerCatchUp },
	},
	{
		ID: RuleNotifyRemoved, Name: "notifyRemoved",
		Kind: Liveness, Group: GroupMembership, Section: "diss. §4.2.3",
		Title:       "Notify removed nodes",
		Summary:     "A leader tells a node that it has been removed.",
		Description: "A leader keeps replicating to a removed node until the removal is committed, and then notifies it once.",
		WhenOff:     "The removed node never learns of its removal and keeps starting elections.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.NotifyRemoved },
	},
	{
		ID: RuleTransferCatchUp, Name: "transferCatchUp",
		Kind: Liveness, Group: GroupExtensions, Section: "diss. §3.10",
		Title:         "Update the target before a transfer",
		Summary:       "Leadership moves only to a node with a complete log.",
		Description:   "Before it transfers leadership, a leader brings the target's log up to date.",
		WhenOff:       "The node that should take over starts an election with an outdated log and cannot win.",
		CorrectAction: "brought the target up to date first",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.TransferCatchUp },
	},
	{
		ID: RuleTransferBlocksCommands, Name: "transferBlocksCommands",
		Kind: Liveness, Group: GroupExtensions, Section: "diss. §3.10",
		Title:         "Reject commands during a transfer",
		Summary:       "The leader's log stops growing while the target catches up.",
		Description:   "A leader stops accepting commands during a leadership transfer.",
		WhenOff:       "The leader's log keeps growing, so the node that should take over may never catch up and the transfer may never complete.",
		CorrectAction: "rejected commands during the transfer",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.TransferBlocksCommands },
	},
	{
		ID: RuleIgnoresOldTimeoutNow, Name: "ignoresOldTimeoutNow",
		Kind: Liveness, Group: GroupExtensions, Section: "diss. §3.10, §5.1",
		Title:         "Ignore a stale TimeoutNow",
		Summary:       "A delayed transfer cannot depose the current leader.",
		Description:   "A node ignores a TimeoutNow from an earlier term.",
		WhenOff:       "A delayed TimeoutNow can depose a healthy leader.",
		CorrectAction: "ignored a TimeoutNow from an earlier term",
		enabled:       inAllProfiles,
		field:         func(r *Rules) *bool { return &r.IgnoresOldTimeoutNow },
	},
	{
		ID: RuleRetriesRPCs, Name: "retriesRPCs",
		Kind: Liveness, Group: GroupExtensions, Section: "§5.1",
		Title:   "Retry ReadIndex and TimeoutNow",
		Summary: "A node resends these requests if they seem to be lost.",
		Description: "A node resends ReadIndex and TimeoutNow if they appear to be lost. " +
			"A follower that cannot reach any leader tells the clients of its pending reads to retry.",
		WhenOff: "One lost message makes a leadership transfer fail, or leaves a follower read without a response forever.",
		enabled: inPaper | inProduction,
		field:   func(r *Rules) *bool { return &r.RetriesRPCs },
	},
	{
		ID: RuleFastBackup, Name: "fastBackup",
		Kind: Optimization, Group: GroupExtensions, Section: "§5.3",
		Title:       "Skip a whole term when logs conflict",
		Summary:     "A leader repairs a follower's log in fewer round trips.",
		Description: "A rejection includes the conflicting term and its first index, so the leader can skip that entire term.",
		WhenOff:     "Repairing a follower's log takes one round trip per entry.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.FastBackup },
	},
	{
		ID: RulePipelining, Name: "pipelining",
		Kind: Optimization, Group: GroupExtensions, Section: "diss. §10.2.2",
		Title:       "Pipeline AppendEntries",
		Summary:     "A leader sends entries without waiting for replies.",
		Description: "A leader sends new entries without waiting for earlier ones to be acknowledged.",
		WhenOff:     "Only one AppendEntries is in flight per follower, so a new entry waits for the previous reply.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.Pipelining },
	},
	{
		ID: RuleChunkedSnapshots, Name: "chunkedSnapshots",
		Kind: Optimization, Group: GroupSnapshots, Section: "§7, Figure 13",
		Title:       "Send snapshots in chunks",
		Summary:     "Each message carries one part of the snapshot.",
		Description: "A snapshot is sent in chunks of chunkSize keys, one chunk per message.",
		WhenOff:     "A snapshot is sent in a single message, regardless of its size.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.ChunkedSnapshots },
	},
	{
		ID: RuleJointConsensus, Name: "jointConsensus",
		Kind: Optimization, Group: GroupMembership, Section: "§6",
		Title:       "Use joint consensus",
		Summary:     "One change can add or remove several nodes.",
		Description: "Membership changes go through a joint configuration, so any number of nodes can be added or removed at once.",
		WhenOff:     "Only one node can be added or removed at a time (diss. §4.1).",
		enabled:     inPaper | inProduction,
		field:       func(r *Rules) *bool { return &r.JointConsensus },
	},
	{
		ID: RuleReadIndex, Name: "readIndex",
		Kind: Optimization, Group: GroupClients, Section: "§8, diss. §6.4",
		Title:       "Serve reads without the log (ReadIndex)",
		Summary:     "The leader answers reads from its state machine.",
		Description: "Read-only commands bypass the log. The leader serves them from its state machine after confirming that it is up to date.",
		WhenOff:     "Every read is appended to the log and waits until a majority has stored it.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.ReadIndex },
	},
	{
		ID: RuleLeaseReads, Name: "leaseReads",
		Kind: Optimization, Group: GroupClients, Section: "diss. §6.4.1",
		Title:   "Serve reads under a lease",
		Summary: "The leader skips the heartbeat round for each read.",
		Description: "After a majority acknowledges a heartbeat, the leader holds a lease for slightly less than the shortest election timeout in the cluster " +
			"and serves reads without contacting the followers. This requires readIndex, and all nodes need leaderStickiness.",
		WhenOff: "Each read, or batch of reads, costs a round of heartbeats.",
		enabled: inNoProfile,
		field:   func(r *Rules) *bool { return &r.LeaseReads },
	},
	{
		ID: RuleFollowerReads, Name: "followerReads",
		Kind: Optimization, Group: GroupClients, Section: "diss. §6.4",
		Title:       "Serve reads from followers",
		Summary:     "A follower asks the leader only for a read index.",
		Description: "A follower requests a read index from the leader and then serves the read itself.",
		WhenOff:     "A follower redirects reads to the leader.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.FollowerReads },
	},
	{
		ID: RuleParallelLeaderWrite, Name: "parallelLeaderWrite",
		Kind: Optimization, Group: GroupExtensions, Section: "diss. §10.2.1",
		Title:       "Replicate while writing to disk",
		Summary:     "A leader sends entries before its own fsync completes.",
		Description: "A leader replicates new entries while it writes them to its own disk, and counts its own replica after the flush.",
		WhenOff:     "A leader replicates entries only after it has flushed them to its own disk.",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.ParallelLeaderWrite },
	},
	{
		ID: RuleDiscardsResponses, Name: "discardsResponses",
		Kind: Optimization, Group: GroupClients, Section: "diss. §6.3",
		Title:   "Discard responses that the client has seen",
		Summary: "A session caches only the responses still needed.",
		Description: "Each write in a session carries the lowest request number for which the client still needs a response. " +
			"The state machine discards the cached responses to earlier requests, and rejects those requests if they arrive again.",
		WhenOff: "A session caches every response until it expires.",
		enabled: inPaper | inProduction,
		field:   func(r *Rules) *bool { return &r.DiscardsResponses },
	},
	{
		ID: RuleRespondsOnlyIfAsked, Name: "respondsOnlyIfAsked",
		Kind: Optimization, Group: GroupClients, Section: "§6, §8",
		Title:       "Respond only to requests that were received",
		Summary:     "Each attempt of a request gets at most one response.",
		Description: "A leader that completes an earlier leader's membership change responds only if the client has sent it the request too.",
		WhenOff:     "A client that sends a membership request once can get a response from each leader that works on the change.",
		enabled:     inPaper | inProduction,
		field:       func(r *Rules) *bool { return &r.RespondsOnlyIfAsked },
	},
	{
		ID: RuleIgnoresRemovedNodes, Name: "ignoresRemovedNodes",
		Kind: Optimization, Group: GroupMembership, Section: "§6",
		Title:       "Ignore rejections from removed nodes",
		Summary:     "A late rejection does not restart replication.",
		Description: "A leader ignores a rejection of AppendEntries from a node to which it no longer replicates its log.",
		WhenOff:     "A late rejection makes the leader send entries to a node that has left the cluster.",
		enabled:     inPaper | inProduction,
		field:       func(r *Rules) *bool { return &r.IgnoresRemovedNodes },
	},
	{
		ID: RuleExactlyOnce, Name: "exactlyOnce",
		Kind: ExactlyOnce, Group: GroupClients, Section: "§8, diss. §6.3",
		Title:       "Apply each command exactly once",
		Summary:     "A retried request gets the cached result.",
		Description: "The state machine detects a duplicate request by its serial number and returns the cached result instead of applying it again.",
		WhenOff:     "A retried request can be applied twice.",
		WhyUnsafe:   "A client that retries a request expects it to take effect only once.",
		Lesson:      "client-asks-again",
		enabled:     inProduction,
		field:       func(r *Rules) *bool { return &r.ExactlyOnce },
	},
	{
		ID: RuleSessions, Name: "sessions",
		Kind: ExactlyOnce, Group: GroupClients, Section: "§8, diss. §6.3",
		Title:   "Use client sessions",
		Summary: "Cached results expire with the client's session.",
		Description: "A client registers a session before it sends commands, and results are cached until the session expires. " +
			"If there are more than maxSessions, the least recently used session expires.",
		WhenOff: "Cached results never expire.",
		Lesson:  "client-asks-again",
		enabled: inProduction,
		field:   func(r *Rules) *bool { return &r.Sessions },
	},

	{
		ID: RuleEmptyHeartbeats, Name: "emptyHeartbeats",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Send empty heartbeats",
		Summary:     "A heartbeat never carries entries.",
		Description: "A heartbeat never carries entries, and its prevLogIndex is the leader's last index.",
		WhenOff:     "A heartbeat carries any entries that the follower lacks, like every other AppendEntries in Figure 2.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.EmptyHeartbeats },
	},
	{
		ID: RuleRetriesFromLastLog, Name: "retriesFromLastLog",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Retry from the follower's last index",
		Summary:     "After a rejection, the leader sends a single entry.",
		Description: "After a rejection, the leader sends a single entry, starting after the follower's last index or at the rejected index, whichever is lower.",
		WhenOff:     "The leader decrements nextIndex by one (§5.3), or skips the conflicting term if fastBackup is on.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.RetriesFromLastLog },
	},
	{
		ID: RuleResendsOnReply, Name: "resendsOnReply",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Resend entries after each reply",
		Summary:     "The leader also resends entries that are in flight.",
		Description: "After each acknowledgment, the leader sends the entries that the follower still lacks, even if they are already in flight.",
		WhenOff:     "Entries that are in flight are resent only with a heartbeat.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.ResendsOnReply },
	},
	{
		ID: RuleCommitsWholeMessages, Name: "commitsWholeMessages",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Commit only whole messages",
		Summary:     "commitIndex advances only to the end of a request.",
		Description: "A follower advances commitIndex only if leaderCommit is at least the index of the last entry in the AppendEntries.",
		WhenOff:     "A follower advances commitIndex to min(leaderCommit, index of last new entry) on every AppendEntries, as in Figure 2.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.CommitsWholeMessages },
	},
	{
		ID: RulePreVotesWhenForced, Name: "preVotesWhenForced",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Hold a pre-vote in a forced election",
		Summary:     "Voters grant it even if they have an active leader.",
		Description: "A node that is told to start an election requests pre-votes first. Voters grant them even if they have an active leader.",
		WhenOff:     "The node increments its term immediately, like the target of a leadership transfer (diss. §3.10).",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.PreVotesWhenForced },
	},
	{
		ID: RuleVoteComparesCommitIndex, Name: "voteComparesCommitIndex",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Compare a candidate's log with commitIndex",
		Summary: "A voter overlooks its own uncommitted entries.",
		Description: "A voter compares the candidate's log with its own commit index instead of its last entry. " +
			"A committed entry can be lost if the voters have not yet learned that it is committed (Leader Completeness). " +
			"The library stopped comparing votes this way on July 19, 2025, before its first release.",
		WhenOff:       "A voter compares the candidate's log with its own last entry (§5.4.1).",
		CorrectAction: "compared the candidate's log with its own last entry",
		WhyUnsafe:     "An entry can be committed before the voter learns of it, so the candidate may lack a committed entry.",
		enabled:       inRaftengine,
		field:         func(r *Rules) *bool { return &r.VoteComparesCommitIndex },
	},
	{
		ID: RuleKeepsOldVote, Name: "keepsOldVote",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Keep the vote from an earlier term",
		Summary: "Only a follower clears votedFor in a new term.",
		Description: "Only a follower clears votedFor in a new term, a candidate does not record its vote for itself, and a vote is never repeated. " +
			"After a crash, a candidate can vote for another node in the same term (Election Safety).",
		WhenOff:       "votedFor is cleared in every new term, and a candidate records its vote for itself (Figure 2).",
		CorrectAction: "recorded one vote per term, including a candidate's vote for itself",
		WhyUnsafe:     "Without a record of its vote in this term, the node can vote again and give a second candidate a majority.",
		enabled:       inRaftengine,
		field:         func(r *Rules) *bool { return &r.KeepsOldVote },
	},
	{
		ID: RuleTruncatesBeforeRejecting, Name: "truncatesBeforeRejecting",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Truncate the log before rejecting",
		Summary: "A follower deletes entries even if it rejects the request.",
		Description: "A follower truncates its log at prevLogIndex before it rejects AppendEntries. " +
			"If prevLogIndex is 0, it deletes its entire log before it checks the term. A delayed message can therefore delete committed entries (Leader Completeness).",
		WhenOff:       "A follower truncates its log only where it conflicts with an entry in the message (§5.3).",
		CorrectAction: "left its log unchanged",
		WhyUnsafe:     "The message may be a delayed one, and a leader may already have counted the deleted entries toward a commit.",
		enabled:       inRaftengine,
		field:         func(r *Rules) *bool { return &r.TruncatesBeforeRejecting },
	},
	{
		ID: RuleExceedsMaxEntries, Name: "exceedsMaxEntries",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Exceed the batch size by one entry",
		Summary:     "A request can carry maxEntries + 1 entries.",
		Description: "An AppendEntries sent after an acknowledgment can carry maxEntries + 1 entries.",
		WhenOff:     "No message carries more than maxEntries entries.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.ExceedsMaxEntries },
	},
	{
		ID: RuleStickyWithoutTimeout, Name: "stickyWithoutTimeout",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Stick with a silent leader",
		Summary: "A node that knows a leader rejects every pre-vote.",
		Description: "A node that knows a leader rejects pre-votes no matter how long that leader has been silent, " +
			"and a leader that steps down within its term still names itself as leader. This can block elections for a long time.",
		WhenOff: "A node rejects pre-votes only if it has heard from a leader within the minimum election timeout (diss. §4.2.3).",
		enabled: inRaftengine,
		field:   func(r *Rules) *bool { return &r.StickyWithoutTimeout },
	},
	{
		ID: RulePersistsCommit, Name: "persistsCommit",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Persist the commit index",
		Summary:     "commitIndex survives a crash.",
		Description: "commitIndex is persisted and survives a crash.",
		WhenOff:     "commitIndex is volatile, and a restarted node learns it from the leader (Figure 2).",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.PersistsCommit },
	},
	{
		ID: RuleTimeoutNowReply, Name: "timeoutNowReply",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Reply to TimeoutNow",
		Summary: "The target of a transfer replies before it campaigns.",
		Description: "The target of a leadership transfer replies to TimeoutNow before it starts its election. " +
			"It ignores TimeoutNow unless its log ends exactly where the leader expects.",
		WhenOff: "The target starts an election without replying (diss. §3.10).",
		enabled: inRaftengine,
		field:   func(r *Rules) *bool { return &r.TimeoutNowReply },
	},
	{
		ID: RuleNodesRequestMembership, Name: "nodesRequestMembership",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Let nodes ask to join or leave",
		Summary: "A node requests its own membership change.",
		Description: "A node asks the leader to add or remove it, and shuts down after it has left. " +
			"While a node is joining, it does not increase the number of nodes needed for a majority.",
		WhenOff: "An administrator requests membership changes as a client (diss. §4.1).",
		enabled: inRaftengine,
		field:   func(r *Rules) *bool { return &r.NodesRequestMembership },
	},
	{
		ID: RuleOnlyFollowersSnapshot, Name: "onlyFollowersSnapshot",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Take snapshots only on followers",
		Summary:     "A leader transfers leadership before it takes a snapshot.",
		Description: "Only a follower takes a manual snapshot. A leader transfers leadership first.",
		WhenOff:     "Every node takes its own snapshots, regardless of its role (§7).",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.OnlyFollowersSnapshot },
	},
	{
		ID: RuleProbesAfterSnapshot, Name: "probesAfterSnapshot",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Probe a follower after a snapshot",
		Summary: "The leader sends an empty heartbeat before more entries.",
		Description: "After a follower installs a snapshot, the leader sends an empty heartbeat and then the rest of the log, " +
			"waiting for a reply after each message. Only followers in the leader's term accept a snapshot.",
		WhenOff: "The leader continues with the entry after the snapshot, and a candidate that receives a snapshot becomes a follower (§7, Figure 13).",
		enabled: inRaftengine,
		field:   func(r *Rules) *bool { return &r.ProbesAfterSnapshot },
	},
	{
		ID: RuleOnlyFollowersVote, Name: "onlyFollowersVote",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Let only followers vote",
		Summary:     "A candidate or leader rejects requests in its own term.",
		Description: "A candidate or leader rejects every RequestVote for its current term, even if it has not recorded a vote.",
		WhenOff:     "A node's role does not matter, because votedFor alone prevents a second vote in a term (Figure 2).",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.OnlyFollowersVote },
	},
	{
		ID: RuleIgnoresDuplicateAppend, Name: "ignoresDuplicateAppend",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Ignore a repeated AppendEntries",
		Summary:     "A follower skips a request whose first entry it has.",
		Description: "A follower that already has the first entry of an AppendEntries acknowledges the request, but ignores its other entries and its commit index.",
		WhenOff:     "A follower skips the entries that it already has, appends the rest and advances commitIndex (Figure 2).",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.IgnoresDuplicateAppend },
	},
	{
		ID: RuleKeepsProgress, Name: "keepsProgress",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Keep follower progress across terms",
		Summary: "A reelected leader reuses nextIndex and matchIndex.",
		Description: "A reelected leader keeps nextIndex and matchIndex from its previous term as leader. " +
			"An outdated matchIndex can then commit an entry that no majority stores (Leader Completeness).",
		WhenOff:       "A leader reinitializes nextIndex and matchIndex after every election (Figure 2).",
		CorrectAction: "reinitialized nextIndex and matchIndex",
		WhyUnsafe:     "That matchIndex is from an earlier term, and either log may have changed since, so the replica may not exist.",
		enabled:       inRaftengine,
		field:         func(r *Rules) *bool { return &r.KeepsProgress },
	},
	{
		ID: RuleOptimisticNextIndex, Name: "optimisticNextIndex",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Advance nextIndex before the reply",
		Summary: "The leader assumes that sent entries will arrive.",
		Description: "The leader advances nextIndex when it sends missing entries, without waiting for the acknowledgment. " +
			"It commits only once nextIndex is past the end of its log, and it may answer an acknowledgment with an empty AppendEntries.",
		WhenOff: "An acknowledgment sets nextIndex to matchIndex + 1 and can always advance commitIndex (Figure 2).",
		enabled: inRaftengine,
		field:   func(r *Rules) *bool { return &r.OptimisticNextIndex },
	},
	{
		ID: RuleReceivesAfterShutdown, Name: "receivesAfterShutdown",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Receive messages after shutting down",
		Summary:     "A node that has left still empties its inbox.",
		Description: "A node that has left the cluster still takes messages from its inbox, so they appear in the trace table. They have no effect.",
		WhenOff:     "Messages to a node that has left the cluster are lost.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.ReceivesAfterShutdown },
	},
	{
		ID: RuleStopsBeforeHandling, Name: "stopsBeforeHandling",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Shut down before handling a message",
		Summary:     "A leaving candidate stops instead of becoming a follower.",
		Description: "A candidate that has asked to leave shuts down as soon as a message would make it a follower, without processing that message.",
		WhenOff:     "The candidate processes the message and replies before it shuts down.",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.StopsBeforeHandling },
	},
	{
		ID: RuleLoadingRoundTimeout, Name: "loadingRoundTimeout",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:   "Limit each catch-up round",
		Summary: "A joining node gets one election timeout per round.",
		Description: "When a node asks to join, each catch-up round after the first is limited to the maximum election timeout. " +
			"The leader rejects the request when that time expires.",
		WhenOff: "The leader rejects the request at the first heartbeat after a round has taken ten minimum election timeouts.",
		enabled: inRaftengine,
		field:   func(r *Rules) *bool { return &r.LoadingRoundTimeout },
	},
	{
		ID: RuleTransferUsesMaxTimeout, Name: "transferUsesMaxTimeout",
		Kind: Dialect, Group: GroupRaftengine, Section: raftengineSource,
		Title:       "Give a transfer the maximum timeout",
		Summary:     "A transfer's deadline is fixed instead of random.",
		Description: "The deadline for a leadership transfer is the maximum election timeout.",
		WhenOff:     "The deadline is a random election timeout (diss. §3.10).",
		enabled:     inRaftengine,
		field:       func(r *Rules) *bool { return &r.TransferUsesMaxTimeout },
	},
}
