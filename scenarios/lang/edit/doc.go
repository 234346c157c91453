// Package edit implements the operations of the visual scenario editor. [ParseOutline] describes a
// file, and [Apply] changes it by splicing byte ranges, which preserves its formatting. Every edited
// file is parsed again and compared with the intended result, and the edit is rejected if they differ.
package edit
