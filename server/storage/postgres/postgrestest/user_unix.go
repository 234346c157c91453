//go:build unix

package postgrestest

import "syscall"

// attributesOfUser returns the attributes of a process that runs as another user.
func attributesOfUser(uid, gid int) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}}
}
