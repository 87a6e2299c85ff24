/** Finds the keys that requests have read and changed during one event, for timelines and checkers. */
import type { Stored } from '../../../../core/machine/registers/registers.ts';
import type { Call, Execute } from '../../../../core/machine/user/execute.ts';
import type { Keys } from '../../../../core/machine/user/store.ts';
import type { ObservationOf } from '../../../../core/observe.ts';
import type { DataUse } from '../../index.ts';
import type { GroupRequest } from './protocol.ts';

export class KeyUses {
  /** The values of the keys that open requests name. */
  readonly #values = new Map<string, string | null>();
  /** By the index of the entry. */
  readonly #ofEntries = new Map<number, DataUse>();
  /** By the name and the argument of a user's query. */
  readonly #ofQueries = new Map<string, readonly DataUse[]>();
  /** By the same, and the index. A command runs in an earlier event than the one that applies its entry. */
  readonly #ofCommands = new Map<string, readonly DataUse[]>();

  /** A retry gets a remembered reply. Its write belongs to an earlier event, and is not recorded again. */
  begin(open: readonly GroupRequest[], keys: Keys): void {
    for (const all of [this.#values, this.#ofEntries, this.#ofQueries]) all.clear();
    for (const request of open)
      if ('key' in request) this.#values.set(request.key, textOf(keys.stored(request.key)));
  }

  changed({ index, key, value }: ObservationOf<'keyChanged'>): void {
    const after = value === null ? null : String(value);
    this.#ofEntries.set(index, { key, before: this.#values.get(key) ?? null, after });
    this.#values.set(key, after);
  }

  watching(execute: Execute): Execute {
    return (machine, call, keys) => {
      const uses = new Map<string, DataUse>();
      const read = (key: string, stored: Stored | undefined): void => {
        uses.set(key, { key, before: textOf(stored), after: textOf(stored), how: 'read' });
      };
      const execution = execute(machine, call, {
        stored(key) {
          read(key, keys.stored(key));
          return keys.stored(key);
        },
        *storedFrom(first, prefix) {
          for (const entry of keys.storedFrom(first, prefix)) {
            read(...entry);
            yield entry;
          }
        },
      });
      for (const [key, stored] of execution.writes)
        uses.set(key, { key, before: textOf(keys.peek?.(key)), after: textOf(stored) });
      // A simulated group is never restored, so a token is the index of its entry.
      if (call.stamp === null) this.#ofQueries.set(callKey(call), [...uses.values()]);
      else this.#ofCommands.set(callKey(call, call.stamp.token), [...uses.values()]);
      return execution;
    };
  }

  /** @param answer and `index` are those of its reply */
  of(request: GroupRequest, answer: unknown, index: number): readonly DataUse[] {
    const read = ({ key, value }: { key: string; value?: unknown }): DataUse => {
      const text = value === null ? null : String(value);
      return { key, before: text, after: text, how: 'read' };
    };
    const { value, entries = [] } = answer as { value?: unknown; entries?: { key: string }[] };
    if (request.f === 'query') return this.#ofQueries.get(callKey(request)) ?? [];
    if (request.f === 'command') {
      const uses = this.#ofCommands.get(callKey(request, index)) ?? [];
      this.#ofCommands.delete(callKey(request, index));
      return uses;
    }
    if (request.f === 'list' || request.f === 'page') return entries.map(read);
    if (request.f === 'get' || (request.f === 'cas' && value !== undefined))
      return [read({ key: request.key, value })];
    const change = 'key' in request ? this.#ofEntries.get(index) : undefined;
    return change === undefined ? [] : [{ ...change, how: request.f === 'cas' ? undefined : 'replaced' }];
  }
}

function callKey({ name, args }: Pick<Call, 'name'> & Partial<Call>, index = 0): string {
  return `${index} ${name} ${args}`;
}

function textOf(stored: Stored | null | undefined): string | null {
  return stored == null ? null : String(stored.value);
}
