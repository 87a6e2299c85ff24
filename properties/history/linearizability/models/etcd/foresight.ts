/**
 * The responses of a whole history reveal facts about writes of unknown outcome. A response that shows a key
 * with mod revision 7 at revision 9 proves that revision 7 put this value, and that revisions 8 and 9 left
 * the key alone. The search uses such facts to reject a wrong guess at once, and to treat guesses as equal if
 * no response can tell them apart.
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import { addAt, countAt } from '../../../../map-entries.ts';
import { hasRevision, putsOf, revisionRead, shownKeysOf } from './requests.ts';
import type { EtcdOperation, EtcdRequest, EtcdValue, EtcdShownKey } from './requests.ts';
import { holdingOf, type Store } from './store.ts';

/** A key had this mod revision at least until the revision `until`. */
interface Sighting {
  readonly modRevision: number;
  until: number;
}

export class Foresight {
  /** By mod revision: the keys that responses show with it. */
  readonly #shownAt = new Map<number, EtcdShownKey[]>();
  /** By key, sorted by mod revision. */
  readonly #sightings = new Map<string, readonly Sighting[]>();
  /** By key and value: the mod revision that a response shows for them. */
  readonly #revisionOfPut = new Map<string, number>();
  /** By key and value: the number of puts in all requests. */
  readonly #puts = new Map<string, number>();
  /** By key: the mod revisions that a response shows, or that a condition asks for. */
  readonly #modRevisionsInUse = new Map<string, Set<number>>();
  /** By key: the last revision at which a response or a condition may depend on its version. */
  readonly #versionInUseUntil = new Map<string, number>();
  readonly #shownValues = new Set<EtcdValue | undefined>();

  /** @param start the revision before which nothing is known */
  constructor(operations: readonly EtcdOperation[], start: number) {
    const sightings = new Map<string, Map<number, Sighting>>();
    for (const operation of operations) {
      this.#noteRequest(operation);
      for (const shown of shownKeysOf(operation.value)) {
        const { key, modRevision } = shown;
        this.#noteUse(key, 'modRevision', modRevision, Infinity);
        this.#shownValues.add(shown.value);
        if (shown.version !== undefined)
          this.#noteUse(key, 'version', 0, operation.value?.revision ?? Infinity);
        // An operation that may not have taken effect proves nothing.
        if (!hasRevision(operation)) continue;
        const until = revisionRead(operation);
        const ofKey = sightings.getOrInsertComputed(key, () => new Map<number, Sighting>());
        const known = ofKey.get(modRevision);
        if (known !== undefined) known.until = Math.max(known.until, until);
        else ofKey.set(modRevision, { modRevision, until });
        if (known !== undefined || modRevision <= start) continue;
        addAt(this.#shownAt, modRevision, shown);
        if (shown.value !== undefined) this.#revisionOfPut.set(nameOfPut(key, shown.value), modRevision);
      }
    }
    for (const [key, ofKey] of sightings) {
      this.#sightings.set(
        key,
        [...ofKey.values()].sort((a, b) => a.modRevision - b.modRevision),
      );
    }
  }

  #noteRequest({ op, value }: EtcdOperation): void {
    if (op.f !== 'transaction') return;
    for (const { key, field, equals } of op.conditions) {
      this.#noteUse(key, field, equals, value?.revision ?? Infinity);
    }
    for (const put of putsOf(op)) countAt(this.#puts, nameOfPut(put.key, put.value));
  }

  #noteUse(key: string, field: 'modRevision' | 'version', equals: number, until: number): void {
    if (field === 'modRevision')
      this.#modRevisionsInUse.getOrInsertComputed(key, () => new Set()).add(equals);
    else this.#versionInUseUntil.set(key, Math.max(until, this.#versionInUseUntil.get(key) ?? 0));
  }

  /**
   * The revision that the operation must have created, because a response shows a value that only it puts.
   */
  revisionOf(operation: EtcdOperation): number | undefined {
    for (const { key, value } of putsOf(operation.op)) {
      const name = nameOfPut(key, value);
      if (this.#puts.get(name) === 1 && this.#revisionOfPut.has(name)) return this.#revisionOfPut.get(name);
    }
    return undefined;
  }

  /** Whether the responses allow that the request has created the revision of the store `after`. */
  allows(request: EtcdRequest, after: Store): boolean {
    const { revision } = after;
    const isPut = (key: string): boolean => holdingOf(after, key)?.modRevision === revision;
    return (
      (this.#shownAt.get(revision) ?? []).every(
        ({ key, value }) => isPut(key) && (value === undefined || value === holdingOf(after, key)?.value),
      ) && putsOf(request).every(({ key }) => !isPut(key) || !this.#isLeftAlone(key, revision))
    );
  }

  #isLeftAlone(key: string, revision: number): boolean {
    const sightings = this.#sightings.get(key) ?? [];
    const last = sightings[countWhile(sightings.length, (i) => sightings[i]!.modRevision < revision) - 1];
    return last !== undefined && last.until >= revision;
  }

  /** Equal for operations that differ only in values that no response shows. */
  likenessOf({ op, value }: EtcdOperation): string {
    const request = JSON.stringify(op, (name, field: EtcdValue) =>
      name === 'value' && !this.#shownValues.has(field) ? null : field,
    );
    return request + JSON.stringify(value);
  }

  /** Equal for stores that none of the remaining operations can tell apart. */
  identityOf(store: Store): string {
    const slots = store.slots.map(({ key, holding }) => {
      if (holding == null) return [key, holding === null];
      const { modRevision, value, version, lease } = holding;
      const isPutInUse = this.#modRevisionsInUse.get(key)?.has(modRevision) === true;
      const isVersionInUse = (this.#versionInUseUntil.get(key) ?? 0) >= store.revision;
      return [
        key,
        lease === undefined ? 0 : lease,
        isPutInUse && [modRevision, value],
        isVersionInUse && version,
      ];
    });
    return JSON.stringify({ ...store, slots });
  }
}

function nameOfPut(key: string, value: EtcdValue): string {
  return `${key.length} ${key}${typeof value} ${value}`;
}
