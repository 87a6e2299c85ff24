/**
 * Follows which call has written each key or file, and notes when another call destroys it. If two holders
 * overlap afterwards, that command is the cause, whichever fault has led to it.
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
   * False if the command has taken a part of a shared value, which may have been its own part. Also false if
   * a release has removed the record of a call that had not entered yet, which may be how it hands over.
   */
  readonly isSure: boolean;
}

/** A lease begins a little before the work. */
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
    // The part that is taken may be that of any writer, so only those that have entered still count.
    const others = writers.filter((one) => one !== call && one.hold !== null);
    const left = { creates: [call], overwrote: [call], deleted: [], adds: [...writers, call], takes: others };
    this.#writers.set(recordId(use), new Set(left[change]));
    if (change === 'creates' || change === 'adds') return;
    const how = change === 'overwrote' ? change : 'deleted';
    for (const writer of writers.filter((one) => one !== call)) {
      const needsIt = writer.hold === null ? writers.length === 1 : isInside(writer.hold);
      // A caller that clears a stale value does no harm if an earlier command has taken the writer's part.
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
  // To take over a lock that is a lease old is the library's job. The fault lies with its renewals.
  const isStale = call.hold === null && atUs - (writer.hold?.enteredUs ?? atUs) >= STALE_SHARE * ttlUs;
  return isStale || (how === 'overwrote' && isShared);
}
