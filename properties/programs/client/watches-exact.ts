/** Compares what the iterators of `watch()` deliver with the changes in the group's log. */
import { isDeepStrictEqual } from 'node:util';
import { callWords, type Call } from './client-calls.ts';
import { clientProperty } from './client-property.ts';
import type { LoggedChange } from './group-log.ts';
import { checkEnd, checkStillOpen, debtsOfStream } from './stream-ends.ts';

export const clientWatchesExact = clientProperty({
  id: 'client-watches-exact',
  sentence:
    'The iterator of watch() delivers each change after its start exactly once, in order and soon. It ends only if it is closed, and then at once, or with WATCH_BEHIND after a fault.',
  checks: 'changes',
  watch(run) {
    const { changes } = run.log;
    /** The position in `changes` of the change that each watch has delivered last. */
    const delivered = new Map<Call, number>();
    const nextOf = (call: Call, afterIndex: number): LoggedChange | undefined => {
      const last = delivered.get(call);
      const isLater = (change: LoggedChange, at: number): boolean =>
        last === undefined ? change.index > (call.args.after ?? afterIndex) : at > last;
      return changes.find((change, at) => isLater(change, at) && concerns(call, change));
    };
    return {
      item(call, item, read) {
        if (call.method !== 'watch') return;
        run.checked();
        checkStillOpen(run, call, read);
        // Without `after`, the watch starts at some index between its call and the end of `ready`.
        const { index } = item as LoggedChange;
        const start = Math.max(call.began.index, Math.min(index - 1, (call.ready ?? read).index));
        const expected = nextOf(call, start);
        if (isDeepStrictEqual({ ...(item as object) }, expected)) {
          delivered.set(call, changes.indexOf(expected!));
          return;
        }
        const next =
          expected === undefined
            ? 'there is no further change'
            : `the next change is ${JSON.stringify(expected)}`;
        const what = `read ${JSON.stringify(item)} from ${callWords(call)}, but ${next}`;
        run.fail('wrong-change', call.client, what, call.began, read);
      },
      ended(call) {
        if (call.method !== 'watch') return;
        // A replica that restarts forgets the changes before its snapshot.
        checkEnd(run, call, run.isCalmSince(call.client, call.began.at) ? [] : ['WATCH_BEHIND']);
      },
      *debts() {
        for (const call of run.calls.open) {
          if (call.method !== 'watch') continue;
          const next = nextOf(call, call.ready?.index ?? Infinity);
          yield* debtsOfStream(call, next && JSON.stringify(next));
        }
      },
    };
  },
});

function concerns({ args: { key, prefix, lock } }: Call, change: LoggedChange): boolean {
  if (change.key === undefined) return change.lock === lock;
  return change.key === key || (prefix !== undefined && change.key.startsWith(prefix));
}
