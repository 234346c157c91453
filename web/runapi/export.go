package runapi

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"strconv"

	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/handout"
	"raftplay/web/httpio"
)

// exportContentTypes maps export formats to media types. Formats that are not listed are plain
// text.
var exportContentTypes = map[string]string{
	"json":     "application/json",
	"csv":      "text/csv; charset=utf-8",
	"markdown": "text/markdown; charset=utf-8",
	"scenario": "application/yaml",
	"html":     "text/html; charset=utf-8",
}

// extraExtensions holds the file extensions of the formats that package export does not implement.
var extraExtensions = map[string]string{"scenario": "yaml", "html": "html"}

// sendFile responds with a download in one of the export formats. name has no extension.
func sendFile(w http.ResponseWriter, body *httpio.Buffer, name, format string) {
	extension := cmp.Or(export.Extensions[format], extraExtensions[format])
	w.Header().Set("Content-Disposition", fmt.Sprintf(`attachment; filename="%s.%s"`, name, extension))
	body.Send(w, cmp.Or(exportContentTypes[format], "text/plain; charset=utf-8"))
}

// exportRequest is the query of GET /api/sessions/{id}/export.
type exportRequest struct {
	format                  string
	branch, section, cursor int
	heading                 link.Heading
}

// parseExportRequest parses and validates the query of r. It reports only the first invalid parameter.
func parseExportRequest(r *http.Request) (exportRequest, error) {
	branch, branchErr := queryInt(r, "branch", defaultBranch)
	section, sectionErr := queryInt(r, "section", 0)
	cursor, cursorErr := queryInt(r, "cursor", 0)
	heading, headingErr := queryHeading(r)
	req := exportRequest{
		format:  r.URL.Query().Get("format"),
		branch:  branch,
		section: section,
		cursor:  cursor,
		heading: heading,
	}

	if err := cmp.Or(branchErr, sectionErr, cursorErr, headingErr); err != nil {
		return req, err
	}
	if req.format == "html" && section != 0 {
		return req, httpio.BadRequest(
			"the html format always includes every section: omit section, and use cursor to set the initial event")
	}
	return req, nil
}

// exportSession responds with a branch of the session as a download, in the format that the query names.
func (a *API) exportSession(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	req, err := parseExportRequest(r)
	if err != nil {
		return err
	}

	write := req.writeText
	if req.format == "html" {
		// Load the template before the job starts, because in a browser it has to be downloaded.
		generator, err := a.loadHandoutGenerator()
		if err != nil {
			return err
		}
		write = func(to io.Writer, job *session.Job, sess *session.Session, key string) error {
			return req.writeHandout(to, job, sess, key, generator)
		}
	}

	render := func(job *session.Job, sess *session.Session) (*httpio.Buffer, error) {
		return httpio.NewBuffer(r, job.Yield, func(to io.Writer) error { return write(to, job, sess, call.Key) })
	}
	body, err := inSessionJob(r.Context(), a, call, render)
	if err != nil {
		return err
	}
	sendFile(w, body, "raftplay", req.format)
	return nil
}

// loadHandoutGenerator returns the generator of HTML exports. It reports a missing or invalid template as a temporary
// failure, because a static site has to download the template.
func (a *API) loadHandoutGenerator() (generator *handout.Generator, err error) {
	template, err := a.handout()
	if err == nil {
		generator, err = handout.FromTemplate(template)
	}
	if err != nil {
		return nil, api.Errorf(api.LimitReached,
			"the HTML export could not be loaded: check your connection and try again (%v)", err)
	}
	return generator, nil
}

// writeHandout writes a branch as a standalone HTML page.
func (req exportRequest) writeHandout(
	to io.Writer, job *session.Job, sess *session.Session, key string, generator *handout.Generator,
) error {
	shared, err := sess.ExportLink(job, key, req.branch, req.cursor)
	if err != nil {
		return err
	}
	shared.Heading = req.heading

	played, err := playLink(job, shared)
	if err != nil {
		return err
	}
	return generator.Write(to, played)
}

// writeText writes a branch in any format but HTML.
func (req exportRequest) writeText(to io.Writer, job *session.Job, sess *session.Session, key string) error {
	run, scenario, err := sess.CopyBranch(job, key, req.branch)
	if err != nil {
		return err
	}
	scenario = req.heading.ApplyTo(scenario)

	// The exporters cannot handle a failed write, so emit keeps the first error and drops the remaining output.
	var writeErr error
	emit := func(page []byte) {
		if writeErr == nil {
			_, writeErr = to.Write(page)
		}
	}

	if err := req.encodeRun(emit, run, scenario, job.Limits().ExportEvents); err != nil {
		return api.Errorf(api.Refused, "%v", err)
	}
	return writeErr
}

// encodeRun passes run to emit in the requested text format. Unless that is a scenario, JSON or CSV, it returns an
// error if the run has more than maxEvents events.
func (req exportRequest) encodeRun(emit func([]byte), run *sim.Run, scenario *lang.Scenario, maxEvents int) error {
	if req.format == "scenario" {
		source, err := lang.Encode(scenario, run.Actions())
		emit(source)
		return err
	}

	isLimitedFormat := req.format != "json" && req.format != "csv"
	if events := run.Journal().Len(); isLimitedFormat && events > maxEvents {
		return fmt.Errorf("the run has %d events, but the limit for this format is %d: "+
			"export it as JSON or CSV, or pass its link to raftplay export", events, maxEvents)
	}
	return export.Write(emit, req.format, scenario.ExportDocument(run), req.section)
}

// queryHeading returns the query parameters title and note.
func queryHeading(r *http.Request) (link.Heading, error) {
	heading := link.Heading{Title: r.URL.Query().Get("title"), Note: r.URL.Query().Get("note")}
	if err := heading.Validate(); err != nil {
		return heading, httpio.BadRequest("%v", err)
	}
	return heading, nil
}

// queryInt parses a query parameter as a non-negative integer. It returns fallback if the parameter
// is missing.
func queryInt(r *http.Request, name string, fallback int) (int, error) {
	text := r.URL.Query().Get(name)
	if text == "" {
		return fallback, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 {
		return 0, httpio.BadRequest("invalid %s %q: expected a non-negative integer", name, text)
	}
	return n, nil
}
