/** docs/reference/checkers.md has every built-in checker, and its histories are real violations. */
import { expect, test } from 'vitest';
import { ObservedRun } from '../../../../properties/observed-run.test-support.ts';
import { isWatch, type Property } from '../../../../properties/property.ts';
import { healthy } from '../../../../scenarios/backends/production/healthy.ts';
import { nameTables } from '../../../../scenarios/cli/list/list-all.ts';
import { checkers, idsInSourceFiles } from './built-in.test-support.ts';
import type { Entry } from './entry.test-support.ts';
import { sections } from './page.test-support.ts';

const entries = sections.flatMap((section) => section.entries);
const ids = entries.map(({ id }) => id);
const ofAnyModel = entries.find(({ id }) => id === 'linearizable-MODEL')!;
const checkerOf = ({ id, checker }: Entry): Property => checker ?? checkers.get(id)!;

test('every checker has an entry, and every entry a checker', async () => {
  const isListedAsModel = (id: string): boolean =>
    id.startsWith('linearizable-') && ofAnyModel.promise.includes(`\`${id}\``);
  const known = [...checkers.keys()].filter((id) => !isListedAsModel(id));
  expect(ids.toSorted()).toEqual([...known, ofAnyModel.id].sort());
  const listed = (await nameTables()).properties.map(({ name }) => name);
  expect(ids).toEqual(expect.arrayContaining(listed.filter((id) => !isListedAsModel(id))));
});

test('the source files define no other checker that a report can name', () => {
  const onlyListen = ['listener', 'near-misses', 'start-watch', 'watched'];
  const ofExamples = ['no-gap', 'no-ticket-twice', 'answers-are-durable'];
  // The tables of options have the line `id: 'text'`.
  const noIds = ['text'];
  const found = idsInSourceFiles();
  expect(found).toEqual(expect.arrayContaining(['vote-once', 'leader-stays', 'no-leaks', 'all-done']));
  expect(found.filter((id) => ![...ids, ...onlyListen, ...ofExamples, ...noIds].includes(id))).toEqual([]);
});

const actedOut = entries.filter(({ history }) => typeof history[0] !== 'string');

test.each(actedOut)('the last line of the history violates $id', (entry) => {
  const violatedBy = (history: Entry['history']): readonly string[] => {
    const run = new ObservedRun([checkerOf(entry)], 3, 2);
    for (const line of history) {
      const [, ...steps] = typeof line === 'string' ? ([line] as const) : line;
      for (const step of steps) step(run);
    }
    return run.end().violated;
  };
  expect(violatedBy(entry.history.slice(0, -1))).toEqual([]);
  expect(violatedBy(entry.history)).toEqual([checkerOf(entry).id]);
});

/** The kinds of observation that a checker listens to, itself or through the state that checkers share. */
function kindsHeardBy(checker: Property): string[] {
  const kinds: string[] = [];
  const noting = <T>(made: T): T => {
    if (isWatch(made)) kinds.push(...Object.keys(made.on));
    return made;
  };
  const watch: Property['watch'] = (context) =>
    noting(checker.watch({ ...context, shared: (key, make) => noting(context.shared(key, make)) }));
  new ObservedRun([{ ...checker, watch }]).end();
  return kinds;
}

test('each checker listens to the observations that its entry names', () => {
  for (const entry of entries.filter(({ observes }) => observes !== undefined))
    expect(kindsHeardBy(checkerOf(entry)), entry.id).toEqual(expect.arrayContaining([...entry.observes!]));
});

test('each option of healthy() switches its checker off', () => {
  for (const { id, option } of entries.filter((entry) => entry.option !== undefined))
    expect(healthy({ [option!]: false }).map((one) => one.id)).not.toContain(id);
});
