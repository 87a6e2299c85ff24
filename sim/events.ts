/** The kinds of queue entries, as small integers, and the meaning of `a`, `b` and the body of each. */

/** A host boots. */
export const START = 1;
/** A message arrives: a = sender, b = its number on the link, body = the message or its frame. */
export const DELIVER = 2;
/** A timer may be due: a = key, b = generation. */
export const TIMER = 3;
/** An fsync completes on the disk: a = request. */
export const FSYNCED = 4;
/** Tells a process after a pause that an fsync has ended: a = token, b = boot, body = error. */
export const SYNC_NOTICE = 5;
/** An episode starts, ends, or ticks: a = its index in the plan, b = number of the tick. */
export const FAULT_START = 6;
export const FAULT_END = 7;
export const FAULT_TICK = 8;
/** The recorded start of an episode whose trigger did not fire again: a = its index in the plan. */
export const FAULT_PINNED = 9;
/** The quorum is healed; everything is healed. */
export const HEAL_QUORUM = 10;
export const HEAL_ALL = 11;
/** A script starts or ends a fault: a = the number of its episode, body = a `SteeredEvent`. */
export const STEERED = 12;
/** A script looks at the world. This is no event. */
export const LOOK = 13;
/** The faults and the load stop, so that the system can settle, and they go on again. */
export const PAUSE_BEGIN = 14;
export const PAUSE_END = 15;

export const kindNames: readonly string[] = [
  'none',
  'start',
  'deliver',
  'timer',
  'fsynced',
  'synced',
  'fault',
  'fault-end',
  'fault-tick',
  'fault',
  'heal',
  'heal',
  'none',
  'none',
  'heal',
  'heal',
];
