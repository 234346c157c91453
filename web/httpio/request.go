package httpio

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"strings"

	"raftplay/server/api"
)

// BadRequest returns an error for a malformed request or frame.
func BadRequest(format string, args ...any) error {
	return api.Errorf(api.Malformed, format, args...)
}

// ReadBody returns the request body, which must have the media type of JSON. It relies on the server's
// middleware to limit the size of the body.
func ReadBody(r *http.Request) ([]byte, error) {
	mediaType, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if err != nil || mediaType != "application/json" {
		return nil, BadRequest("the request body must be JSON: set Content-Type to application/json")
	}

	text, err := io.ReadAll(r.Body)
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &tooLarge):
		return nil, BadRequest("the request body is too large: the limit is %d bytes", tooLarge.Limit)
	case errors.As(err, new(*api.Error)): // The middleware has already described the problem.
		return nil, err
	case err != nil:
		return nil, BadRequest("cannot read the request body: %v", err)
	}
	return text, nil
}

// ReadJSON decodes the result of [ReadBody] into to, and rejects unknown keys.
func ReadJSON(r *http.Request, to any) error {
	text, err := ReadBody(r)
	if err != nil {
		return err
	}
	if err := checkJSONLimits(text); err != nil {
		return BadRequest("invalid request body: %v", err)
	}
	return decodeJSON(text, to)
}

// decodeJSON decodes a request body into to, and rejects unknown keys.
func decodeJSON(text []byte, to any) error {
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(to); err != nil {
		return BadRequest("invalid request body: %s", describeJSONError(err))
	}
	if _, err := d.Token(); err != io.EOF {
		return BadRequest("invalid request body: unexpected data after the JSON value")
	}
	return nil
}

// BearerToken returns the token in the Authorization header of r, or "" if there is none.
func BearerToken(r *http.Request) string {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return ""
	}
	return token
}
