/** A note of `record()` as properties get it, and the fields by which they tell notes apart. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { CUT, noteWords, UNREADABLE } from '../../../core/text/note-words.ts';
import { isObject, isRecord } from '../../../core/text/plain-data.ts';
import { bySubprocess, processName } from '../../../core/text/subprocess.ts';
import { processOf } from '../../data/process-of.ts';
import type { About, Evidence } from '../../finding.ts';

/** A program makes a note with `record(name, fields)`. */
export interface Note {
  readonly name: string;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- only its author knows the types
  readonly fields: { readonly [name: string]: any };
  /** The name of the host: `worker-2`. */
  readonly host: string;
  /** Set if a child process or a worker thread of that host has made the note: `pid 2001`, `thread 1`. */
  readonly subprocess?: string;
  /** The process or thread. No other one of the run has this value, not even after a restart. */
  readonly process: string;
  /** Virtual time of the world. */
  readonly atMs: number;
  /** Cites the note in a violation. */
  readonly evidence: Evidence;
}

/** The name of a field, or of several that count together. */
export type FieldNames = string | readonly string[];

/** The value that names a job or a key. */
export interface Named {
  /** As text, so that the 7 of a program equals the '7' of a URL. */
  readonly value: string;
  /** `job 7`. */
  readonly words: string;
  readonly about: About;
}

const usualIds = ['job', 'id'];
const usualKeys = ['key', 'group', 'lock'];
/** In `About`, these are numbers of the run, by which timelines find no value. */
const reserved = new Set(['group', 'term', 'entry', 'session', 'request', 'operation']);

/** The key of notes that have none. */
export const noKey: Named = { value: '', words: '', about: {} };

export function noteOf(observed: ObservationOf<'recorded'>, envelope: Envelope, host: string): Note {
  const { name, fields, number, program, subprocess } = observed;
  const { at, node } = envelope;
  const text = bySubprocess(subprocess, noteWords(observed));
  const process = processOf(envelope, program);
  const evidence = { at, node, text, observation: { kind: 'recorded', number } };
  return {
    name,
    fields,
    host,
    ...(subprocess !== undefined && { subprocess }),
    process,
    atMs: at / 1_000,
    evidence,
  };
}

/** Names the process that has made a note: `worker-2`, or `worker-2 (pid 2001)` for a child. */
export function authorOf({ host, subprocess }: Note): string {
  return processName(host, subprocess);
}

/** Null: a field is missing. @param by default: `job`, else `id`, else the only field */
export function idIn(fields: Note['fields'], by?: FieldNames): Named | null {
  const all = Object.keys(fields);
  const usual = usualIds.find((name) => all.includes(name)) ?? (all.length === 1 ? all[0]! : usualIds[0]!);
  return namedBy(fields, by ?? usual);
}

/** Null: a field is missing. @param per default: `key`, else `group`, else `lock`, else none */
export function keyIn(fields: Note['fields'], per?: FieldNames): Named | null {
  const names = per ?? usualKeys.find((name) => Object.hasOwn(fields, name));
  return names === undefined ? noKey : namedBy(fields, names);
}

/** ` of key a`; empty for notes without a key. */
export function ofKey({ words }: Named): string {
  return words === '' ? '' : ` of ${words}`;
}

export function fieldText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** The order of an object's fields means nothing. Texts join ids with line breaks, so an id has none. */
export function idText(value: unknown): string {
  if (typeof value === 'string') return value.includes('\n') ? JSON.stringify(value) : value;
  return JSON.stringify(value, (_, part: unknown) =>
    isRecord(part) ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))) : part,
  );
}

/** Different ids would look the same if the note lacks a part of them, such as their private fields. */
function canName(value: unknown): boolean {
  const isWhole = (part: unknown): boolean =>
    isObject(part) ? Object.values(part).every(isWhole) : part !== CUT && part !== UNREADABLE;
  return value !== null && isWhole(value) && !(isRecord(value) && Object.keys(value).length === 0);
}

function namedBy(fields: Note['fields'], given: FieldNames): Named | null {
  const names = [given].flat();
  if (names.some((name) => !Object.hasOwn(fields, name) || !canName(fields[name]))) return null;
  const values = names.map((name) => fieldText(fields[name]));
  return {
    value: names.map((name) => idText(fields[name])).join('\n'),
    words: names.map((name, i) => `${name} ${values[i]}`).join(', '),
    about: Object.fromEntries(names.map((name, i) => [reserved.has(name) ? `${name}Id` : name, values[i]])),
  };
}
