/** The operations of clients, their answers, and when they took effect. */
import type { EntryTimes } from '../../../properties/run/entry-times.ts';
import { tokenOf, type AskedOperation } from '../../../properties/run/operations.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { formatOperation, shortValue } from '../../words/observation-words.ts';
import { cut } from '../../words/visible-text.ts';
import type { OperationTable } from '../run-page.ts';
import { Places } from './places.ts';

export interface OperationObject {
  readonly what: 'lock' | 'barrier' | 'key';
  readonly name: string;
}

/** Longer names would be in the page as often as there are lanes, tables and texts of them. */
const nameMax = 1_000;

/** The name of a lock, barrier or key, as the page has it: whole, but for monsters. */
export function wholeName(name: string): string {
  return cut(name, nameMax);
}

export function objectOf(op: unknown): OperationObject | null {
  if (typeof op !== 'object' || op === null) return null;
  for (const what of ['key', 'lock', 'barrier'] as const) {
    const name = Object.hasOwn(op, what) ? (op as Record<string, unknown>)[what] : undefined;
    if (typeof name === 'string') return { what, name: wholeName(name) };
  }
  return null;
}

/**
 * An answer in a few words: `ok`, `STALE_TOKEN`, `token 45`. Only the process knows the meaning of `null`.
 */
export function formatAnswer(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return shortValue(value);
  const fields = value as Record<string, unknown>;
  const { error, token, version, outcome, generation } = fields;
  if (typeof error === 'string') return shortValue(error);
  if (fields['busy'] === true) return 'busy';
  if (fields['timeout'] === true) return 'timeout';
  if (fields['done'] === false) return `not done: ${shortValue(fields['value'])}`;
  if (Object.hasOwn(fields, 'value')) return shortValue(fields['value']);
  if (typeof token === 'number') return `token ${token}`;
  if (typeof outcome === 'string') return shortValue(outcome);
  if (typeof generation === 'number') return `generation ${generation}`;
  if (typeof version === 'number' || fields['released'] === true || fields['closed'] === true) return 'ok';
  return shortValue(value);
}

/** The table. @param violating ids of the operations that the verdict is about */
export function operationTable(
  run: RunRecord,
  asked: readonly AskedOperation[],
  times: EntryTimes,
  violating: ReadonlySet<number>,
): OperationTable {
  const words = new Places();
  const objects = new Places();
  const column = <T>(make: (one: AskedOperation) => T): T[] => asked.map(make);
  return {
    id: column((one) => one.id),
    host: column((one) => one.host),
    lane: column((one) => one.lane),
    fromUs: column((one) => one.fromUs),
    toUs: column((one) => one.toUs),
    outcome: column((one) => one.outcome),
    asked: column((one) => words.of(formatOperation(one.op))),
    answered: column((one) =>
      one.toUs < 0 || one.outcome === 'unknown' || one.value === undefined
        ? -1
        : words.of(formatAnswer(one.value)),
    ),
    words: words.names,
    pointUs: column((one) => (run.traits?.showsByNotes === true ? -1 : pointUs(run, one, times))),
    token: column(tokenOf),
    object: column((one) => {
      const object = objectOf(one.op);
      return object === null ? -1 : objects.of(object.name);
    }),
    objects: objects.names,
    violating: asked.flatMap((one, place) => (violating.has(one.id) ? [place] : [])),
  };
}

/**
 * When it took effect: its entry was first applied, or the answer to a read left. What lies outside the
 * operation is none (a repeated request's).
 */
function pointUs({ steps }: RunRecord, one: AskedOperation, times: EntryTimes): number {
  let at = -1;
  if (one.session > 0) at = times.applied(one.group, one.place) ?? times.ofRequest(one) ?? -1;
  else if (one.outcome === 'ok' && one.answeredBy >= 0) at = steps.at[one.answeredBy]!;
  return at < one.fromUs || (one.toUs >= 0 && at > one.toUs) ? -1 : at;
}
