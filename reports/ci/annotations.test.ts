/** Reads workflow commands back with the grammar of GitHub's runner. */
import { describe, expect, test } from 'vitest';
import { formatAnnotations } from './annotations.ts';
import { lostEntry, outcome } from '../result/campaign.test-support.ts';
import {
  campaignOf,
  hostileCampaign,
  hostileTexts,
  scenario,
  states,
} from '../page/state/states.test-support.ts';
import type { CampaignTally } from '../result/tally.ts';

interface Command {
  readonly level: string;
  readonly properties: { readonly [name: string]: string };
  readonly message: string;
}

/**
 * Reads a line like the runner (`ActionCommand.TryParseV2` of actions/runner): properties between commas,
 * with escapes.
 */
function parse(line: string): Command {
  const match = /^::(\w+) (.*?)::([\s\S]*)$/.exec(line);
  if (match === null) throw new Error(`no workflow command: ${line}`);
  const [, level, given, message] = match;
  const unescape = (text: string, codes: readonly [string, string][]): string =>
    codes.reduce((output, [code, character]) => output.replaceAll(code, character), text);
  const data: [string, string][] = [
    ['%0D', '\r'],
    ['%0A', '\n'],
    ['%25', '%'],
  ];
  const property: [string, string][] = [['%3A', ':'], ['%2C', ','], ...data];
  const properties = Object.fromEntries(
    given!.split(',').map((pair) => {
      const [key, ...value] = pair.split('=');
      return [key!, unescape(value.join('='), property)];
    }),
  );
  return { level: level!, properties, message: unescape(message!, data) };
}

const emit = (campaign: CampaignTally): Command[] =>
  formatAnnotations(campaign, (file) => `packages/kv/${file}`).map(parse);

describe('annotations', () => {
  test('name the line that defines the scenario, with the sentence and the command to run it again', () => {
    expect(emit(campaignOf([states.held, states.violated]))).toEqual([
      {
        level: 'error',
        properties: {
          file: 'packages/kv/tests/kv, split.ts',
          line: '12',
          title: 'committed-durable violated in violated, seed 2',
        },
        message: `${lostEntry.message}\nSeen in 2 of 3 seeds.\nRun again: npx stormglass run violated --scenario "tests/kv, split.ts" --seed 2`,
      },
    ]);
  });

  test('name the line of the check that failed, and the step that decided', () => {
    const details = [
      'at equal (/ci/shop/node_modules/chai/index.js:3)',
      'at onePayment (/ci/shop/(sim)/customer.ts:14)',
    ];
    const timeline = [
      {
        number: 1,
        seq: 9,
        at: 2_000_000,
        node: 1,
        text: 'charged order 7 again',
        rule: 'message',
        decides: true,
      },
    ] as const;
    const failing = scenario({ file: 'shop.scenario.ts', line: 4 }, [
      { ...outcome(1, [{ ...lostEntry, details }]), timeline },
    ]);
    const [reported] = formatAnnotations(campaignOf([failing]), (file) => file.replace('/ci/shop/', '')).map(
      parse,
    );
    expect(reported!.properties).toMatchObject({ file: '(sim)/customer.ts', line: '14' });
    expect(reported!.message).toContain('\nTriggered at 2.000 s: n1 charged order 7 again\n');
  });

  test('warn about what is undecided, never tried or not run, and say nothing about what held', () => {
    const { held, undecided, off, missed, notRun } = states;
    const events = emit(campaignOf([held, undecided, off, missed, notRun]));
    expect(events.map(({ level, properties, message }) => [level, properties['title'], message])).toEqual([
      ['warning', 'linearizable-register undecided in undecided, seed 2', 'out of budget'],
      ['warning', 'Coverage of missed not met', 'In 3 seeds: the fault power-cut never occurred.'],
      ['warning', 'not-run was not run', 'No seed was run.'],
    ]);
    expect(events.every(({ properties }) => !('file' in properties))).toBe(true);
  });

  test('are at most ten of a level, as many as GitHub shows; the last one counts the rest', () => {
    const many = Array.from({ length: 14 }, (_, i) => ({ ...lostEntry, property: `property-${i}` }));
    const events = emit(campaignOf([scenario({}, [outcome(1, many)])]));
    expect(events).toHaveLength(10);
    expect(events.at(-1)).toMatchObject({ level: 'error', properties: { title: 'Stormglass: 5 more' } });
  });

  test('stay on one line whatever names and messages hold, and cannot contain another command', () => {
    for (const text of hostileTexts) {
      const lines = formatAnnotations(hostileCampaign(text), (file) => file);
      expect(lines.length).toBeGreaterThan(2);
      for (const line of lines) {
        expect(line).not.toMatch(/[\r\n\u0000-\u0008\u2028]/);
        expect(Object.keys(parse(line).properties).sort()).toEqual(['file', 'line', 'title']);
      }
    }
  });

  test('are escaped as GitHub documents', () => {
    const hostile = emit(hostileCampaign('100% a:b,c\nd'))[0]!;
    expect(hostile.properties['file']).toBe('packages/kv/100% a:b,c\nd');
    expect(hostile.message).toBe('100% a:b,c\nd');
    expect(formatAnnotations(hostileCampaign('100% a:b,c\nd'), (file) => file)[0]).toContain(
      '::error file=100%25 a%3Ab%2Cc%0Ad,line=1,title=100%25 a%3Ab%2Cc d%2C seed 1%2C is not deterministic::100%25 a:b,c%0Ad',
    );
  });
});
