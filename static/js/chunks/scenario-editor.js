// The lazily loaded chunk with the scenario editor.

import '../editor/editor.js'
