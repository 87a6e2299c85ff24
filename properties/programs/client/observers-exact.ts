/** Compares what the iterators of `observe()` deliver with the holders of the election's lock. */
import { callWords, type Call } from './client-calls.ts';
import { clientProperty } from './client-property.ts';
import type { GroupLog } from './group-log.ts';
import { checkEnd, checkStillOpen, debtsOfStream } from './stream-ends.ts';

/** A leader, or a time without one, from the entry at `index` on. */
interface Reign {
  readonly index: number;
  readonly at: number;
  readonly leader: { readonly name: string; readonly token: number } | null;
}

interface Progress {
  /** The reign that the observer has delivered last. */
  readonly position: number;
  /** Times without a leader look alike, so it may have meant any reign up to this one. */
  readonly latest: number;
}

export const clientObserversExact = clientProperty({
  id: 'client-observers-exact',
  sentence:
    'The iterator of observe() delivers the current leader and each later one, once, in order and soon. It skips leaders only after a fault, and ends only if it is closed.',
  checks: 'leaders',
  watch(run) {
    const progress = new Map<Call, Progress>();
    return {
      item(call, item, read) {
        if (call.method !== 'observe') return;
        run.checked();
        checkStillOpen(run, call, read);
        const reigns = reignsOf(run.log, call);
        const last = progress.get(call);
        const first =
          last === undefined
            ? reigns.findLastIndex(({ index }) => index <= call.began.index)
            : last.position + 1;
        const maySkip = last === undefined || !run.isCalmSince(call.client, reigns[last.position]!.at);
        const fits = ({ leader }: Reign, at: number): boolean =>
          at >= first && (maySkip || at <= last.latest + 1) && isSame(leader, item);
        const position = reigns.findIndex(fits);
        if (position >= 0 && (last === undefined || !isSame(reigns[last.position]!.leader, item))) {
          progress.set(call, { position, latest: reigns.findLastIndex(fits) });
          return;
        }
        const next = first < reigns.length ? JSON.stringify(reigns[first]!.leader) : 'not known yet';
        const what = `read ${JSON.stringify(item)} from ${callWords(call)}, but the next leader is ${next}`;
        run.fail('wrong-leader', call.client, what, call.began, read);
      },
      ended(call) {
        if (call.method === 'observe') checkEnd(run, call, []);
      },
      *debts() {
        for (const call of run.calls.open) {
          if (call.method !== 'observe') continue;
          const reigns = reignsOf(run.log, call);
          const position = progress.get(call)?.position ?? -1;
          const isCurrent = position >= 0 && isSame(reigns[position]!.leader, reigns.at(-1)!.leader);
          const next =
            position < 0 ? 'the first leader' : `the change of leader after index ${reigns[position]!.index}`;
          yield* debtsOfStream(call, isCurrent ? undefined : next);
        }
      },
    };
  },
});

function isSame(leader: Reign['leader'], item: unknown): boolean {
  const other = item as Reign['leader'];
  return leader?.token === other?.token && leader?.name === other?.name;
}

function reignsOf(log: GroupLog, { args }: Call): readonly Reign[] {
  const reigns: Reign[] = [{ index: 0, at: 0, leader: null }];
  for (const { lock, token, holder, granted, freed } of log.holdings) {
    if (lock !== args.lock) continue;
    // An entry that frees the lock and grants it again leaves no time without a leader.
    if (reigns.at(-1)!.index === granted.index) reigns.pop();
    reigns.push({ ...granted, leader: { name: holder.slice(holder.indexOf(' ') + 1), token } });
    if (freed !== undefined) reigns.push({ index: freed.index, at: freed.at, leader: null });
  }
  return reigns;
}
