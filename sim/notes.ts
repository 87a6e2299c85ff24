/**
 * Lets a program say what it did, for properties and stories. Outside of a simulation, these functions do
 * nothing. This file imports nothing, so it may be bundled, or copied into a project.
 *
 * ```ts
 * import { record, sometimes } from 'stormglass/notes';
 * ```
 *
 * @module stormglass/notes
 */

/** Only the simulation sets it. Projects keep copies of this file, so its form must not change. */
const hook = (globalThis as { [key: symbol]: Hook | undefined })[Symbol.for('stormglass.notes')];

/**
 * `caller` is the function that the program has called. The frame after it is the line of the note.
 * @internal
 */
export interface Hook {
  record(name: unknown, fields: unknown, caller: (...args: never[]) => void): void;
  sometimes(text: unknown, isReached: boolean, caller: (...args: never[]) => void): void;
}

/**
 * Notes that something has happened: `record('done', { job })`. Properties such as `allDone()` hear it at
 * once, whatever faults are in force. It never throws.
 * @param fields are copied as plain data
 */
export function record(name: string, fields?: object): void {
  hook?.record(name, fields, record);
}

/**
 * Marks a situation that some run should reach: `sometimes('a lease ended while paying')`. A campaign says
 * which it never reached. Write the text as a literal, so that it is known even if this line never runs.
 * @param condition if it is given, the situation is reached only when it is truthy
 */
export function sometimes(text: string, ...condition: [condition?: unknown]): void {
  hook?.sometimes(text, condition.length === 0 || Boolean(condition[0]), sometimes);
}
