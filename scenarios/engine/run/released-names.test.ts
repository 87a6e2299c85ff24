import { expect, test } from 'vitest';
import type { ClientProcess } from '../author/scenario.ts';
import { finalCheckOf, wantsHistoryCheck, wantsTimeline, withReleasedOptions } from './released-names.ts';
import type { Run } from './system-runtime.ts';

test.each([
  [{}, true],
  [{ tellStory: false, judgeHistory: false }, false],
  [{ withTimeline: false, checkHistory: false }, false],
  [{ tellStory: false, judgeHistory: false, withTimeline: true, checkHistory: true }, true],
])('an option works by either name, and the newer one wins: %o', (options, isWanted) => {
  expect([wantsTimeline(options), wantsHistoryCheck(options)]).toEqual([isWanted, isWanted]);
});

test('a runtime of an earlier release gets the options by the names that it knows', () => {
  const run = { options: { withTimeline: false, checkHistory: false } } as Run;
  expect(withReleasedOptions(run).options).toMatchObject({ tellStory: false, judgeHistory: false });
});

test('a client makes the final checks with its released method', () => {
  const client = {
    names: [] as string[],
    judge(name: string) {
      this.names.push(name);
    },
  };
  finalCheckOf(client as unknown as ClientProcess)?.('balances', () => {});
  expect(client.names).toEqual(['balances']);
});
