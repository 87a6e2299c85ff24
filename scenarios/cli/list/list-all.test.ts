import { expect, test } from 'vitest';
import { catalogue } from '../../catalogue/index.ts';
import { nameTables, formatTables } from './list-all.ts';

const tables = await nameTables();

test('every fault, property and coverage goal of the catalogue is listed with a sentence', () => {
  const scenarios = catalogue.map(({ scenario }) => scenario);
  const names = (rows: readonly { readonly name: string }[]): string[] => rows.map(({ name }) => name);
  expect(names(tables.faults)).toEqual(
    expect.arrayContaining(scenarios.flatMap((one) => one.faults.map(({ id }) => id))),
  );
  expect(names(tables.properties)).toEqual(
    expect.arrayContaining(scenarios.flatMap((one) => one.properties.map(({ id }) => id))),
  );
  expect(names(tables.reaches)).toEqual(
    expect.arrayContaining(scenarios.flatMap((one) => one.goals.map(({ name }) => name))),
  );
  for (const rows of Object.values(tables) as (readonly {
    readonly name: string;
    readonly sentence: string;
  }[])[]) {
    expect(rows.length).toBeGreaterThan(3);
    expect(new Set(names(rows)).size).toBe(rows.length);
    expect(rows.filter(({ sentence }) => !/^.+\.$/s.test(sentence)).map(({ name }) => name)).toEqual([]);
  }
});

test('no line is longer than 80 columns', () => {
  expect(formatTables(tables).filter((line) => line.length > 80)).toEqual([]);
});
