// Tests the teacher's list of pending devices.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listDeviceRequests } from '../../static/js/class/device-requests.js'

/** @param {boolean} online @param {...Omit<import('../../static/js/net/classes.js').PendingDevice, 'code'>} devices */
const student = (online, ...devices) => ({
  studentId: 1,
  name: 'Ada',
  icon: 0,
  color: 0,
  online,
  pendingDevices: devices.map(device => ({ code: '123 456', ...device })),
})

test('requests are listed oldest first, and only the single request for an offline row has no conflict', () => {
  const requests = listDeviceRequests([
    student(false, { device: 9 }),
    student(true, { device: 8 }),
    student(false, { device: 6, contested: true }),
    student(false, { device: 7, mismatch: true, rowHasMismatch: true }),
    student(false, { device: 4, rowHasMismatch: true }),
    student(false, { device: 5, rejected: true }),
    student(true),
  ])
  assert.deepEqual(
    requests.map(({ device, conflict }) => [
      device,
      conflict.match(/rejected|Several|mistyped|online|Another request|^$/)?.[0],
    ]),
    [
      [4, 'Another request'],
      [5, 'rejected'],
      [6, 'Several'],
      [7, 'mistyped'],
      [8, 'online'],
      [9, ''],
    ],
  )
})
