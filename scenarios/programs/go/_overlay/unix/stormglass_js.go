// Added to golang.org/x/sys/unix, in place of its functions in assembly.

package unix

import "syscall"

//go:uintptrescapes
func Syscall(number, a1, a2, a3 uintptr) (r1, r2 uintptr, err syscall.Errno) {
	return syscall.Syscall(number, a1, a2, a3)
}

//go:uintptrescapes
func Syscall6(number, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err syscall.Errno) {
	return syscall.Syscall6(number, a1, a2, a3, a4, a5, a6)
}

func SyscallNoError(number, a1, a2, a3 uintptr) (r1, r2 uintptr) {
	r1, r2, _ = Syscall(number, a1, a2, a3)
	return r1, r2
}

func gettimeofday(*Timeval) syscall.Errno { return syscall.StormglassRefuse("a system call") }

var RawSyscall, RawSyscall6, RawSyscallNoError = Syscall, Syscall6, SyscallNoError
