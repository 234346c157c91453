// The lazily loaded chunk with the scenario editor.

import './first-screen.js'
import '../editor/editor.js'
