/** The clocks and timers of a Go program. Go's own glue has whole milliseconds, and Node's timers. */
import type { Alarm } from '../../streams/connection.ts';
import type { Guest } from '../program/guest.ts';
import type { Glue } from './glue.ts';

/** Go takes a time of 0 for none. */
const UPTIME_NS = 1_000_000_000n;
const OFFSET_NS_MAX = 100_000;
/** A look at a real clock takes about this long. */
const LOOK_NS = 20;

/** @param enter runs code of Go */
export function serveClock(guest: Guest, go: Glue, enter: (work: () => void) => void): void {
  const { gojs } = go.importObject;
  const { clock } = guest.ports;
  gojs['runtime.nanotime1'] = (sp) =>
    go.mem.setBigInt64((sp >>> 0) + 8, UPTIME_NS + BigInt(guest.clockUs) * 1_000n, true);

  // Programs take `UnixNano()` for a seed or an id, so no two hosts and no two looks get the same one.
  const offsetNs = Math.floor((guest.globals['Math'] as Math).random() * OFFSET_NS_MAX);
  let latest = { us: NaN, ns: 0n };
  gojs['runtime.walltime'] = (sp) => {
    const us = clock.wallUs() + guest.clockUs - clock.monotonicUs();
    const ns = us === latest.us ? latest.ns + BigInt(LOOK_NS) : BigInt(us) * 1_000n + BigInt(offsetNs);
    latest = { us, ns };
    go.mem.setBigInt64((sp >>> 0) + 8, ns / 1_000_000_000n, true);
    go.mem.setInt32((sp >>> 0) + 16, Number(ns % 1_000_000_000n), true);
  };

  const timers = new Map<number, Alarm>();
  let lastId = 0;
  gojs['runtime.scheduleTimeoutEvent'] = (sp) => {
    const ms = Number(go.mem.getBigInt64((sp >>> 0) + 8, true));
    lastId += 1;
    timers.set(
      lastId,
      guest.timer(ms * 1_000, () => enter(() => go._resume())),
    );
    go.mem.setInt32((sp >>> 0) + 16, lastId, true);
  };
  gojs['runtime.clearTimeoutEvent'] = (sp) => {
    const id = go.mem.getInt32((sp >>> 0) + 8, true);
    timers.get(id)?.cancel();
    timers.delete(id);
  };
}
