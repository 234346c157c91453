package link

// Field numbers are stored in links, so a number must never change or be reused. The maximum of a range
// has the number after that of its minimum; see [putRange].

// Field numbers of a [Run].
const (
	fieldRunBehaviorVersion = 1
	fieldRunConfig          = 2
	fieldRunScenario        = 3
	fieldRunSource          = 4
	fieldRunCursor          = 5
	fieldRunActions         = 6
	fieldRunRecording       = 7
	fieldRunTitle           = 8
	fieldRunNote            = 9
	fieldRunView            = 10
	fieldRunComparison      = 11
)

// Field numbers of a [Comparison].
const (
	fieldComparisonConfig       = 1
	fieldComparisonActions      = 2
	fieldComparisonDigest       = 3
	fieldComparisonRecording    = 4
	fieldComparisonIsOlder      = 5
	fieldComparisonOlderName    = 6
	fieldComparisonNewerName    = 7
	fieldComparisonShift        = 8
	fieldComparisonStoppedEarly = 9
	fieldComparisonIsWhatIf     = 10
	fieldComparisonIsReplay     = 11
	fieldComparisonSkipped      = 12
	fieldComparisonRedirect     = 13
)

// Field numbers of an element of [Comparison.Shifts].
const (
	fieldShiftOlder = 1
	fieldShiftNewer = 2
)

// Field numbers of an element of [Comparison.Redirects].
const (
	fieldRedirectEvent = 1
	fieldRedirectFrom  = 2
	fieldRedirectTo    = 3
)

// Field numbers of an action.
const (
	fieldActionNode        = 1
	fieldActionTo          = 2
	fieldActionMessage     = 3
	fieldActionAfter       = 4
	fieldActionMs          = 5
	fieldActionCommand     = 6
	fieldActionHold        = 7
	fieldActionKeep        = 8
	fieldActionGroups      = 9
	fieldActionRunning     = 10
	fieldActionNetwork     = 11
	fieldActionEdit        = 12
	fieldActionClear       = 13
	fieldActionPolicy      = 14
	fieldActionNodes       = 15
	fieldActionUntil       = 16
	fieldActionCount       = 17
	fieldActionTitle       = 18
	fieldActionUnrecorded  = 19
	fieldActionOrder       = 20
	fieldActionClient      = 21
	fieldActionRequest     = 22
	fieldActionFreezeClock = 23
	fieldActionOverrides   = 24
	fieldActionTimers      = 25
	fieldActionUpTo        = 40
)

// Field numbers of a stop condition.
const (
	fieldUntilWhen     = 1
	fieldUntilNode     = 2
	fieldUntilAllNodes = 3
	fieldUntilIndex    = 4
	fieldUntilType     = 5
	fieldUntilMs       = 6
)

// Field numbers of a manual edit.
const (
	fieldEditTerm         = 1
	fieldEditVote         = 2
	fieldEditTruncateFrom = 3
	fieldEditAppend       = 4
	fieldEditCommit       = 5
)

// Field numbers of an entry that a manual edit appends.
const (
	fieldEntryTerm    = 1
	fieldEntryCommand = 2
)

// Field numbers of a rule's name, both in the cluster's settings and in an override.
const (
	fieldRuleEnabled  = 2
	fieldRuleDisabled = 3
)

// Field numbers of the cluster's settings. The rules and paramFields use further numbers.
const (
	fieldSettingsProfile        = 1
	fieldSettingsNodes          = 4
	fieldSettingsSendMode       = 6
	fieldSettingsSeed           = 7
	fieldSettingsTimers         = 8
	fieldSettingsNetwork        = 9
	fieldSettingsImplementation = 10
	fieldSettingsOverride       = 11
	fieldSettingsClients        = 12
	fieldSettingsDisk           = 16
)

// Field numbers of a per-node override. The rules and overrideParamFields use further numbers.
const (
	fieldOverrideNode        = 1
	fieldOverrideElectionMin = 5
	fieldOverrideElectionMax = 6
	fieldOverrideHeartbeat   = 7
	fieldOverrideClockSpeed  = 8
	fieldOverrideDiskMin     = 31
	fieldOverrideDiskMax     = 32
)

// Field numbers of the timer settings.
const (
	fieldTimersMode        = 1
	fieldTimersElectionMin = 2
	fieldTimersElectionMax = 3
	fieldTimersHeartbeat   = 4
)

// Field numbers of the network settings.
const (
	fieldNetworkLatencyMin = 1
	fieldNetworkLatencyMax = 2
	fieldNetworkLoss       = 3
	fieldNetworkDuplicate  = 4
	fieldNetworkReorder    = 5
)

// Field numbers of the disk settings.
const (
	fieldDiskMode       = 1
	fieldDiskLatencyMin = 2
	fieldDiskLatencyMax = 3
)

// Field numbers of the client settings.
const (
	fieldClientsCount   = 1
	fieldClientsTimeout = 2
)
