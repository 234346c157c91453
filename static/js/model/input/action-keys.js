// Defines the keys that act on the focused node, client or pending message. The menus, the key handlers and the help
// dialog all read these tables.

export const NODE_KEYS = {
  timeOut: { key: 't', description: 'time out' },
  heartbeat: { key: 'h', description: 'send heartbeat' },
  command: { key: 'c', description: 'send a command' },
  flush: { key: 'f', description: 'flush to disk' },
  crash: { key: 'x', description: 'crash or restart' },
  pause: { key: 'p', description: 'pause or resume' },
  isolate: { key: 'i', description: 'isolate or reconnect' },
  cut: { key: 'l', description: 'cut a link' },
  restore: { key: 'u', description: 'restore a link' },
  transfer: { key: 'o', description: 'transfer leadership' },
  stepDown: { key: 'd', description: 'step down' },
  snapshot: { key: 'k', description: 'take a snapshot' },
  remove: { key: 'r', description: 'remove from the cluster' },
  override: { key: 's', description: 'override settings' },
  edit: { key: 'e', description: 'edit state' },
}

export const CLIENT_KEYS = {
  command: { key: 'c', description: 'send a command' },
  retry: { key: 'r', description: 'retry the last request' },
  abandon: { key: 'x', description: 'abandon the last request' },
}

export const MESSAGE_KEYS = {
  deliver: { key: 'd', description: 'deliver' },
  delay: { key: 'l', description: 'delay or release' },
  drop: { key: 'x', description: 'drop' },
  duplicate: { key: 'u', description: 'duplicate' },
  reorder: { key: 'Alt ↓', description: 'move behind the next message in the diagram' },
  inspect: { key: 'i', description: 'inspect' },
}

/** The key that opens a menu of all commands. */
export const MENU_KEY = { key: 'm', description: 'list all commands' }
