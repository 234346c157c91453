//go:build !js

package fairshare

// yieldToEventLoop does nothing, because only a browser has an event loop.
func yieldToEventLoop() {}
