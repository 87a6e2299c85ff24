/** `stormglass diff`: finds the first event that differs between two repros or traces. */
import { existsSync, readFileSync } from 'node:fs';
import { counted, exact } from '../../../reports/words/figures.ts';
import { hostsOf } from '../../../properties/run/hosts.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { eventLimitOf } from '../event-limit.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { fitsWhenParsed } from '../../../reports/result/json-size.ts';
import { hasRoomFor, inputTooLarge } from '../../engine/input/heap-room.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { openRepro } from '../../engine/replay/open-repro.ts';
import { isEvent, type TraceLine } from '../../engine/replay/trace-lines.ts';
import { replayRun } from '../../engine/campaign/replay-run.ts';
import type { TracedEvent } from '../../engine/run/run-contract.ts';
import { checkedRef } from './checked-ref.ts';
import { formatEvent } from './trace-view.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { readTrace, type RecordedTrace } from './open-trace.ts';

const eventsBefore = 5;

interface Side {
  readonly trace: RecordedTrace;
  readonly plan: unknown;
}

/** @returns 0 if both are the same, 1 if they differ */
export async function diff(a: string, b: string, outlet: Outlet): Promise<number> {
  const left = await sideOf(a);
  const right = await sideOf(b);
  if (left.plan !== null && right.plan !== null) {
    const path = firstDifference(left.plan, right.plan, 'plan');
    if (path !== null) outlet.say([`The plans differ at ${path}.`]);
  }
  const { events } = left.trace;
  const others = right.trace.events;
  let at = 0;
  while (at < events.length && at < others.length && same(events[at]!, others[at]!)) at += 1;
  if (at === events.length && at === others.length) {
    outlet.say([`Same: ${counted(at, 'event')}.`]);
    return exitCodes.held;
  }
  const format = (event: TracedEvent | undefined, side: Side): string =>
    event === undefined ? 'has ended' : formatEvent(event, side.trace).trimStart();
  outlet.say([
    `They differ from event ${exact((events[at] ?? others[at])!.seq)} on; ${counted(at, 'event')} before it ${at === 1 ? 'is' : 'are'} the same.`,
    '',
    ...events
      .slice(Math.max(0, at - eventsBefore), at)
      .map((event) => `    ${formatEvent(event, left.trace).trimStart()}`),
    `A   ${format(events[at], left)}`,
    `B   ${format(others[at], right)}`,
    '',
    `A: ${a}`,
    `B: ${b}`,
  ]);
  return exitCodes.violated;
}

/** Texts may be the same although payloads differ, so the hashes are compared too. */
function same(a: TracedEvent, b: TracedEvent): boolean {
  return a.seq === b.seq && a.at === b.at && a.host === b.host && a.text === b.text && a.hash === b.hash;
}

/** Reads a trace, or replays a repro. */
async function sideOf(path: string): Promise<Side> {
  if (!existsSync(path)) {
    throw new InputError('REPRO_NOT_FOUND', `there is no file ${path}.`, [
      'try: npx stormglass diff A.json B.json, two repros or traces (replay … --out DIR writes one)',
    ]);
  }
  if (path.endsWith('.jsonl')) {
    const bytes = readFileSync(path);
    if (!fitsWhenParsed(bytes, hasRoomFor)) throw inputTooLarge(path);
    const trace = readTrace(bytes.toString());
    if (trace !== null) return { trace, plan: null };
    throw new InputError('BAD_TRACE', `${path} is not a trace, or is incomplete.`, [
      'try: npx stormglass replay … --out DIR, to write a new one',
    ]);
  }
  const repro = openRepro(path);
  const watchdogMs = eventLimitOf(undefined, undefined, repro);
  const ref = await checkedRef(repro, { what: path }, watchdogMs);
  const lines: TraceLine[] = [];
  const replayed = await replayRun(
    { ref, seed: repro.seed, repro, watchdogMs, onEvents: (batch) => lines.push(...batch) },
    acquireWorker,
  );
  const events = lines.filter(isEvent);
  return {
    trace: { scenario: replayed.result.scenario, seed: repro.seed, ...hostsOf(replayed), events },
    plan: repro.plan,
  };
}

export function firstDifference(a: unknown, b: unknown, path: string): string | null {
  if (Object.is(a, b)) return null;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) {
    return `${path}: ${short(a)} and ${short(b)}`;
  }
  const keys = new Set([...Object.keys(a), ...Object.keys(b)]);
  for (const key of keys) {
    const inner = Array.isArray(a) ? `${path}[${key}]` : `${path}.${key}`;
    const found = firstDifference(
      (a as Record<string, unknown>)[key],
      (b as Record<string, unknown>)[key],
      inner,
    );
    if (found !== null) return found;
  }
  return null;
}

function short(value: unknown): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}
