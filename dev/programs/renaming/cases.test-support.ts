/** Runs a copy of a program with other names, and compares its findings with those of the original. */
import { cpSync, rmSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  programOfCheckout,
  root,
  runNode,
  withCache,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { filesOf, newNamesOf } from './rename.test-support.ts';
import type { Style } from './rename.test-support.ts';
import type { Folder } from './vocabularies.test-support.ts';

const { RENAMING_SEED = '1', RENAMING_KEEP } = process.env;

export interface Case {
  readonly folder: Folder;
  /** `PROGRAM` in its environment. In `layers/`, it is the name of a scenario. */
  readonly program: string;
}

/** By case: why a misleading name may turn its violation into a warning. */
const unobservable: { readonly [name: string]: string } = {
  'names plain-charge':
    'Nothing shows whether a stub keeps a plain POST. If its path says that it only reads, a warning asks.',
};

export interface Unplaced {
  readonly status: string;
  readonly rule: string;
  readonly message: string;
}

export interface Found extends Unplaced {
  /** `users.mjs:10` */
  readonly place: string;
}

export interface Tried {
  readonly mistaken: readonly Found[];
  readonly mended: readonly Unplaced[];
  /** The pairs that were not tried. */
  readonly left: readonly string[];
  /** The warnings of the summary, which have no place. */
  readonly guesses: readonly string[];
}

/** The entry of a program in the table of `scenarios.mjs`, and its file. */
function textOf({ folder, program }: Case): string {
  const files = filesOf(folder);
  const entry = new RegExp(`^  '?${program}'?: .*`, 'm').exec(files['scenarios.mjs'] ?? '')?.[0] ?? '';
  const file = /file: '([\w-]+)'/.exec(entry)?.[1] ?? program;
  return `${entry}\n${files[`${file}.mjs`] ?? ''}`;
}

function copyOf(given: Case, style: Style): string {
  const { folder, program } = given;
  const newNames = newNamesOf(folder, style, `${RENAMING_SEED}/${program}`, textOf(given));
  const copy = withCache(folderWith(filesOf(folder, newNames)));
  symlinkSync(root, join(copy, 'node_modules/stormglass'), 'dir');
  for (const name of ['bullmq', 'express', 'ioredis', 'pg'])
    symlinkSync(join(root, 'node_modules', name), join(copy, 'node_modules', name), 'dir');
  if (RENAMING_KEEP !== undefined) {
    const kept = join(RENAMING_KEEP, `${folder}-${program}-${style}`);
    rmSync(kept, { recursive: true, force: true });
    cpSync(copy, kept, { recursive: true });
  }
  return copy;
}

/** What each scenario has found. The list has no rules, and joins equal findings of two scenarios. */
function findingsOf({ violations, suspicions: warnings = [] }: RunDocument['scenarios'][number]): Unplaced[] {
  return [
    ...violations.map(({ rule = '', message }) => ({ status: 'new', rule, message })),
    ...warnings.map(({ finding: { rule = '', message } }) => ({ status: 'warning', rule, message })),
  ];
}

/** Runs a program, and its mended twin if it has one, until all is tried. */
export function tried(given: Case, style: Style): Tried {
  const chosen = given.folder === 'layers' ? [given.program] : [];
  const flags = '--scenario scenarios.mjs --until-covered --no-shrink --workers 1 --json'.split(' ');
  const { out, err } = runNode(copyOf(given, style), [programOfCheckout, 'run', ...chosen, ...flags], {
    ...process.env,
    PROGRAM: given.program,
  });
  expect(out, err).not.toBe('');
  const document = JSON.parse(out) as RunDocument;
  expect(document.failures).toEqual([]);
  const ofTwin = document.scenarios.filter(({ name }) => name === 'mended').flatMap(findingsOf);
  const own = document.scenarios.filter(({ name }) => name !== 'mended').flatMap(findingsOf);
  const listed = (document.findings ?? []).flatMap(({ status, places: [first], scenario, message }) => {
    const rule = own.find((finding) => finding.message === message)?.rule;
    if (rule === undefined) return scenario === 'mended' ? [] : expect.fail(`No rule for: ${message}`);
    const place = first === undefined ? 'nowhere' : `${basename(first.file)}:${first.line}`;
    return [{ status, place, rule, message }];
  });
  const pairs = document.scenarios.flatMap(({ counters }) =>
    Object.entries(counters?.['atomic-pairs'] ?? {}),
  );
  return {
    mistaken: listed,
    mended: ofTwin,
    left: pairs.flatMap(([name, times]) => (times === 0 ? [name] : [])),
    guesses: document.scenarios.flatMap(({ counters }) => Object.keys(counters?.['atomic-guessed'] ?? {})),
  };
}

/** What no name may change: `new users.mjs:10 other-users`. */
export const verdictOf = ({ status, place, rule }: Found): string => `${status} ${place} ${rule}`;
export const isViolation = ({ status }: Unplaced): boolean => status !== 'warning';

/** A renamed run must have these verdicts, try all pairs, and have no violation in its twin. */
export function expectVerdicts(renamed: Tried, verdicts: readonly string[]): void {
  expect(
    {
      left: renamed.left,
      mistaken: renamed.mistaken.map(verdictOf).sort(),
      mended: renamed.mended.filter(isViolation),
    },
    JSON.stringify(renamed.mistaken, null, 2),
  ).toEqual({ mistaken: verdicts.toSorted(), mended: [], left: [] });
}

/**
 * Declares a test with the original names, which `check` checks, and one with misleading names. Those are
 * harder than nonsense, which only takes the hints away.
 */
export function testRenamings(given: Case, check: (original: Tried) => void): void {
  const name = `${given.folder} ${given.program}`;
  let shared: Tried | undefined;
  const original = (): Tried => (shared ??= tried(given, 'original'));

  test(`${name}: original names give the expected findings`, () => check(original()));

  test(`${name}: misleading names give the same findings`, () => {
    const { mistaken } = original();
    expect(mistaken, 'the findings with the original names').not.toEqual([]);
    const renamed = tried(given, 'misleading');
    const warns =
      Object.hasOwn(unobservable, name) && renamed.guesses.some((guess) => guess.includes('{ reads: ['));
    expectVerdicts(renamed, warns ? [] : mistaken.map(verdictOf));
  });
}
