package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// attack is something that one visitor does at full rate, until ctx is done.
type attack struct {
	name string
	does string                           // in a sentence
	do   func(*attacker, context.Context) // nil: a lecture hall is there, which is no attack
	// flags of the server, which make something happen soon that takes longer by default
	flags []string
}

// attacks are all of them. What each does is chosen to hurt: the server is to take it
// while nobody else notices.
var attacks = []attack{
	{"policies", "190 sessions of nine servers whose messages come twice run policies of 20,000 moves", (*attacker).policies, nil},
	{"events", "ten sessions take up events until there is no more room, and begin branches to go on", (*attacker).events, nil},
	{"names", "190 sessions name their branch again and again, where 16 MB may be kept and not 1 GB", (*attacker).names, []string{"-max-data=16"}},
	{"unread-exports", "60 connections ask for a large export, and do not read it", (*attacker).unreadExports, nil},
	{"plays", "200 connections have large scenarios played", (*attacker).plays, nil},
	{"watchers", "1,200 connections with the view key of a class keep its places taken, while its teacher connects again and again", (*attacker).watchers, nil},
	{"junk-frames", "ten viewers of a class send frames of 56 KB that mean nothing", (*attacker).junkFrames, nil},

	{"links", "the link of a long run is played, and opened in new sessions", (*attacker).links, nil},
	{"replays", "20 sessions play a long run again under other rules", (*attacker).replays, nil},
	{"handouts", "a run is made into a file with a page in it, again and again", (*attacker).handouts, nil},
	{"solutions", "64 connections ask for the solution that takes longest to play", (*attacker).solutions, nil},
	{"edits", "32 connections have a text of 400 KB edited", (*attacker).edits, nil},
	{"scripts", "190 sessions play a long script to its end, and begin again", (*attacker).scripts, nil},
	{"beginnings", "sessions begin in the middle of long scenarios, and are left", (*attacker).beginnings, nil},
	{"resumes", "100 sessions with long runs are opened whenever they have left memory, which they do after a second and not half an hour", (*attacker).resumes, []string{"-idle=1s"}},
	{"catch-ups", "100 connections ask for all events of a long run, and then again", (*attacker).catchUps, nil},
	{"deaf-viewers", "1,000 connections ask for all events of a long run, and do not read them", (*attacker).deafViewers, nil},
	{"churn", "connections to sessions that do not exist open and close as fast as they can", (*attacker).churn, nil},
	{"fragments", "ten viewers send a message that never ends, in empty pieces, and pings between them", (*attacker).fragments, nil},
	{"held-bodies", "requests with bodies of 500 KB stop before the last byte", (*attacker).heldBodies, nil},
	{"endless-requests", "18,000 requests stop after the first byte of their bodies", (*attacker).endlessRequests, nil},
	{"endless-heads", "18,000 requests stop before the end of their headers", (*attacker).endlessHeads, nil},
	{"idle-connections", "18,000 connections ask for one thing, and stay", (*attacker).idleConnections, nil},
	{"silent-viewers", "18,000 connections to a class never say hello", (*attacker).silentViewers, nil},
	{"hit-and-run", "connections ask for a run, and close without waiting for it, as fast as they can", (*attacker).hitAndRun, nil},
	{"knocks", "64 connections ask for new sessions without a pause, also when they are turned away", (*attacker).knocks, nil},
	{"searches", "four visitors search without a pause for what cannot happen", (*attacker).searches, nil},
	{"reads", "64 connections read the longest scenario again and again", (*attacker).reads, nil},

	{"lecture-hall", "no attack: 300 people behind one address arrive within seconds, and each has a session", nil, nil},
}

// choose returns the attacks with these names, which have commas between them.
func choose(names string) (chosen []attack, err error) {
	if names == "all" {
		return attacks, nil
	}
	for name := range strings.SplitSeq(names, ",") {
		at := slices.IndexFunc(attacks, func(a attack) bool { return a.name == name })
		if at < 0 {
			return nil, fmt.Errorf("there is no attack %q: -against list tells what there is", name)
		}
		chosen = append(chosen, attacks[at])
	}
	return chosen, nil
}
