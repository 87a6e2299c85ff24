/**
 * Keeps one sample of each kind of message that was not fully understood, and says which field it lacks. With
 * those, a user can write the function `message`.
 */
import { termName, type Flattened } from './fields.ts';
import type { PaperForm } from './paper-form.ts';

export interface Gap {
  /** The same for all messages of this kind, also in other runs. */
  readonly kind: string;
  /** A sentence without its full stop. */
  readonly missing: string;
  /** Its way and its content: `from raft-1 to raft-2 over UDP: {"term":1}`. */
  readonly sample: string;
  /** It has entries, which the checkers do not see. */
  readonly hidesEntries: boolean;
}

/** A field with many values, such as a map by key, would make each message a kind of its own. */
const KINDS_MAX = 12;

export class Gaps {
  readonly #byKind = new Map<string, Gap>();

  get all(): readonly Gap[] {
    return [...this.#byKind.values()];
  }

  /** @param message undefined: it could not be decoded */
  add(missing: string, message: Flattened | undefined, sample: () => string, hidesEntries = false): void {
    if (this.#byKind.size >= KINDS_MAX) return;
    const kind = [missing, ...(message === undefined ? [] : shapeOf(message))].join(' ');
    if (!this.#byKind.has(kind)) this.#byKind.set(kind, { kind, missing, sample: sample(), hidesEntries });
  }
}

/** Its type, if it names one, and the names of its fields. */
function shapeOf({ fields, labels }: Flattened): readonly string[] {
  const type = ['type', 'kind', 'method', 'action'].map((name) => fields.get(name));
  const names = [...fields.keys()].filter((name) => !/\d/.test(name));
  return [...labels.slice(0, 1), ...type.filter((one) => typeof one !== 'object').map(String), ...names];
}

/** Null if the message has all that the checkers need. @param form null: it was not recognised */
export function whatIsMissing(form: PaperForm | null, { fields }: Flattened): string | null {
  if (form === null)
    return [...fields.keys()].some((name) => termName.test(name))
      ? 'a message has a term, but no candidateId, prevLogIndex, voteGranted or success'
      : 'a message has no term';
  const lacks = (type: string, values: { readonly [name: string]: unknown }): string | null => {
    const names = Object.keys(values).filter((name) => values[name] === null);
    return names.length === 0 ? null : `${type} has no ${names.join(' and no ')}`;
  };
  if (form.type === 'RequestVote')
    return lacks(form.type, { lastLogIndex: form.lastIndex, lastLogTerm: form.lastTerm });
  if (form.type !== 'AppendEntries') return null;
  const { prevIndex: prevLogIndex, prevTerm: prevLogTerm, commit: leaderCommit, entries } = form;
  const ofRequest = lacks(form.type, { prevLogIndex, prevLogTerm, leaderCommit });
  if (ofRequest !== null)
    return entries.length === 0 ? ofRequest : ofRequest.replace(' has ', ' has entries, but ');
  if (entries.some(({ term }) => term === null)) return 'an entry of AppendEntries has no term';
  // Its entries may be in a list of another name.
  const hasList = [...fields.values()].some((value) => Array.isArray(value) && value.length > 0);
  return entries.length === 0 && hasList ? 'AppendEntries has a list, but no entries' : null;
}
