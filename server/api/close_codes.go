package api

// CloseReason explains why the server closes a connection to a session or class.
type CloseReason struct {
	Code    int // status code for the WebSocket close frame
	Message string
	Version int // the server's protocol version if the client speaks another, and otherwise 0
}

// WebSocket close codes, from the range reserved for applications.
const (
	CloseSlow = 4001 // The client read too slowly.
	// The session was unloaded for inactivity or cannot be loaded, the class was deleted, or the protocol versions differ.
	CloseEnded      = 4002
	CloseNotAllowed = 4003 // The client's access key is invalid.
	CloseNotFound   = 4004 // The session or class does not exist, or the session has just been deleted.
	CloseRestart    = 4005 // The server or session is restarting, and the client should reconnect.
	CloseRolledBack = 4006 // The database lost recent changes, so the client should discard its state and reconnect.
)

// CloseTryAgainLater is the standard WebSocket close code for a temporary condition, such as overload.
const CloseTryAgainLater = 1013
