/** Reads the entries of an AppendEntries. */
import { isObject } from '../../../core/text/plain-data.ts';
import { bytesAsText, flat, unwrapped, whole } from './fields.ts';

export interface WireEntry {
  readonly term: number | null;
  /** Only if the entry states it. */
  readonly index: number | null;
  /** As JSON with sorted keys. */
  readonly command: string | null;
}

const commandName = /^(command|cmd|data|value|op|operation|payload|msg|message|action|content|args|key)$/;

export function entriesOf(given: unknown): WireEntry[] {
  if (given === null || given === undefined) return [];
  return (Array.isArray(given) ? given : [given]).map(entryOf);
}

function entryOf(given: unknown): WireEntry {
  const entry = unwrapped(given);
  const command: [string, unknown][] = [];
  let term = null;
  let index = null;
  for (const [name, value] of Object.entries(isObject(entry) ? entry : {})) {
    if (/^(log|entry)?term(received|number|no|id)?$/.test(flat(name))) term = whole(value);
    else if (/^(log|entry)?(index|idx)$/.test(flat(name))) index = whole(value);
    // Other fields, such as `committed`, may differ between two copies of an entry.
    else if (commandName.test(flat(name))) command.push([name, value]);
  }
  return { term, index, command: commandText(command) };
}

function commandText(fields: readonly [name: string, value: unknown][]): string | null {
  const [first, second] = fields;
  if (first === undefined) return null;
  return JSON.stringify(
    withSortedKeys(second === undefined ? unwrapped(first[1]) : Object.fromEntries(fields)) ?? null,
  );
}

function withSortedKeys(given: unknown): unknown {
  const value = bytesAsText(given);
  if (!isObject(value)) return typeof value === 'bigint' ? String(value) : value;
  if (Array.isArray(value)) return value.map(withSortedKeys);
  const sorted: { [name: string]: unknown } = {};
  for (const name of Object.keys(value).sort()) sorted[name] = withSortedKeys(value[name]);
  return sorted;
}
