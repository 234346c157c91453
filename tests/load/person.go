package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"regexp"
	"time"
)

// person is somebody who does ordinary things, one after the other: in a playground
// of their own, in a lesson, and in what others share.
type person struct {
	*visitor
	chance *rand.Rand
	files  []string // of the page

	own        *liveSession // the playground
	earlier    *liveSession // the first playground that was left
	ownLive    *live
	lessonLive *live
	class      *liveSession // somebody's, to look at
	stays      bool         // in the one playground, without lessons
	gone       bool         // the connections are, since something went wrong
}

// deed is a thing that people do, and how often among a hundred.
type deed struct {
	name  string
	often int
	do    func(*person, context.Context) error
}

var deeds = []deed{
	{"to deliver a message", 28, func(p *person, _ context.Context) error { return p.ownLive.act(timed(1)) }},
	{"to run a small policy", 14, func(p *person, _ context.Context) error { return p.ownLive.act(timed(10)) }},
	{"to play a step", 16, (*person).playStep},
	{"to read a played scenario", 8, func(p *person, ctx context.Context) error {
		return p.get(ctx, "/api/scenarios/"+p.scenario()+"/run")
	}},
	{"to fetch a file of the page", 12, func(p *person, ctx context.Context) error {
		return p.get(ctx, p.files[p.chance.IntN(len(p.files))])
	}},
	{"to export a run", 3, func(p *person, ctx context.Context) error {
		format := []string{"json", "markdown", "mermaid"}[p.chance.IntN(3)]
		return p.ask(ctx, http.MethodGet, p.own.path("/export?format="+format), p.own.Key, nil, nil)
	}},
	{"to make a short link", 4, func(p *person, ctx context.Context) error {
		_, err := p.makeLink(ctx, true)
		return err
	}},
	{"to open a link", 4, (*person).openLink},
	{"to look at somebody's session", 4, (*person).watch},
	{"to connect again", 5, (*person).reconnect},
	{"to open a playground", 1, (*person).open},
	{"to go on in an earlier playground", 1, (*person).comeBack},
}

// lessons are scenarios of the library that people look at.
var lessons = []string{"first-election", "log-replication", "leader-crash", "log-repair", "commit-rule"}

func (p *person) scenario() string { return lessons[p.chance.IntN(len(lessons))] }

var pageFile = regexp.MustCompile(`"(/v/[^"]+)"`)

// arrive loads the page and opens what a person needs for the rest.
func (p *person) arrive(ctx context.Context) error {
	index, err := p.request(ctx, http.MethodGet, "/", "", nil, false)
	if err != nil {
		return err
	}
	defer index.Close()
	page, err := io.ReadAll(index)
	if err != nil {
		return err
	}
	p.files = []string{"/"}
	for _, found := range pageFile.FindAllSubmatch(page, -1) {
		p.files = append(p.files, string(found[1]))
	}
	if err := p.open(ctx); err != nil || p.stays {
		return err
	}
	return p.openLesson(ctx)
}

// open opens a playground, with timers that run and a little that has happened, and
// leaves the one before.
func (p *person) open(ctx context.Context) error {
	if p.stays && p.own != nil {
		return p.reconnect(ctx)
	}
	s, err := p.start(ctx, running(map[string]any{"seed": 1 + p.chance.IntN(1000)}))
	if err != nil {
		return err
	}
	l, err := p.connect(ctx, s, s.Key, 0)
	if err != nil {
		return err
	}
	if p.ownLive != nil {
		p.ownLive.leave()
	}
	if p.earlier == nil {
		p.earlier = p.own
	}
	p.own, p.ownLive = s, l
	return l.act(timed(20))
}

// comeBack goes on in a playground that nobody has watched for a while.
func (p *person) comeBack(ctx context.Context) error {
	if p.earlier == nil {
		return p.open(ctx)
	}
	l, err := p.connect(ctx, p.earlier, p.earlier.Key, 0)
	if err != nil {
		return err
	}
	defer l.leave()
	return l.act(timed(1))
}

// reconnect connects again to the playground, as a page does after a pause.
func (p *person) reconnect(ctx context.Context) error {
	p.ownLive.leave()
	l, err := p.connect(ctx, p.own, p.own.Key, p.ownLive.length)
	if err == nil {
		p.ownLive = l
	}
	return err
}

func (p *person) openLesson(ctx context.Context) error {
	s, err := p.start(ctx, map[string]any{"scenario": p.scenario()})
	if err != nil {
		return err
	}
	l, err := p.connect(ctx, s, s.Key, 0)
	if err != nil {
		return err
	}
	if p.lessonLive != nil {
		p.lessonLive.leave()
	}
	p.lessonLive = l
	return nil
}

// playStep plays a lesson's next step; behind the last one, another lesson is opened.
func (p *person) playStep(ctx context.Context) error {
	if p.stays {
		return p.ownLive.act(timed(2))
	}
	err := p.lessonLive.ask(map[string]any{"do": "script", "branch": 1, "to": "step"})
	var no rejection
	if errors.As(err, &no) && no.Code == "refused" { // it has been played to its end
		return p.openLesson(ctx)
	}
	return err
}

func (p *person) makeLink(ctx context.Context, short bool) (link string, err error) {
	var made struct{ Link string }
	err = p.ask(ctx, http.MethodPost, p.own.path("/link"), p.own.Key, map[string]any{"branch": 1, "cursor": 1, "short": short}, &made)
	return made.Link, err
}

// openLink has a run played as somebody sees it who has got its link.
func (p *person) openLink(ctx context.Context) error {
	link, err := p.makeLink(ctx, false)
	if err != nil {
		return err
	}
	return p.ask(ctx, http.MethodPost, "/api/play", "", map[string]any{"link": link}, nil)
}

// watch joins a session to look at it, until all of it is there.
func (p *person) watch(ctx context.Context) error {
	l, err := p.connect(ctx, p.class, p.class.ViewKey, 0)
	if err != nil {
		return err
	}
	defer l.leave()
	for at := 0; at < l.length; {
		text, err := l.next()
		if err != nil {
			return err
		}
		var f frame
		if err := json.Unmarshal(text, &f); err != nil {
			return err
		}
		at = max(at, f.From+len(f.Events))
	}
	return nil
}

// forgetTab leaves the playground open in a page that nobody looks at, until the server says goodbye or ctx ends.
func (p *person) forgetTab(ctx context.Context) error {
	l, err := p.connect(ctx, p.own, p.own.Key, 0)
	if err != nil {
		return err
	}
	go func() {
		defer l.leave()
		for err := l.SetReadDeadline(time.Time{}); err == nil; {
			_, err = l.next()
		}
	}()
	return nil
}

// reload brings back the connections, as a page does when something went wrong.
func (p *person) reload(ctx context.Context) error {
	if err := p.reconnect(ctx); err != nil || p.stays {
		return err
	}
	return p.openLesson(ctx)
}
