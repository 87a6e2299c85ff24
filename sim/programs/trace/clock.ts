/** In recorded runs, notes the first lines that read the wall clock after it has jumped. */
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import { hasLines, note, recordedCause } from './tracing.ts';

/** Smaller steps are rounding and drift. */
const JUMP_MIN_US = 20_000;
/** These limits apply after each jump. Each read costs a stack. */
const READS_MAX = 100;
const LINES_MAX = 3;

const stateOf = perBoot(() => ({ offsetUs: NaN, jumpUs: 0, readsLeft: 0, lines: new Set<string>() }));

export function noteClockRead(guest: Guest): void {
  if (!hasLines(guest)) return;
  const state = stateOf(guest);
  const { clock } = guest.ports;
  const offsetUs = clock.wallUs() - clock.monotonicUs();
  const jumpUs = offsetUs - state.offsetUs;
  state.offsetUs = offsetUs;
  if (Math.abs(jumpUs) >= JUMP_MIN_US)
    Object.assign(state, { jumpUs, readsLeft: READS_MAX, lines: new Set() });
  if (state.readsLeft === 0 || state.lines.size === LINES_MAX) return;
  state.readsLeft -= 1;
  const { frames } = currentStack(guest, noteClockRead);
  const [reader] = frames;
  if (reader === undefined || state.lines.has(reader.line)) return;
  state.lines.add(reader.line);
  const origin = { cause: recordedCause(guest), place: placeIn(frames), within: withinIn(frames) };
  note(guest, { kind: 'clockRead', jumpUs: state.jumpUs, ...origin });
}
