package postgrestest

import "syscall"

// attributesOfUser is never called on Windows, which has no root user.
func attributesOfUser(_, _ int) *syscall.SysProcAttr { return nil }
