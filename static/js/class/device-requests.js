// Lists the devices that wait for the teacher's approval, and tells which of them need a closer look.

/** @import { PendingDevice, Student } from '../net/classes.js' */

/**
 * A pending device with the student whose row it asks for. `conflict` says why "Approve all" skips it, or is ''.
 * @typedef {PendingDevice & {student: Student, conflict: string}} DeviceRequest
 */

/**
 * @param {Student} student
 * @param {PendingDevice} device
 */
function describeConflict({ online }, { rejected, mismatch, contested, rowHasMismatch }) {
  if (mismatch) return 'The name does not match the roster, so the ID may be mistyped.'
  if (rejected) return 'A device that is signed in with this ID rejected the request.'
  if (contested) return 'Several devices have asked for this ID.'
  if (rowHasMismatch) return 'Another request for this ID has a name that does not match the roster.'
  return online ? 'Another device is online with this ID.' : ''
}

/**
 * Returns the requests of all students, oldest first, so that a new request does not move the others.
 * @param {Iterable<Student>} students
 * @returns {DeviceRequest[]}
 */
export const listDeviceRequests = students =>
  [...students]
    .flatMap(student =>
      (student.pendingDevices ?? []).map(device => ({
        ...device,
        student,
        conflict: describeConflict(student, device),
      })),
    )
    .sort((a, b) => a.device - b.device)
