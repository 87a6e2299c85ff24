/** Checks the options of properties over notes. Scenario files are loaded without a type check. */
import { shown } from '../../../core/text/bad-option.ts';
import { nearest } from '../../../core/text/nearest.ts';
import { badProperty } from '../../property.ts';

/** The name of a note, or of several that mean the same. */
export type NoteNames = string | readonly string[];

/** All properties over notes take these options. */
export interface NoteOptions {
  /** The id of the property in reports, for a scenario that has two of a kind. */
  readonly id?: string;
}

/** How long a promise may take after the faults. */
export const SETTLE_MS = 180_000;
/** How long to look out for work that comes again. Queues often take a job back after a minute. */
export const LATE_WORK_MS = 70_000;

const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';

const kinds = {
  text: { is: isText, words: 'a text' },
  texts: {
    is: (value: unknown) =>
      isText(value) || (Array.isArray(value) && value.length > 0 && value.every(isText)),
    words: 'a text or a list of texts',
  },
  ms: {
    is: (value: unknown) => Number.isInteger(value) && (value as number) >= 0,
    words: 'a whole number of milliseconds',
  },
  boolean: { is: (value: unknown) => typeof value === 'boolean', words: 'true or false' },
  function: { is: (value: unknown) => typeof value === 'function', words: 'a function' },
};

/** @throws Error with code `BAD_SCENARIO` */
export function checkOptions<O extends object>(
  id: string,
  given: O,
  known: { readonly [K in keyof Required<O>]: keyof typeof kinds },
): void {
  const names = Object.keys(known);
  const all = `Its options are ${names.join(', ')}.`;
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw badProperty(id, `it takes an object of options; got ${shown(given)}`, all);
  for (const [name, value] of Object.entries(given)) {
    const [near] = nearest(name, names);
    if (!names.includes(name))
      throw badProperty(
        id,
        `there is no option "${name}"`,
        near === undefined ? all : `Write ${near}. ${all}`,
      );
    const { is, words } = kinds[known[name as keyof O]];
    if (value !== undefined && !is(value))
      throw badProperty(id, `${name} is ${shown(value)}`, `Give it ${words}.`);
  }
}

/** `all-done`, or `all-done-paid` if the note has another name than usual. */
export function idOf(kind: string, { id }: NoteOptions, names: NoteNames | undefined): string {
  const words = [names ?? []].flat().flatMap((name) => name.match(/[a-z0-9]+/gi) ?? []);
  return id ?? [kind, ...words].join('-');
}

/** `'done' or 'failed'`. */
export function quoted(names: NoteNames): string {
  return `'${[names].flat().join("' or '")}'`;
}
