// Package api defines the types that the server and its clients share: WebSocket frames, the JSON
// form of a scenario, error codes and server limits.
//
// The JSON keys and enum values are a wire format and must not change. docs/api.md and
// web/openapi.yaml describe the protocol.
package api
