/**
 * A key-value store of strings: `get`, `put`, and `append` (Porcupine's `kv`, the harness service of MIT's
 * course
 * 6.824). A key that was never written holds the empty string.
 */
import type { Model } from '../model.ts';
import { shownValue, comparableJson } from './json-value.ts';
import { asked, keyOf, showsVersions, wellFormed, withOperations, type Keyed } from './keyed.ts';
import { foreseeTexts, type Ahead } from './kv-ahead.ts';

/** A request to a `kv` store. */
export type KvOp = Keyed &
  (
    | { readonly f: 'get' }
    | {
        readonly f: 'put' | 'append';
        readonly value: string;
        /** Written by `foresee`. */
        readonly ahead?: Ahead;
        /** Written by `foresee`: this operation can be left out. */
        readonly useless?: true;
      }
  );

/** A get answers the string. Other responses are ignored. */
export type KvValue = string | null;

/** The greatest length of a string in a message. Longer ones are cut in the middle. */
const shownMax = 80;

/** The string of one key. 0: any string that is not a prefix of a response. */
export type KvState = string | 0;

/** Strings under keys, with `append`. */
export const kv: Model<KvState, KvOp, KvValue> = {
  name: 'kv',
  init: () => '',
  key: keyOf,
  ...withOperations({ get: 'read', put: 'write', append: 'write' }),
  fitsClues: (clues) => !showsVersions(clues, 'get', 'put') && !clues.has('version'),
  prepare: (operations) =>
    wellFormed(kv, operations, (op) =>
      op.f === 'get' || typeof op.value === 'string' ? null : 'The written `value` must be a string.',
    ),

  step(text, op, value) {
    if (op.f !== 'get' && op.useless === true) return null;
    switch (op.f) {
      case 'get':
        return value === undefined || (text !== 0 && value === text) ? text : null;
      case 'put':
        return reported(op.value, op.ahead);
      case 'append':
        return reported(text === 0 ? 0 : text + op.value, op.ahead);
    }
  },

  identity: (text) => text,
  readOnly: (op) => op.f === 'get' || op.useless === true,
  // State 0 allows only continuations that every other string allows.
  covers: (a, b) => a === b || b === 0,
  foresee: foreseeTexts,
  alike: (op, value) => [op.f, op.f === 'get' ? value : op.value],

  firstValue: {
    what: 'a string',
    // A number on the command line means the same text.
    stateOf: (value) => (typeof value === 'string' ? value : comparableJson(value)),
    suggestedBy(op, value, found) {
      if (op.f !== 'get' || typeof value !== 'string') return undefined;
      // Removes what was appended since.
      return found !== 0 && value.endsWith(found) ? value.slice(0, value.length - found.length) : value;
    },
  },

  describe(op, value) {
    if (op.f === 'get') return asked('get', op) + (value === undefined ? '' : ` → ${shown(value)}`);
    return `${asked(op.f, op)} ${op.f === 'put' ? '= ' : ''}${shown(op.value)}`;
  },
  describeState: (text) => (text === 0 ? 'a text that no get shows' : shown(text)),
};

/** The state after a write; `null` if it contradicts later gets. */
function reported(text: KvState, ahead: Ahead | undefined): KvState | null {
  if (ahead === undefined) return text;
  // A prefix of the certain answer is also a prefix of some answer.
  if (ahead.shown !== null) return text !== 0 && ahead.shown.startsWith(text) ? text : null;
  return text !== 0 && ahead.begins(text) ? text : 0;
}

function shown(text: unknown): string {
  // Recorded histories may contain any value.
  if (typeof text !== 'string') return shownValue(text);
  if (text.length <= shownMax) return JSON.stringify(text);
  const end = shownMax >>> 1;
  return `${JSON.stringify(text.slice(0, end))} … ${JSON.stringify(text.slice(-end))} (${text.length} characters)`;
}
