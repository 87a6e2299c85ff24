/** The table of the client's promises names only what exists, and leaves out no bug of the client. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { clientProperties } from '../../../properties/programs/client/index.ts';
import { bugs } from '../all.ts';
import { others, proofs, wrongAnswers } from '../known-seeds.ts';
import { ofClient } from './known-seeds.ts';
import { clientBugs } from './all.ts';

const table = readFileSync(new URL('../../../properties/programs/client/README.md', import.meta.url), 'utf8');
const namesIn = (cell: string): string[] => [...cell.matchAll(/`([\w-]+)`/g)].map(([, name]) => name!);
const pairs = [...table.matchAll(/^\|.*\|(.*)\|(.*)\|$/gm)].flatMap(([, checker, planted]) =>
  namesIn(planted!).map((bug) => `${namesIn(checker!).join()} ${bug}`),
);

test('each bug in the table breaks the checker of its row', () => {
  const known = [
    ...[...bugs, ...clientBugs].flatMap(({ id, breaks }) => breaks.map((checker) => `${checker} ${id}`)),
    ...[...proofs, ...wrongAnswers, ...others].map(([checker, bug]) => `${checker} ${bug}`),
  ];
  expect(pairs.filter((pair) => !known.includes(pair))).toEqual([]);
});

test('each bug of the client has a promise and a known seed', () => {
  const ids = clientBugs.map(({ id }) => id);
  expect(pairs.map((pair) => pair.split(' ')[1])).toEqual(expect.arrayContaining(ids));
  expect(ofClient.map(([, bug]) => bug).toSorted()).toEqual(ids.toSorted());
  expect(bugs.filter(({ id }) => ids.includes(id))).toEqual([]);
});

test('each checker of the client has a proof, and the bugs name no others', () => {
  const ids = new Set(clientProperties.map(({ id }) => id));
  expect(new Set(ofClient.map(([checker]) => checker))).toEqual(ids);
  expect(new Set(clientBugs.flatMap(({ breaks }) => breaks))).toEqual(ids);
});
