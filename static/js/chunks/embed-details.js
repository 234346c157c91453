// The lazily loaded chunk with the parts that only some embeds show: the cluster view and the violation card.

import './embed-screen.js'
import '../cluster/stage.js'
import '../components/key-events-switch.js'
import '../components/violation-card.js'
