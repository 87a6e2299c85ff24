/** Lists the steps of a baseline run: each distinct route, statement, command and script. */
import assert from 'node:assert';
import { group } from 'd3-array';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { requestsOf, type Request } from '../../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { StepTaken } from '../../../../properties/programs/services/steps.ts';
import { fileAndLine } from '../../../../reports/timeline/step.ts';
import { wordsOfStep } from '../../../../sim/faults/request-match.ts';
import type { System } from '../../../engine/author/scenario.ts';
import { notesOf } from '../../../engine/run/record-notes.ts';
import { answeredIn } from '../../../programs/runtime/rehearsed-requests.ts';

export interface BaselineStep {
  /** The step is spelled as in `Pattern.step`. */
  readonly step: string;
  /** The line that sent it: `shop.ts:14`; empty: unknown. */
  readonly place: string;
  /** The most that it ever did. A poll that finds no work only reads. */
  readonly effect: 'commits' | 'writes' | 'reads';
  /** The most rows that an SQL statement wrote or locked. */
  readonly rows: number;
  readonly sender: number;
  readonly server: number;
  /** The mean time between two of them. Null: it only occurs at the start. */
  readonly gapUs: number | null;
  /** When it last came. */
  readonly lastUs: number;
  /** A handshake or other chatter of a driver. */
  readonly isRoutine: boolean;
  /** The time from the head of an HTTP answer to the last part of its body. 0: it is written at once. */
  readonly streamsUs: number;
  /** The ids of the clients' calls that led to it. None: a program sends it by itself. */
  readonly calls: readonly number[];
  /** Those of them in which it had its `effect`. */
  readonly fullCalls: readonly number[];
  /** In several calls, it is the first answer that a program waits for. */
  readonly isFirstWait: boolean;
  /** The step's sender is a client that sets no time limit. */
  readonly waitsForEver: boolean;
}

interface Seen {
  readonly taken: StepTaken;
  readonly request: Request;
  readonly atUs: number;
  streamsUs: number;
}

/** If one line sends more shapes than this that differ in a word, that word is a value. */
const SHAPES_MAX = 8;
/** A step that no host sent more often than this belongs to its start. */
const AT_START_MAX = 2;

/** Lists the steps in the order in which they first occurred. */
export function baselineStepsOf(system: System, record: RunRecord): readonly BaselineStep[] {
  const seen = seenIn(system, record);
  const general = generalSteps(seen);
  const limited = callsWithLimit(record);
  const waitsForEver = ({ request }: Seen): boolean =>
    request.asker >= record.servers && !limited.has(request.cause);
  const firstWaits = firstWaitsIn(seen, record);
  return [...group(seen, ({ taken }) => general.get(taken.step) ?? taken.step)].map(([step, all]) => ({
    ...stepOf(step, all, waitsForEver),
    isFirstWait: all.filter((one) => firstWaits.has(one)).length > AT_START_MAX,
  }));
}

function seenIn(system: System, record: RunRecord): readonly Seen[] {
  const notes = notesOf(record);
  const answered = answeredIn(system, notes);
  const requests = new Map(requestsOf(record).map((one) => [one.id, one]));
  const seen: Seen[] = [];
  const lastOn = new Map<string, Seen>();
  for (const placed of notes) {
    const { note, host: node, atUs } = placed;
    const streaming =
      note.kind === 'dataSent' && note.form === 'body' ? lastOn.get(note.connection) : undefined;
    if (streaming?.taken.server === node) streaming.streamsUs = atUs - streaming.atUs;
    const taken = answered.get(placed);
    const request = requests.get(taken?.request ?? '');
    if (taken === undefined || request === undefined || isOfBuiltIn(system, taken)) continue;
    const latest = { taken, request, atUs, streamsUs: 0 };
    seen.push(latest);
    lastOn.set(taken.connection, latest);
  }
  return seen;
}

/** The own requests of built-in servers, such as replication, are not the user's work. */
function isOfBuiltIn({ services = [] }: System, { sender, call }: StepTaken): boolean {
  return call === null && services.some(({ kind, hosts }) => kind !== 'program' && hosts.includes(sender));
}

/** Answers are seen in the order in which they are sent, so the client's own one is the last of its call. */
function firstWaitsIn(seen: readonly Seen[], { servers }: RunRecord): ReadonlySet<Seen> {
  const ofCalls = seen.filter(({ taken, request }) => taken.call !== null && request.isRoutine !== true);
  const firsts = firstOfEach(ofCalls, ({ taken }) => taken.call?.id);
  return new Set(firsts.filter(({ taken }) => taken.sender < servers));
}

/** A timer that a call sets and that never runs is its time limit. One that runs is a pause. */
function callsWithLimit(record: RunRecord): ReadonlySet<string> {
  const open = new Map<string, number>();
  for (const { note } of notesOf(record)) {
    if (note.kind !== 'timerSet' && note.kind !== 'timerRan') continue;
    const { cause = '' } = note;
    open.set(cause, (open.get(cause) ?? 0) + (note.kind === 'timerSet' ? 1 : -1));
  }
  return new Set([...open].flatMap(([cause, count]) => (count > 0 ? [cause] : [])));
}

/** Finds ids that are plain words: `GET /users/ada` and its like become `GET /users/*`. */
function generalSteps(seen: readonly Seen[]): ReadonlyMap<string, string> {
  const general = new Map<string, string>();
  const places = new Map(
    seen.flatMap(({ taken, request }) =>
      // In SQL, a plain word is never a value.
      request.facts.syntax === 'sql' ? [] : [[taken.step, request.place] as const],
    ),
  );
  const withoutOneWord = [...places].flatMap(([step, place]) => {
    const words = wordsOfStep(step);
    // The sender, the server and the method or command stay.
    const first = wordsOfStep(/^.*?: \S+ /.exec(step)?.[0] ?? step).length - 1;
    return words.slice(first).map((_, i) => ({ step, place, wanted: words.with(first + i, '*').join('') }));
  });
  for (const alike of group(withoutOneWord, ({ place, wanted }) => `${place} ${wanted}`).values())
    if (alike.length > SHAPES_MAX) for (const { step, wanted } of alike) general.set(step, wanted);
  return general;
}

function stepOf(
  step: string,
  all: readonly Seen[],
  waitsForEver: (one: Seen) => boolean,
): Omit<BaselineStep, 'isFirstWait'> {
  const writes = all.filter(({ taken }) => taken.effect === 'writes');
  const telling = writes.length > 0 ? writes : all;
  const [first] = telling;
  const lastUs = telling.at(-1)?.atUs;
  assert(first !== undefined && lastUs !== undefined, 'the baseline run has taken the step');
  const { taken, request, atUs } = first;
  const bySender = [...group(telling, (one) => one.taken.sender).values()];
  const recurs = bySender.some(({ length }) => length > AT_START_MAX);
  const place = request.within ?? request.place;
  return {
    step,
    place: request.place === '' ? place : fileAndLine(request.place),
    effect: taken.isCommit ? 'commits' : taken.effect,
    rows: all.reduce((most, one) => Math.max(most, one.taken.rows), 0),
    sender: taken.sender,
    server: taken.server,
    gapUs: recurs ? Math.ceil((lastUs - atUs) / (telling.length - 1)) : null,
    lastUs,
    streamsUs: Math.min(...telling.map((one) => one.streamsUs)),
    calls: all.flatMap((one) => one.taken.call?.id ?? []),
    fullCalls: telling.flatMap((one) => one.taken.call?.id ?? []),
    waitsForEver: all.some(waitsForEver),
    isRoutine: all.every((one) => one.request.isRoutine === true),
  };
}
