/** The changes of the servers' logs, by event of the page, and the kinds of their entries. */
import { logChanges, type RunRecord } from '../../../properties/run/run-record.ts';
import type { Drawn } from './drawn-steps.ts';
import type { EntryAskers } from '../../../properties/run/entry-askers.ts';
import type { LogTable } from '../run-page.ts';
import { shortValue } from '../../words/observation-words.ts';
import { stringFieldOf } from '../../../properties/run/fields.ts';
import type { Transition } from '../../../properties/run/transitions.ts';

const [appended, truncated, committed, , restored] = logChanges.keys();

/**
 * How many entries that were appended together have labels: the last ones. The page never shows more
 * together.
 */
const labelled = 16;

interface Row {
  readonly event: number;
  readonly host: number;
  readonly group: number;
  readonly change: number;
  readonly index: number;
  readonly term: number;
}

interface Pending {
  readonly host: number;
  readonly group: number;
  rows: { readonly change: number; index: number; readonly term: number }[];
  commit: { readonly index: number; readonly term: number } | null;
}

export interface EntrySources {
  readonly transitions: readonly Transition[];
  readonly askers: EntryAskers;
  readonly violating: { readonly group: number; readonly index: number };
}

export function logTable(record: RunRecord, drawn: Drawn, sources: EntrySources): LogTable {
  const rows: Row[] = [];
  const { steps, log } = record;
  let pending = new Map<string, Pending>();
  let place = 0;
  for (const row of inOrder(log.step)) {
    const step = log.step[row]!;
    const before = place;
    while (place < drawn.steps.length && drawn.steps[place]! < step) place += 1;
    if (place !== before) pending = flush(rows, before, pending);
    if (place === drawn.steps.length) break;
    const host = steps.host[step]!;
    const group = log.group[row]!;
    const key = `${host} ${group}`;
    const one = pending.get(key) ?? { host, group, rows: [], commit: null };
    pending.set(key, one);
    note(one, log.change[row]!, log.index[row]!, log.term[row]!);
  }
  if (place < drawn.steps.length) flush(rows, place, pending);
  const { group, index } = sources.violating;
  const column = (name: keyof Row): number[] => rows.map((one) => one[name]);
  return {
    event: column('event'),
    host: column('host'),
    group: column('group'),
    change: column('change'),
    index: column('index'),
    term: column('term'),
    labels: labelsOf(record, rows, sources),
    violating: index,
    violatingGroup: group,
  };
}

/** Rows by their step: those of one event stand in the order of their hosts' turns. */
function inOrder(step: readonly number[]): readonly number[] {
  const rows = [...step.keys()];
  return step.every((one, row) => row === 0 || step[row - 1]! <= one)
    ? rows
    : rows.sort((a, b) => step[a]! - step[b]! || a - b);
}

function note(one: Pending, change: number, index: number, term: number): void {
  const last = one.rows.at(-1);
  if (change === committed) one.commit = { index, term };
  else if (change === restored) {
    one.rows = [{ change, index, term }];
    one.commit = null;
  } else if (change === truncated) one.rows.push({ change, index, term });
  else if (change === appended) {
    if (last?.change === appended && last.term === term && last.index === index - 1) last.index = index;
    else one.rows.push({ change, index, term });
  }
}

function flush(into: Row[], event: number, pending: ReadonlyMap<string, Pending>): Map<string, Pending> {
  for (const { host, group, rows, commit } of pending.values()) {
    const all = commit === null ? rows : [...rows, { change: committed!, ...commit }];
    for (const row of all) into.push({ event, host, group, ...row });
  }
  return new Map();
}

/** The entries that the matrix may show: those that came with an event of the page. */
function labelsOf(record: RunRecord, rows: readonly Row[], sources: EntrySources): { [key: string]: string } {
  const wanted = new Set<string>();
  for (const { change, index, group } of rows) {
    if (change !== appended) continue;
    for (let one = Math.max(1, index - labelled + 1); one <= index; one += 1) wanted.add(`${group}:${one}`);
  }
  if (sources.violating.index > 0) wanted.add(`${sources.violating.group}:${sources.violating.index}`);
  const kinds = entryKinds(record);
  const reported = new Map<string, string>();
  for (const { group, index, observation } of sources.transitions) {
    const key = `${group}:${index}`;
    const word = transitionWord(observation.kind, stringFieldOf(observation, 'reason'));
    // A lock that is freed may be granted in the same entry: that is what it led to.
    if (word !== null) reported.set(key, reported.get(key) ?? word);
  }
  const labels = Object.create(null) as { [key: string]: string };
  for (const key of wanted) {
    const [group, index] = key.split(':').map(Number) as [number, number];
    const label = reported.get(key) ?? operationWord(sources.askers, group, index) ?? kinds.get(key);
    if (label !== undefined) labels[key] = label;
  }
  return labels;
}

type OperationFields = Partial<Record<'f' | 'name' | 'value', unknown>>;

function operationWord(askers: EntryAskers, group: number, index: number): string | null {
  const op = askers.operationOf(group, index)?.op as OperationFields | null | undefined;
  if (op === null || op === undefined) return null;
  if (typeof op.f !== 'string') return shortValue(op);
  if (op.f === 'command' && typeof op.name === 'string') return shortValue(op.name);
  return op.f.startsWith('put') && op.value !== undefined
    ? shortValue(JSON.stringify(op.value))
    : shortValue(op.f);
}

/** Entries that no client asked for: `noop`, `configuration`. */
function entryKinds({ observations }: RunRecord): Map<string, string> {
  const found = new Map<string, string>();
  for (const { group, observation } of observations) {
    if (observation.kind !== 'entryAppended') continue;
    const { index, entry } = observation as { index?: unknown; entry?: unknown };
    if (typeof entry === 'string' && entry !== 'command')
      found.set(`${group}:${String(index)}`, shortValue(entry));
  }
  return found;
}

const words: ReadonlyMap<string, string> = new Map([
  ['sessionOpened', 'open'],
  ['sessionEnded', 'end'],
  ['lockQueued', 'queue'],
  ['lockGranted', 'grant'],
  ['lockReentered', 'reenter'],
  ['lockRenewed', 'renew'],
  ['lockWaitEnded', 'wait over'],
  ['barrierCreated', 'create'],
  ['barrierDestroyed', 'destroy'],
  ['barrierJoined', 'register'],
  ['barrierLeft', 'leave'],
  ['barrierArrived', 'arrive'],
  ['barrierBroken', 'break'],
  ['barrierMoved', 'move'],
]);

/** A transition in a word; null where the operation says more. */
function transitionWord(kind: string, reason: string): string | null {
  if (kind === 'lockFreed')
    return reason === 'expired' ? 'expire' : reason === 'released' ? 'release' : 'free';
  return words.get(kind) ?? null;
}
