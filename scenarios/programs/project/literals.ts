/** Writes values as JavaScript. Text from a project's files reaches a written file only through `quote`. */
import { visibleInLine } from '../../../core/text/visible.ts';

export function quote(text: string): string {
  const escaped = text.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\r', '\\r');
  return `'${visibleInLine(escaped)}'`;
}

export function key(name: string): string {
  // Written in any other way, this key would set the prototype.
  if (name === '__proto__') return `[${quote(name)}]`;
  return /^[a-z_]\w*$/i.test(name) ? name : quote(name);
}

const width = 80;

/** On one line if it is short, else one item a line. */
function enclosed(open: string, items: readonly string[], close: string): string {
  const line = items.join(', ');
  if (line.length <= width && !line.includes('\n')) return open + line + close;
  return [open.trim(), ...items.map((item) => indented(`${item},`)), close.trim()].join('\n');
}

export const list = (items: readonly string[]): string => enclosed('[', items, ']');
export const object = (fields: readonly string[]): string => enclosed('{ ', fields, ' }');

type Value = string | number | boolean | { readonly [name: string]: string };

export function fields(values: Iterable<readonly [string, Value]>): string[] {
  return [...values].map(([name, value]) => `${key(name)}: ${literal(value)}`);
}

function literal(value: Value): string {
  if (typeof value === 'object') return object(fields(Object.entries(value)));
  return typeof value === 'string' ? quote(value) : String(value);
}

export function indented(text: string, levels = 1): string {
  return text.replace(/^(?=.)/gm, '  '.repeat(levels));
}
