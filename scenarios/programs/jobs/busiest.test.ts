import type { Profiler } from 'node:inspector';
import { expect, test } from 'vitest';
import { campaign, outcome } from '../../../reports/result/campaign.test-support.ts';
import { busiestSentences } from '../../../reports/terminal/computed-lines.ts';
import { busiestIn } from './busiest.ts';

const files = { hash: 'auth.js', route: 'api.js', mix: 'node_modules/a/a.js', stir: 'node_modules/a/a.js' };

/** @param stacks the samples of each, with the outermost function first */
function busiestOf(stacks: { readonly [stack: string]: number }): ReturnType<typeof busiestIn> {
  const nodes: Profiler.ProfileNode[] = [];
  const add = ([functionName = '', ...inner]: readonly string[], count: number): number => {
    const url = files[functionName as keyof typeof files] ?? 'simulator';
    const callFrame = { functionName, url, scriptId: '', lineNumber: 6, columnNumber: 0 };
    const children = inner.length === 0 ? [] : [add(inner, count)];
    return nodes.push({
      id: nodes.length + 1,
      callFrame,
      hitCount: inner.length === 0 ? count : 0,
      children,
    });
  };
  const children = Object.entries(stacks).map(([stack, count]) => add(stack.split(' '), count));
  const root = { ...nodes[0]!, id: 0, hitCount: 0, children };
  root.callFrame = { ...root.callFrame, url: '' };
  return busiestIn([root, ...nodes], (url) => (url.endsWith('.js') ? url : null));
}

test.each([
  ['with the packages that it calls', { 'route hash mix': 30, 'route hash stir': 30, other: 60 }, 'hash'],
  ['with the functions of Node', { 'route hash scryptSync': 60, other: 60 }, 'hash'],
  ['of a package that goes on by itself', { 'timer stir mix': 60, other: 60 }, 'mix'],
  ['without the files that it loads', { 'route load mix': 30, 'route load stir': 30, other: 60 }, undefined],
  ['not below a third', { hash: 39, other: 81 }, undefined],
  ['not from few samples', { hash: 50 }, undefined],
])('the time of a function counts %s', (_, stacks, name) => expect(busiestOf(stacks)?.name).toBe(name));

test('the summary names the function, its place and its share', () => {
  const tally = campaign([outcome(1)]);
  tally.scenarios[0]!.busiest = busiestOf({ hash: 60, other: 60 });
  expect(busiestSentences(tally)).toEqual([
    'hash() at auth.js:7 took about 50 % of the sampled time of seed 1',
  ]);
});
