/**
 * Lets the clients pause for just as long as a program keeps an idle connection open. A request then races
 * with the closing of its connection, a moment that calls at random times hardly ever hit.
 */
import type { Random } from '../../../core/ports.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { ClientPlan } from '../../engine/author/scenario.ts';
import { notesOf } from '../../engine/run/record-notes.ts';

/** A connection that ends sooner after its last answer was not kept for later. */
const IDLE_LEAST_US = 900_000;
const RESTS = 6;
/** The first calls after the start open the connections. */
const FIRST_US = 2_000_000;
/** Times that round to the same multiple of this count as one limit. */
const SAME_LIMIT_US = 500_000;
/** Bursts are spread over two round trips, which cross a link four times. */
const SPREAD_IN_DELAYS = 4;

/** The distinct times, from its last request, after which a server closed a connection of a baseline run. */
export function idleLimitsOf(record: RunRecord): readonly number[] {
  const lastUse = new Map<string, { readonly atUs: number; readonly server: number }>();
  const limits = new Map<number, number>();
  for (const { note, host, atUs } of notesOf(record)) {
    if (note.kind === 'requestTaken' && note.via !== undefined) lastUse.set(note.via, { atUs, server: host });
    if (note.kind !== 'connectionChanged' || note.change === 'connects' || note.change === 'connected')
      continue;
    const used = lastUse.get(note.connection);
    lastUse.delete(note.connection);
    if (used?.server !== host || atUs - used.atUs < IDLE_LEAST_US) continue;
    limits.set(Math.round((atUs - used.atUs) / SAME_LIMIT_US), atUs - used.atUs);
  }
  return [...limits.values()];
}

/**
 * Draws the times at which all clients call at once.
 * @param delayUs the delay of each link: the window is a round trip wide
 */
export function burstsUs(limitUs: number, delayUs: number, random: Random): readonly number[] {
  const bursts = [FIRST_US];
  for (let atUs = FIRST_US; bursts.length <= RESTS;) {
    atUs += limitUs + random.between(0, SPREAD_IN_DELAYS * delayUs);
    bursts.push(atUs);
  }
  return bursts;
}

/** The first calls of a client come at these times, and the others follow as planned. */
export function withBursts(client: ClientPlan, bursts: readonly number[]): ClientPlan {
  const operations = client.operations.map((planned, i) => {
    const notBeforeUs = bursts[i];
    return notBeforeUs === undefined ? planned : { ...planned, waitUs: 0, notBeforeUs };
  });
  return { ...client, operations };
}
