/** Lists the calls of a baseline run, and finds the functions that work on the same data. */
import { group } from 'd3-array';
import { requestsOf, type Request } from '../../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import { Calls, type EndedCall } from '../../../../properties/programs/services/calls.ts';
import { notesOf, replayNotes } from '../../../engine/run/record-notes.ts';

export interface BaselineCall extends Pick<EndedCall, 'id' | 'name' | 'fromUs' | 'toUs' | 'result'> {
  /** From 0. */
  readonly client: number;
}

export interface BaselineCalls {
  /** Those that have ended, in the order in which they began. */
  readonly all: readonly BaselineCall[];
  readonly haveAllEnded: boolean;
  /** For each function, the others that write what it uses, or use what it writes. The closest come first. */
  readonly related: ReadonlyMap<string, readonly string[]>;
}

export function baselineCallsOf(record: RunRecord): BaselineCalls {
  const calls = new Calls(String);
  const all: BaselineCall[] = [];
  replayNotes(notesOf(record), {
    ...calls.on,
    completed(note, envelope) {
      calls.on.completed!(note, envelope);
      if (calls.ended === null) return;
      const { id, name, fromUs, toUs, result, client } = calls.ended;
      all.push({ id, name, fromUs, toUs, result, client: client - record.servers });
    },
  });
  all.sort((a, b) => a.fromUs - b.fromUs);
  return { all, haveAllEnded: calls.open.size === 0, related: relatedIn(requestsOf(record), all) };
}

/** The tables, collections and kinds of keys of a function. */
interface Data {
  readonly used: ReadonlySet<string>;
  readonly written: ReadonlySet<string>;
}

function relatedIn(requests: readonly Request[], calls: readonly BaselineCall[]): BaselineCalls['related'] {
  const names = new Map(calls.map(({ id, name }) => [id, name]));
  const byName = group(requests, ({ root }) => (root.kind === 'call' ? names.get(root.id) : undefined));
  const data = [...new Set(names.values())].map((name) => ({ name, ...dataOf(byName.get(name) ?? []) }));
  // All functions use the table of sessions, so that says little.
  const weightOf = (item: string): number => 1 / data.filter(({ used }) => used.has(item)).length;
  const closeness = (one: Data, other: Data): number =>
    [...one.used]
      .filter((item) => other.written.has(item) || (one.written.has(item) && other.used.has(item)))
      .reduce((sum, item) => sum + weightOf(item), 0);
  return new Map(
    data.map((one) => {
      const others = data.map((other) => ({ name: other.name, closeness: closeness(one, other) }));
      const close = others.filter(({ name, closeness }) => name !== one.name && closeness > 0);
      return [one.name, close.sort((a, b) => b.closeness - a.closeness).map(({ name }) => name)];
    }),
  );
}

function dataOf(requests: readonly Request[]): Data {
  const itemsOf = ({ facts, used }: Request): readonly string[] => [
    ...(facts.touches ?? []).map(({ name }) => name),
    // The word before the first colon or digit is the kind of a key.
    ...(facts.kind === 'command' ? used.map(({ key }) => key.replace(/[:\d].*/s, '')) : []),
  ];
  return {
    used: new Set(requests.flatMap(itemsOf)),
    written: new Set(requests.filter(({ facts }) => facts.effect === 'writes').flatMap(itemsOf)),
  };
}
