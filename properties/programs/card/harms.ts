/**
 * Finds the command that has caused two holders of a lock. A *record* is a key or a file in which the library
 * stores the lock. A *harm* is a command that deletes or overwrites the record of another call, such as a
 * late DEL after the lock has passed on. If that call overlaps with another holder afterwards, the report
 * names this command, whichever fault has led to it.
 */
import { isInside, type Call, type Hold } from './calls.ts';
import { recordId, type Command, type RecordListener, type RecordUse } from './record-uses.ts';
import type { Terms } from './terms.ts';

export interface Harm {
  readonly how: 'deleted' | 'overwrote';
  readonly command: Command;
  /** The call whose record it was. */
  readonly of: Call;
  /**
   * Whether the command has certainly done harm. One that removes a member of a shared set may have removed
   * its own. A release that removes the record of a waiting call may be handing the lock over.
   */
  readonly isSure: boolean;
}

/** After this share of a lease in its work, a holder may look stale, because the lease began earlier. */
const STALE_SHARE = 0.8;

export class Harms implements RecordListener {
  readonly #all: Harm[] = [];
  /** By record: the calls that have written a part of its present value. */
  readonly #writers = new Map<string, ReadonlySet<Call>>();
  readonly #terms: Terms;

  constructor(terms: Terms) {
    this.#terms = terms;
  }

  /** The first harm to one of these holders. Later ones may be its consequences. */
  to(holds: readonly Hold[]): Harm | undefined {
    const harms = this.#all.filter(({ of }) => holds.some(({ call }) => call === of));
    return harms.find(({ isSure }) => isSure) ?? harms[0];
  }

  used(use: RecordUse): void {
    const { kind, change, command } = use;
    if (kind === 'table' || change === 'renews' || change === 'finds' || change === 'misses') return;
    const { call, phase } = command;
    const writers = [...(this.#writers.get(recordId(use)) ?? [])];
    // We cannot see whose part of a shared value is removed, so only the other holders stay its writers.
    const others = writers.filter((one) => one !== call && one.hold !== null);
    const left = { creates: [call], overwrote: [call], deleted: [], adds: [...writers, call], takes: others };
    this.#writers.set(recordId(use), new Set(left[change]));
    if (change === 'creates' || change === 'adds') return;
    const how = change === 'overwrote' ? change : 'deleted';
    for (const writer of writers.filter((one) => one !== call)) {
      const needsIt = writer.hold === null ? writers.length === 1 : isInside(writer.hold);
      // If an earlier command has already harmed this writer, a new caller may just be clearing the remains.
      const mayBeGone = phase === 'asking' && this.#all.some(({ of }) => of === writer);
      const isSure = change !== 'takes' && !mayBeGone && (writer.hold !== null || phase === 'asking');
      if (needsIt && !isUsual(how, command, writer, this.#terms))
        this.#all.push({ how, command, of: writer, isSure });
    }
  }
}

/** Whether correct libraries do this to the record of another call, too. */
function isUsual(
  how: Harm['how'],
  { call, atUs }: Command,
  writer: Call,
  { permits, ttlUs }: Terms,
): boolean {
  // Holders that may be inside together often take turns at writing one counter.
  const isShared = permits > 1 || (call.mode === 'read' && writer.mode === 'read');
  // A library should take over a lock that is a lease old. If its holder lives, the renewals are to blame.
  const isStale = call.hold === null && atUs - (writer.hold?.enteredUs ?? atUs) >= STALE_SHARE * ttlUs;
  return isStale || (how === 'overwrote' && isShared);
}
