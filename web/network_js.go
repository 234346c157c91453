package web

import (
	"context"

	"raftplay/server/fairshare"
)

// metricsGatherer is empty, because a browser publishes no metrics.
type metricsGatherer struct{}

// ipOwner returns the local user, who is the only client in a browser.
func ipOwner(context.Context) fairshare.Owner { return fairshare.Local }
