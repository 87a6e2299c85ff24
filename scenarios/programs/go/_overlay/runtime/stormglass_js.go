// Added to Go's runtime: the seed schedules the goroutines, and Stormglass learns their stacks.

package runtime

import (
	"internal/abi"
	"unsafe"
)

// hostPickNext moves a random goroutine to the head of the run queue. Go's random numbers come from the seed.
func hostPickNext(pp *p) {
	size := uint32(len(pp.runq))
	if waiting := pp.runqtail - pp.runqhead; waiting > 1 {
		head, picked := pp.runqhead%size, (pp.runqhead+cheaprandn(waiting))%size
		pp.runq[head], pp.runq[picked] = pp.runq[picked], pp.runq[head]
	}
}

// hostEvents counts the calls from the simulation, such as for a timer or for data from the network.
var hostEvents uint64

// hostPolls is a field of each goroutine. It counts what that goroutine has done within one event.
type hostPolls struct {
	event         uint64
	looks, sleeps uint32
}

const (
	hostSleepNs = 2e6
	// Real work, such as replaying a log, takes many locks too. It should lose little time.
	hostLooksMax = 1000
	// After so many sleeps in a row the goroutine only waits, so it needs few turns of its loop.
	hostSleepsOfWork, hostLooksOfLoop = 200, 20
	hostYieldsOneIn                   = 8
)

// hostLook is called where a busy loop looks for a change: at a lock, a channel or the clock. WebAssembly
// cannot preempt such a loop, and virtual time stands still while it runs. So it is put to sleep.
//
//go:yeswritebarrierrec
func hostLook() {
	gp := getg()
	if !hostMaySwitch(gp) {
		return
	}
	polls := &gp.hostPolls
	if polls.event != hostEvents {
		*polls = hostPolls{event: hostEvents}
	}
	polls.looks++
	if polls.looks > hostLooksMax || (polls.sleeps > hostSleepsOfWork && polls.looks > hostLooksOfLoop) {
		timeSleep(hostSleepNs)
		*polls = hostPolls{event: hostEvents, sleeps: polls.sleeps + 1}
	}
}

// hostMaySwitch is false within the runtime, and in the handler of an event, which must return at once.
func hostMaySwitch(gp *g) bool {
	isHandler := len(events) > 0 && events[len(events)-1].gp == gp
	return gp == gp.m.curg && gp.m.locks == 0 && !isHandler
}

// StormglassLock is called before a lock is taken. On a real machine, another goroutine may get there first.
func StormglassLock() {
	hostLook()
	if gp := getg(); hostMaySwitch(gp) && !runqempty(gp.m.p.ptr()) && cheaprandn(hostYieldsOneIn) == 0 {
		goyield()
	}
}

// StormglassAllocate returns memory that the garbage collector does not count, as that of a mapped file.
func StormglassAllocate(size uintptr) (memory unsafe.Pointer) {
	systemstack(func() {
		lock(&memlock)
		memory = memAlloc(size)
		unlock(&memlock)
	})
	return memory
}

// StormglassFree gives back what StormglassAllocate has returned.
func StormglassFree(memory unsafe.Pointer, size uintptr) { sysFreeOS(memory, size) }

//go:wasmimport stormglass wantsStacks
func hostWantsStacks() bool

//go:wasmimport stormglass frame
func hostFrame(function, file string, line int32)

//go:wasmimport stormglass unlocks
func hostUnlocks(goroutine uint32)

//go:wasmimport stormglass wakes
func hostWakes(goroutine, other uint32)

// Only the runs that make a timeline want stacks.
var hostHasStacks = hostWantsStacks()

// StormglassUnlock is called when a lock is given back. That is often the last line of a handler.
func StormglassUnlock() {
	if hostHasStacks {
		systemstack(func() { hostUnlocks(hostSendFrames()) })
	}
}

// hostWake is called when the current goroutine starts or wakes another one, which may then write for it.
func hostWake(other *g) {
	if hostHasStacks {
		systemstack(func() { hostWakes(hostSendFrames(), uint32(other.goid)) })
	}
}

// StormglassStack sends the stack of the current goroutine, and returns its number.
func StormglassStack(isAlwaysWanted bool) (goroutine uint32) {
	if hostHasStacks || isAlwaysWanted {
		systemstack(func() { goroutine = hostSendFrames() })
	}
	return goroutine
}

var hostSavedCache pcvalueCache

// hostSendFrames must leave no trace, because a run has the same hash with and without stacks. So it runs on
// the system stack, allocates nothing, and restores the random numbers that the cache of lookups has drawn.
func hostSendFrames() (goroutine uint32) {
	mp := getg().m
	if mp.curg == nil {
		return 0
	}
	random := mp.cheaprand
	hostSavedCache = mp.pcvalueCache
	var stack unwinder
	for stack.init(mp.curg, unwindSilentErrors); stack.valid(); stack.next() {
		inlined, frame := newInlineUnwinder(stack.frame.fn, stack.symPC())
		for ; frame.valid(); frame = inlined.next(frame) {
			if function := inlined.srcFunc(frame); function.funcID != abi.FuncIDWrapper {
				file, line := inlined.fileLine(frame)
				hostFrame(function.name(), file, int32(line))
			}
		}
	}
	mp.cheaprand, mp.pcvalueCache = random, hostSavedCache
	return uint32(mp.curg.goid)
}
