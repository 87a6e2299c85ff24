import { expect, test } from 'vitest';
import { sharingBaselines } from './share-baselines.ts';
import type { Part, Reply, Request } from './worker-messages.ts';

interface Asked {
  readonly request: Request;
  readonly onPart: ((part: Part) => void) | undefined;
  readonly reject: (error: Error) => void;
}

function twoWorkers() {
  const asked: Asked[] = [];
  const acquire = sharingBaselines(
    () => ({
      ask: (request, _, onPart) =>
        new Promise<Reply>((_resolve, reject) => asked.push({ request, onPart, reject })),
      stop: () => Promise.resolve(),
      release() {},
    }),
    ['shop'],
  );
  const run = (seed: number) => ({ type: 'run', ref: { name: 'shop' }, seed, verify: false }) as Request;
  const first = acquire().ask(run(1), 1_000);
  void acquire().ask(run(2), 1_000);
  return { asked, first };
}

const turn = () => new Promise(setImmediate);

test('the second worker waits for the baseline of the first, but not for its seed', async () => {
  const { asked } = twoWorkers();
  await turn();
  expect(asked.map(({ request }) => request)).toMatchObject([{ seed: 1, sharesBaseline: true }]);
  const baseline = Uint8Array.of(7);
  asked[0]!.onPart!({ type: 'baseline', baseline });
  await turn();
  expect(asked[1]!.request).toMatchObject({ seed: 2, baseline });
});

test('if the first worker is lost, the second makes its own', async () => {
  const { asked, first } = twoWorkers();
  asked[0]!.reject(new Error('lost'));
  await expect(first).rejects.toThrow('lost');
  await turn();
  expect(asked[1]!.request).toMatchObject({ seed: 2, baseline: undefined });
});
