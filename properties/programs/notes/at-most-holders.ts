import { shown } from '../../../core/text/bad-option.ts';
import { processOf } from '../../data/process-of.ts';
import { side } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { badProperty } from '../../property.ts';
import { seconds } from '../../words.ts';
import type { FieldNames, Named, Note } from './note.ts';
import { authorOf, ofKey, fieldText } from './note.ts';
import type { NoteRun } from './note-property.ts';
import { noteProperty } from './note-property.ts';
import type { NoteNames, NoteOptions } from './options.ts';
import { checkOptions, idOf, quoted } from './options.ts';

/** Options of `atMostHolders()`. */
export interface AtMostHoldersOptions extends NoteOptions {
  /** The note with which a holder begins (default `acquired`). Record it after the lock is granted. */
  readonly acquired?: NoteNames;
  /** The note with which it ends (default `released`). Record it before the lock is given back. */
  readonly released?: NoteNames;
  /** The field that names what is held (default: `key`, else `group`, else `lock`; else there is one). */
  readonly per?: FieldNames;
  /**
   * Whether a holder counts no more once its host is paused (default false). That is right if a fencing token
   * stops what it does afterwards.
   */
  readonly exceptPaused?: boolean;
}

/**
 * At most `limit` holders have a key at the same time, each from `record('acquired', { key })` until
 * `record('released', { key })`. A holder whose process has ended holds no more. A paused one counts if it
 * wakes up again, because it then goes on as a holder.
 * @throws Error with code `BAD_SCENARIO` if the limit is no whole number from 1, or if an option is wrong
 */
export function atMostHolders(limit = 1, options: AtMostHoldersOptions = {}): Property {
  const kind = 'at-most-holders';
  if (!Number.isInteger(limit) || limit < 1)
    throw badProperty(kind, `the limit is ${shown(limit)}`, 'Write atMostHolders(1), or a higher one.');
  const known = {
    id: 'text',
    acquired: 'texts',
    released: 'texts',
    per: 'texts',
    exceptPaused: 'boolean',
  } as const;
  checkOptions(kind, options, known);
  const { acquired = 'acquired', released = 'released', per } = options;
  return noteProperty({
    id: idOf(kind, options, options.acquired),
    sentence: `A key has at most ${holdersIn(limit)} at a time. A process holds it from recording ${quoted(acquired)} until recording ${quoted(released)}.`,
    checks: 'holders',
    needs: [acquired],
    watch(run) {
      const holders = new Holders(run, limit, released);
      const withKey = (use: (note: Note, key: Named) => void) => (note: Note) => {
        const key = run.keyOf(note, per);
        if (key !== null) use(note, key);
      };
      run.on(
        acquired,
        withKey((note, key) => holders.acquired(note, key)),
      );
      run.on(
        released,
        withKey((note, key) => holders.released(note, key)),
      );
      return {
        on: {
          recorderEnded: ({ program }, e) => holders.drop((one) => one.process === processOf(e, program)),
          exited: (_, { node }) => holders.hostEnded(node),
          crashed: (_, { node }) => holders.hostEnded(node),
          paused: (_, { node }) =>
            options.exceptPaused === true ? holders.excuse(node) : holders.paused(node),
          resumed: (_, { node }) => holders.resumed(node),
        },
      };
    },
  });
}

function holdersIn(count: number): string {
  return count === 1 ? '1 holder' : `${count} holders`;
}

/** Too many holders, if those that are paused go on. */
interface Overlap {
  readonly key: Named;
  notes: readonly Note[];
}

class Holders {
  readonly #run: NoteRun;
  readonly #limit: number;
  readonly #releasedAs: NoteNames;
  /** The notes of the holders, by key, the oldest first. */
  readonly #held = new Map<string, Note[]>();
  /** Excused holders no longer count, but a later release still belongs to them. */
  readonly #excused = new Set<Note>();
  readonly #paused = new Set<number>();
  #overlaps: Overlap[] = [];

  constructor(run: NoteRun, limit: number, releasedAs: NoteNames) {
    this.#run = run;
    this.#limit = limit;
    this.#releasedAs = releasedAs;
  }

  acquired(note: Note, key: Named): void {
    this.#run.tried();
    const held = this.#held.getOrInsertComputed(key.value, () => []);
    held.push(note);
    const overlap = { key, notes: held.filter((one) => !this.#excused.has(one)) };
    if (overlap.notes.length <= this.#limit) return;
    this.#overlaps.push(overlap);
    this.#check(overlap, null);
  }

  /** Another process may give back what one has acquired. */
  released(note: Note, key: Named): void {
    const held = this.#held.get(key.value) ?? [];
    const own = held.filter(({ process }) => process === note.process);
    const alike = (own.length > 0 ? own : held).find((one) => agrees(one, note));
    const ended = alike ?? own[0];
    if (ended !== undefined) held.splice(held.indexOf(ended), 1);
  }

  drop(hasEnded: (holder: Note) => boolean): void {
    for (const [key, held] of this.#held) {
      const left = held.filter((one) => !hasEnded(one));
      if (left.length === 0) this.#held.delete(key);
      else this.#held.set(key, left);
    }
  }

  hostEnded(host: number): void {
    const isThere = ({ evidence }: Note): boolean => evidence.node === host;
    this.drop(isThere);
    // The paused host never woke up, so it did nothing beside the others.
    if (this.#paused.delete(host))
      for (const overlap of this.#overlaps) overlap.notes = overlap.notes.filter((one) => !isThere(one));
  }

  excuse(host: number): void {
    for (const one of [...this.#held.values()].flat()) if (one.evidence.node === host) this.#excused.add(one);
  }

  paused(host: number): void {
    this.#paused.add(host);
  }

  resumed(host: number): void {
    this.#paused.delete(host);
    this.#overlaps = this.#overlaps.filter(({ notes }) => notes.length > this.#limit);
    for (const overlap of this.#overlaps) this.#check(overlap, host);
  }

  /** @param woken the host whose pause has just ended */
  #check({ key, notes: all }: Overlap, woken: number | null): void {
    const notes = all.filter(({ evidence }) => !this.#paused.has(evidence.node));
    if (notes.length <= this.#limit) return;
    const sleeper = notes.find(({ evidence }) => evidence.node === woken);
    const who = notes.map((one) => `${authorOf(one)} since ${seconds(one.evidence.at)}`).join(', ');
    const pause =
      sleeper === undefined ? '' : ` ${authorOf(sleeper)} was paused, and then went on as a holder.`;
    this.#run.fail({
      rule: sleeper === undefined ? 'too-many' : 'paused-holder',
      message: `There were ${holdersIn(notes.length)}${ofKey(key)} at once: ${who}.${pause}`,
      expected: side(`at most ${holdersIn(this.#limit)}`, 'That is the limit.'),
      observed: side(holdersIn(notes.length), `None of them had recorded ${quoted(this.#releasedAs)}.`),
      about: key.about,
      evidence: notes.map(({ evidence }) => evidence),
      details: [
        ...(sleeper === undefined
          ? []
          : [
              `If a fencing token stops such a holder, write atMostHolders(${this.#limit}, { exceptPaused: true }).`,
            ]),
        ...(this.#run.mayBeMisspelt(this.#releasedAs) ? [this.#run.whyNo(this.#releasedAs)] : []),
        ...this.#run.adviceOn(key),
      ],
    });
  }
}

/** Whether two notes have the same value in each field that both have. */
function agrees({ fields: one }: Note, { fields: other }: Note): boolean {
  return Object.keys(one).every(
    (name) => !(name in other) || fieldText(one[name]) === fieldText(other[name]),
  );
}
