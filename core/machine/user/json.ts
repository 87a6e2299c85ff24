/** Arguments, results and stored values travel as JSON. What JSON would silently change is refused. */
import { isPlain, isPromise } from '../../text/realms.ts';

/** A deeper value is most likely a cycle. The limit also keeps replicas far from the end of their stacks. */
const depthMax = 64;

/**
 * @param what names the value in the error: `the value of "alice"`
 * @throws TypeError for a value that would not be the same after `JSON.parse`
 */
export function toJson(value: unknown, what: () => string): string {
  const flaw = flawIn(value, 0);
  // A hidden `toJSON` could return nothing.
  if (flaw === null) return JSON.stringify(value) ?? 'null';
  const message = `${what()} ${flaw.path === '' ? 'is' : 'has'} ${flaw.what}${flaw.path && ` at ${flaw.path}`}`;
  throw misuse(`${message}, which JSON cannot hold.`);
}

/** The code of an error for a wrong use of the store, or for a wrong result. */
export const MISUSE = 'MACHINE_MISUSE';

export function misuse(message: string): TypeError {
  return Object.assign(new TypeError(message), { code: MISUSE });
}

/** As `toJson`, but there may be no value at all. */
export function toOptionalJson(value: unknown, what: () => string): string | undefined {
  return value === undefined ? undefined : toJson(value, what);
}

export function fromOptionalJson(json: string | undefined): unknown {
  return json === undefined ? undefined : JSON.parse(json);
}

interface Flaw {
  readonly what: string;
  /** `.items[2]` */
  readonly path: string;
}

function flawIn(value: unknown, depth: number): Flaw | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return null;
  if (typeof value === 'number') return Number.isFinite(value) ? null : { what: String(value), path: '' };
  if (typeof value !== 'object')
    return { what: value === undefined ? 'undefined' : `a ${typeof value}`, path: '' };
  if (depth === depthMax) return { what: `more than ${depthMax} levels or a cycle`, path: '' };
  if (Array.isArray(value)) return flawInItems(value, depth + 1);
  if (isPlain(value)) return flawInFields(value as Record<string, unknown>, depth + 1);
  return { what: isPromise(value) ? 'a promise' : `an instance of ${value.constructor.name}`, path: '' };
}

function flawInItems(items: readonly unknown[], depth: number): Flaw | null {
  for (let i = 0; i < items.length; i += 1) {
    const flaw = flawIn(items[i], depth);
    if (flaw !== null) return within(`[${i}]`, flaw, depth);
  }
  return null;
}

/** JSON leaves out a field that is `undefined`, and reading it gives `undefined` again. */
function flawInFields(fields: Record<string, unknown>, depth: number): Flaw | null {
  for (const name in fields) {
    const flaw = fields[name] === undefined ? null : flawIn(fields[name], depth);
    if (flaw !== null) return within(`.${name}`, flaw, depth);
  }
  return null;
}

/** An error names so many steps of a path. */
const stepsShown = 6;

function within(step: string, { what, path }: Flaw, depth: number): Flaw {
  return { what, path: depth > stepsShown ? '…' : step + path };
}
