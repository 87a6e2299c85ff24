/** Watches and observers, each of which is read for a while and then closed. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { GroupStream } from '../../../../core/host/client/streams.ts';
import type { WatchSubject } from '../../../../core/machine/change.ts';
import { cancelling, clientFor, note, whenAborted, type Step } from './noted-client.ts';

interface Reading extends Step {
  readonly lastMs: number;
  readonly endsBy: 'close' | 'signal' | 'break';
  /** A reader that takes time for each item leaves others unread meanwhile. */
  readonly isSlow: boolean;
}

async function read(
  call: string,
  { lastMs, endsBy, isSlow }: Reading,
  open: (signal: AbortSignal) => GroupStream<unknown>,
): Promise<void> {
  const stream = open(cancelling(call, endsBy === 'signal' ? lastMs : null));
  const untilMs = performance.now() + lastMs;
  stream.ready.then(
    () => note('streamReady', { call }),
    () => {},
  );
  if (endsBy === 'close') whenAborted(cancelling(call, lastMs), () => stream.close());
  for await (const item of stream) {
    note('streamItem', { call, item });
    if (endsBy === 'break' && performance.now() >= untilMs) {
      note('callCancelled', { call });
      break;
    }
    if (isSlow) await sleep(10);
  }
}

export async function watch(step: Reading & { subject: WatchSubject; listsFirst: boolean }): Promise<void> {
  const client = clientFor(step);
  const { group } = client;
  const { subject } = step;
  const prefix = 'prefix' in subject ? subject.prefix : '';
  const listing = step.listsFirst
    ? await client.call('list', { prefix }, () => group.list(prefix))
    : undefined;
  // The watch must also report the changes that happen meanwhile.
  if (listing !== undefined) await sleep(500);
  if (client.isEnding) return;
  const after = listing?.result.index;
  await client.call('watch', { ...subject, after }, (call) =>
    read(call, step, (signal) => group.watch(subject, { signal, ...(after !== undefined && { after }) })),
  );
}

export async function observe(step: Reading & { lock: string }): Promise<void> {
  const client = clientFor(step);
  const { lock } = step;
  await client.call('observe', { lock }, (call) =>
    read(call, step, (signal) => client.group.observe(lock, { signal })),
  );
}
