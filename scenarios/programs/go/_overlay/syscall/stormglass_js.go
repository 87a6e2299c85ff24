// Added to the package syscall: the calls of Linux that stores such as bbolt need. Go itself serves files.

package syscall

import (
	"runtime"
	"unsafe"
)

//go:wasmimport stormglass refuse
func hostRefuse(what string)

//go:wasmimport stormglass print
//go:noescape
func hostPrint(fd int32, text unsafe.Pointer, length int32)

//go:wasmimport stormglass mapFile
func hostMapFile(memory unsafe.Pointer, length int32, fd int32, offset float64)

//go:wasmimport stormglass unmapFile
func hostUnmapFile(memory unsafe.Pointer)

// StormglassRefuse tells Stormglass that the program needs something that is not simulated.
func StormglassRefuse(what string) Errno {
	runtime.StormglassStack(true)
	hostRefuse(what)
	return ENOSYS
}

// hostAsOnLinux begins the text of an error in lower case, because programs search for "connection refused".
func hostAsOnLinux(text string) string {
	if len(text) < 2 || text[1] < 'a' {
		return text
	}
	return string(text[0]|0x20) + text[1:]
}

// StormglassFirstSocket is added to the id of a socket, to make a descriptor that no file has.
const StormglassFirstSocket = 1 << 20

//go:wasmimport stormglass read
//go:noescape
func hostRead(id int32, into unsafe.Pointer, length int32) int32

//go:wasmimport stormglass write
//go:noescape
func hostWrite(id int32, data unsafe.Pointer, length int32, goroutine uint32) int32

// hostReadSocket never blocks. It returns EAGAIN, as a socket of Go on Linux does.
func hostReadSocket(fd int, into []byte) (int, error) {
	id := int32(fd - StormglassFirstSocket)
	return hostResult(hostRead(id, unsafe.Pointer(unsafe.SliceData(into)), int32(len(into))))
}

// hostWriteStream writes to a socket, or to the program's output.
func hostWriteStream(fd int, data []byte) (int, error) {
	start, length := unsafe.Pointer(unsafe.SliceData(data)), int32(len(data))
	if fd < StormglassFirstSocket {
		hostPrint(int32(fd), start, length)
		return len(data), nil
	}
	return hostResult(hostWrite(int32(fd-StormglassFirstSocket), start, length, runtime.StormglassStack(false)))
}

func hostResult(result int32) (int, error) {
	if result < 0 {
		return -1, errnoErr(Errno(-result))
	}
	return int(result), nil
}

// hostList gives an open folder its names, when the program begins to read them.
func hostList(folder *jsFile) error {
	if folder.entries == nil || folder.dirIdx > 0 {
		return nil
	}
	names, err := fsCall("readdir", folder.path)
	if err != nil {
		return err
	}
	folder.entries = make([]string, names.Length())
	for i := range folder.entries {
		folder.entries[i] = names.Index(i).String()
	}
	return nil
}

// hostCall serves a system call by its number on linux/amd64.
func hostCall(number, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, errno Errno) {
	switch number {
	case SYS_FSYNC, SYS_FDATASYNC:
		errno, _ = Fsync(int(a1)).(Errno)
	case SYS_FTRUNCATE:
		errno, _ = Ftruncate(int(a1), int64(a2)).(Errno)
	case SYS_MMAP:
		r1, errno = hostMap(int(a5), int64(a6), a2, int(a3), int(a4))
	case SYS_MUNMAP:
		hostUnmap(a1)
	case SYS_STATFS, SYS_FSTATFS:
		Fstatfs(0, *(**Statfs_t)(unsafe.Pointer(&a2)))
	case SYS_GETPID, SYS_GETTID:
		r1 = uintptr(Getpid())
	case SYS_GETUID, SYS_GETEUID, SYS_GETGID, SYS_GETEGID:
		r1 = uintptr(Getuid())
	case SYS_FALLOCATE:
		// Some file systems lack it, so programs know another way.
		errno = EOPNOTSUPP
	case SYS_GETSOCKOPT:
		errno = ENOPROTOOPT
	case SYS_IOCTL:
		errno = ENOTTY
	case SYS_FLOCK, SYS_FCNTL:
		// A host runs one process, so no other one can hold a lock on a file.
	case SYS_MADVISE, SYS_FADVISE64, SYS_SYNC_FILE_RANGE, SYS_MLOCK, SYS_MUNLOCK, SYS_SETSOCKOPT:
		// These change only the speed.
	case SYS_GETRUSAGE:
		// A program takes no processor time in the simulation.
	default:
		errno = StormglassRefuse("a system call")
	}
	return r1, 0, errno
}

// A store may map gigabytes ahead of its data, and WebAssembly has only four. Nothing reads beyond the end of
// a file, so a longer mapping needs memory only for its beginning.
const hostMappedMax = 64 << 20

type hostMapping struct {
	memory unsafe.Pointer
	size   uintptr
}

var hostMappings = map[uintptr]hostMapping{}

// hostMap copies a file into memory. Stormglass then repeats each write to that file in the copy.
func hostMap(fd int, offset int64, length uintptr, protection, flags int) (uintptr, Errno) {
	isFile := flags&MAP_ANON == 0
	if isFile && protection&PROT_WRITE != 0 {
		return 0, StormglassRefuse("writing to a mapped file")
	}
	if isFile {
		length = min(length, hostMappedMax)
	}
	memory := runtime.StormglassAllocate(length)
	if memory == nil {
		return 0, StormglassRefuse("more than 4 GB of memory")
	}
	hostMappings[uintptr(memory)] = hostMapping{memory, length}
	if isFile {
		hostMapFile(memory, int32(length), int32(fd), float64(offset))
	}
	return uintptr(memory), 0
}

func hostUnmap(address uintptr) {
	if mapping, isMapped := hostMappings[address]; isMapped {
		delete(hostMappings, address)
		hostUnmapFile(mapping.memory)
		runtime.StormglassFree(mapping.memory, mapping.size)
	}
}

func Mmap(fd int, offset int64, length int, protection int, flags int) ([]byte, error) {
	address, errno := hostMap(fd, offset, uintptr(length), protection, flags)
	if errno != 0 {
		return nil, errno
	}
	return unsafe.Slice((*byte)(hostMappings[address].memory), length), nil
}

func Munmap(mapped []byte) error {
	hostUnmap(uintptr(unsafe.Pointer(unsafe.SliceData(mapped))))
	return nil
}

// The package golang.org/x/sys/unix calls this function by its name.
//
//go:linkname prlimit
func prlimit(_ int, _ int, _ *Rlimit, old *Rlimit) error {
	if old != nil {
		*old = Rlimit{Cur: 1 << 20, Max: 1 << 20}
	}
	return nil
}

// Fstatfs tells of a large, empty disk. A fault that fills it shows only when a write fails.
func Fstatfs(_ int, disk *Statfs_t) error {
	*disk = Statfs_t{Bsize: 4096, Frsize: 4096, Blocks: 1 << 26, Bfree: 1 << 26, Bavail: 1 << 26, Namelen: 255}
	return nil
}

func Statfs(_ string, disk *Statfs_t) error       { return Fstatfs(0, disk) }
func Getrusage(int, *Rusage) error                { return nil }
func Getrlimit(resource int, limit *Rlimit) error { return prlimit(0, resource, nil, limit) }
func Setrlimit(int, *Rlimit) error                { return nil }
func Fdatasync(fd int) error                      { return Fsync(fd) }
func Fallocate(int, uint32, int64, int64) error   { return EOPNOTSUPP }
func Flock(int, int) error                        { return nil }
func FcntlFlock(uintptr, int, *Flock_t) error     { return nil }
func Madvise([]byte, int) error                   { return nil }
func Mlock([]byte) error                          { return nil }
func Munlock([]byte) error                        { return nil }
