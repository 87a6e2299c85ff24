import { describe, expect, test } from 'vitest';
import {
  ruleKey,
  scriptKey,
  timeKey,
  type CardLayout,
  type ScriptCount,
  type Witness,
} from '../../../properties/programs/data/card.ts';
import { withLongestTimes, withSeedOfTimes } from './time-counts.ts';
import { addCounters } from '../../result/counts/counters.ts';
import { cardMarkdown, comparisonMarkdown } from './markdown.ts';
import { cardHtml } from './html.ts';
import { formatCard, formatComparisons } from './table.ts';
import { style } from '../../words/style.ts';
import { emptyTally, type ScenarioTally, type ViolationKind, addTally } from '../../result/tally.ts';
import { mergeCauses } from './causes.ts';
import { cellsLeft } from './cells.ts';
import { shownCard } from './shown-card.ts';
import { cardTraits } from '../../../properties/programs/traits.ts';

const card: CardLayout = {
  kind: 'lock',
  promise: 'a lock without a lease',
  rows: [
    { id: 'pauses', title: 'long pauses', scripts: 'steps' },
    { id: 'kills', title: 'worker killed', scripts: 'steps' },
    { id: 'calm', title: 'no faults' },
    { id: 'restarts', title: 'server restarts' },
  ],
  columns: [{ id: 'exclusion' }, { id: 'fencing' }, { id: 'progress' }],
  blind: [{ title: 'other races', why: 'They cannot be tried.' }],
};
const about = { name: 'mine', file: null, line: null, digest: null, minSeeds: 10, layout: card };
const empty = emptyTally({ ...about, properties: [], faults: [], goals: [], assumptions: [] }, 1, 10);

const scripts = (counts: readonly (readonly [...ScriptCount, number])[]) =>
  Object.fromEntries(counts.map(([row, name, outcome, count]) => [scriptKey(row, name, outcome), count]));

function kindOf(
  seed: number,
  id: string,
  witness: Witness,
  fingerprints: string[],
  matches = fingerprints,
): ViolationKind {
  const finding = {
    property: 'card-progress',
    rule: 'stall',
    id,
    message: 'It said <b>|`.',
    detail: { kind: 'card', card: { witness } },
  };
  return {
    property: 'card-progress',
    seeds: [seed],
    example: { seed, finding },
    identity: { places: [], fingerprints, matches },
  } as never;
}

const violation = (seed: number, id: string, row: string) => ({
  seed,
  id,
  row,
  property: 'card-progress',
  rule: 'stall',
  message: '',
  repro: `out/mine-${seed}.json`,
});

const forgot = { row: 'restarts', column: 'exclusion', cause: 'server-forgot' } as const;
const tally: ScenarioTally = {
  ...empty,
  seeds: 10,
  counters: {
    card: {
      'calm runs': 5,
      'calm exclusion checked': 5,
      'calm progress checked': 5,
      'calm progress mistake': 2,
      'restarts runs': 5,
      'restarts exclusion limit': 3,
      'restarts exclusion server-forgot': 3,
      'restarts progress checked': 4,
    },
    'card-scripts': scripts([
      ['pauses', 'after SET', 'runs', 2],
      ['pauses', 'after SET', 'exclusion checked', 2],
      ['pauses', 'after SET', 'progress mistake', 2],
      ['pauses', 'after GET', 'runs', 1],
      ['pauses', 'after DEL', 'runs', 0],
      ['kills', 'after SET', 'runs', 0],
      ['kills', 'after GET', 'runs', 0],
    ]),
    'card-longest': { '["pauses",600]': 1, '["pauses",3]': 1 },
  },
  kinds: [kindOf(3, 'x', 'pause', [])],
  violations: [violation(1, 'x', 'calm'), violation(3, 'x', 'pauses')],
  limits: [{ ...forgot, seed: 2, repro: 'out/mine-2.json' }],
};

const passing: ScenarioTally = {
  ...empty,
  about: { ...empty.about, name: 'other', layout: { ...card, rows: card.rows.slice(0, 1) } },
  seeds: 1,
  counters: {
    'card-scripts': scripts(
      (['runs', 'exclusion checked', 'progress checked'] as const).map((one) => [
        'pauses',
        'after SET',
        one,
        1,
      ]),
    ),
    'card-longest': { '["pauses",600]': 1 },
  },
};

test('each cell says what was tried, and each that has not passed leads to a note and to a run of its row', () => {
  expect(formatCard(tally, style(false)).join('\n')).toMatchInlineSnapshot(`
    "Report card of "mine": a lock without a lease

      One mistake was found. Callers wait while nobody works [a]. As a limit of its design, there can be
      two holders at once when a server loses its data. The adapter passes no fencing token, so nothing
      protects the work: it must be safe to run twice at once.

                               exclusion         fencing  progress
    Scripts, one for each step:
      long pauses, up to 60 s  passed 1/3 [c,d]  - [e]    MISTAKE 1/3 [a,c,d]
      worker killed            not tried [c]     - [e]    not tried [c]
    Random samples:
      no faults                passed 5          - [e]    MISTAKE 2/5 [a]
      server restarts          limit 3/5 [b]     - [e]    not checked 4 [f]
    Out of reach:
      other races              not checked [g]   - [g]    not checked [g]

      [a] It said <b>|\`.
          long pauses: npx stormglass replay out/mine-3.json
          no faults:   npx stormglass replay out/mine-1.json
      [b] There were two holders at once. A server restarted or was replaced, and may have lost the data
          that it had acknowledged. Use servers that sync and replicate each write before they answer.
          server restarts: npx stormglass replay out/mine-2.json
      [c] These scripts were not tried. A run without --seeds and --time-limit tries all. In "long
          pauses": after DEL. In "worker killed": all 2.
      [d] These scripts ran, but did not check this column, because the fault missed its step, nobody
          competed, or another failure came first. In "long pauses": after GET.
      [e] The code under test passed no fencing token to work().
      [f] No problem showed, but the cell's number of runs is too low for a pass. A pass needs 5 runs
          that test this column, with the row's fault if it has one. Try more seeds.
      [g] They cannot be tried.
      Each row is a kind of fault, and each column is a check. For scripts, the numbers count steps, as
      in "passed at 7 of 7 steps". For samples, they count runs. A mistake breaks a promise that the
      scenario states for this lock. A limit is a failure that these promises allow, so it fails no run.
    "
  `);
  expect(cellsLeft(tally)).toBe(5);
});

test('a card without an overlap opens with what it has tried', () => {
  expect(shownCard(passing)!.opening).toBe(
    'No mistake was found. No run has had two holders at once: that check passed at 1 of 1 step, with pauses up to 60 s.',
  );
  expect(cellsLeft(passing)).toBe(0);
});

test('Markdown and the page have the same cells, and quote what a library has said', () => {
  const markdown = cardMarkdown(tally).join('\n\n');
  expect(markdown).toContain('| no faults | ✓ passed, 5 | – not checked (e) | **✗ mistake**, 2 of 5 (a) |');
  expect(markdown).toMatch(
    /^`{3,}text\nIt said <b>\|`\.\nnpx stormglass replay out\/mine-3\.json {2}# long pauses$/m,
  );
  const page = cardHtml(shownCard(tally)!, 0).text;
  expect(page).toContain('<b>passed</b> <span>at 1 of 3 steps</span>');
  expect(page).toContain('It said &lt;b&gt;');
});

test('several cards get one table, which is split if the terminal is too narrow for it', () => {
  expect(formatComparisons([tally], style(false))).toEqual([]);
  expect(formatComparisons([tally, passing], style(false)).slice(0, 12).join('\n')).toMatchInlineSnapshot(`
    "The 2 report cards side by side

                       mine                other
      mistakes found   1                   0
      fencing tokens   none                none
    Scripts, one for each step:
      long pauses      MISTAKE: waiting    passed
      worker killed    not checked         does not apply
    Random samples:
      no faults        MISTAKE: waiting    does not apply
      server restarts  limit: two holders  does not apply
    "
  `);
  const many = formatComparisons(Array(8).fill(tally), style(false));
  expect(Math.max(...many.map(({ length }) => length))).toBeLessThanOrEqual(100);
  expect(many.join('\n').match(/ mine/g)).toHaveLength(8);
  expect(comparisonMarkdown([tally, passing]).join('\n')).toContain(
    '| long pauses | ✗ mistake: waiting | ✓ passed |',
  );
});

describe('a card with times', () => {
  const columns = (['exclusion', 'fencing', 'errors'] as const).map((id) => ({ id }));
  const timed = {
    ...card,
    waitBound: 'A wait fails after 4 s.',
    rows: card.rows.slice(2),
    columns,
    blind: [],
  };
  function tallyOf(
    name: string,
    counts: readonly string[],
    more: Partial<ScenarioTally> = {},
  ): ScenarioTally {
    const checked = ['calm', 'restarts'].flatMap((row) => [
      `${row} runs`,
      ...columns.map(({ id }) => `${row} ${id} checked`),
    ]);
    const overlap = ['restarts exclusion limit', 'restarts exclusion pause'];
    const counters = {
      card: Object.fromEntries([...checked, ...overlap, ...counts].map((key) => [key, 5])),
      'card-waits': {
        [timeKey('calm', 1)]: 5,
        [timeKey('restarts', 8_010_000)]: 1,
        [timeKey('restarts', 0)]: 4,
      },
      'card-overlaps': { [timeKey('calm', 0)]: 5, [timeKey('restarts', 700_000)]: 5 },
    };
    return {
      ...empty,
      about: { ...empty.about, name, traits: cardTraits, layout: timed },
      seeds: 10,
      counters,
      ...more,
    };
  }
  const fenced = tallyOf('fenced', [
    'refused writes',
    'restarts errors limit',
    'restarts errors rejects-after-work',
  ]);
  const broken = tallyOf('broken', [
    'refused writes',
    'calm fencing mistake',
    'restarts errors mistake',
    ruleKey('restarts', 'errors', 'crash'),
  ]);

  test('keeps the lowest seed of each longest time, and names a wait of a lease without any fault', () => {
    const ofRun = (seed: number, waitUs: number) =>
      withSeedOfTimes({ 'card-waits': { [timeKey('no-faults', waitUs)]: 1 }, 'card-overlaps': {} }, seed);
    const sum = [ofRun(9, 2_050_000), ofRun(3, 5_000), ofRun(7, 2_100_000)].reduce((a, b) =>
      addCounters(a, b)!,
    );
    const counters = { ...fenced.counters, ...withLongestTimes(sum) };
    const shownWith = (leaseMs: number) => {
      const layout = { ...timed, leaseMs, rows: [...timed.rows, { id: 'no-faults', title: 'calm' }] };
      return shownCard({ ...fenced, about: { ...fenced.about, layout }, counters })!;
    };
    expect(counters['card-waits']).toEqual({ '["no-faults",2100,7]': 1 });
    expect(shownWith(2_000).opening).toMatch(/Without any fault, .* 2.1 s .* replay fenced.* --seed 7\)/);
    expect(shownWith(2_000).seedsOfTimes).toContain('The longest waits have these seeds: 7 (calm).');
    expect(shownWith(3_000).opening).not.toContain('Without any fault');
  });

  test('prints them in each row, and its verdict has the longest wait, although no check has failed', () => {
    expect(formatCard(fenced, style(false)).slice(2, 13).join('\n')).toMatchInlineSnapshot(`
      "  No mistake was found. As a limit of its design, there can be two holders at once when a holder is
        paused. A healthy caller waited for up to 8.1 s while nobody worked, in the row "server restarts".
        A resource that checks the fencing tokens refuses the older of the two.

                         exclusion      fencing   crashes,       longest  longest
                                                  rejections     wait     overlap
        no faults        passed 5       passed 5  passed 5       1 ms     none
        server restarts  limit 5/5 [a]  passed 5  limit 5/5 [b]  8.1 s    700 ms
                         fenced                   rejection

        [a] There were two holders at once. A holder was paused until its lease could run out, and worked"
    `);
    expect(cardMarkdown(fenced).join('\n')).toContain('△ limit, rejection, 5 of 5 (b) | 8.1 s | 700 ms |');
  });

  test('tells harmless overlaps, working tokens and honest rejections from the others', () => {
    const all = [fenced, broken, tallyOf('plain', [])];
    expect(formatComparisons(all, style(false)).slice(2, 14).join('\n')).toMatchInlineSnapshot(`
      "                   fenced                 broken                   plain
        mistakes found   0                      0                        0
        fencing tokens   work                   broken                   none
        longest wait     8.1 s                  8.1 s                    8.1 s
        longest overlap  700 ms                 700 ms                   700 ms
        no faults        passed                 MISTAKE: falling tokens  passed
                         wait 1 ms              wait 1 ms                wait 1 ms
        server restarts  limit: fenced overlap  MISTAKE: crash           limit: two holders
                         limit: rejection       limit: two holders       wait 8.1 s
                         wait 8.1 s             wait 8.1 s               overlap 700 ms
                         overlap 700 ms         overlap 700 ms
      "
    `);
    expect(shownCard(broken)!.opening).toMatch(
      /The fencing tokens are broken, so they do not protect the work\.$/,
    );
  });
});

test('two kinds that are one finding in the list are one mistake in the verdict and in the notes', () => {
  const kinds = [kindOf(3, 'x', 'pause', ['any'], []), kindOf(1, 'y', 'calm-sample', [], ['any'])];
  const violations = [violation(1, 'y', 'calm'), violation(3, 'x', 'pauses')];
  const { opening, notes } = shownCard({ ...tally, kinds, violations })!;
  expect(opening).toMatch(/^One mistake was found\. Callers wait while nobody works \[a\]\. As/);
  expect(notes.filter(({ answer }) => answer === 'mistake').map(({ replays }) => replays.length)).toEqual([
    2,
  ]);
});

test('shards add up to the lowest seed of each limit', () => {
  const [high, low] = [8, 2].map((seed) => ({ ...forgot, seed, repro: null }));
  const sum = structuredClone({ ...empty, limits: [high!] });
  addTally(sum, { ...empty, limits: [low!] });
  expect(sum.limits).toEqual([low]);
});

describe('causes', () => {
  const atGap = (seed: number, witness: Witness, ...steps: string[]) =>
    kindOf(seed, `k${seed}`, witness, [...steps, 'any'], steps);
  const sample = kindOf(1, 'k1', 'sample', ['any']);
  function merged(...kinds: ViolationKind[]) {
    const own = {
      ...empty,
      kinds,
      violations: kinds.map(({ example }) => violation(example.seed, example.finding.id!, 'pauses')),
    };
    mergeCauses(own);
    return own;
  }

  test('neighbouring steps are one finding, which a pause leads', () => {
    const { kinds, violations } = merged(
      atGap(2, 'other-fault', 'a', 'b'),
      atGap(4, 'pause', 'c', 'd'),
      atGap(6, 'other-fault', 'b', 'c'),
    );
    expect(kinds.map(({ example, seeds }) => [example.seed, seeds])).toEqual([[4, [2, 4, 6]]]);
    expect(violations.map(({ id }) => id)).toEqual(['k4', 'k4', 'k4']);
  });

  test('a sample that fits several causes joins the one that needs no fault', () => {
    const calm = kindOf(5, 'k5', 'calm-sample', ['calm', 'any'], ['calm']);
    const { kinds } = merged(sample, atGap(2, 'other-fault', 'a', 'b'), calm);
    expect(kinds.map(({ seeds }) => seeds)).toEqual([[2], [1, 5]]);
  });

  test('a sample joins one of two causes, and neither merges them nor makes the other one known', () => {
    const { kinds } = merged(sample, atGap(2, 'pause', 'a', 'b'), atGap(3, 'pause', 'x', 'y'));
    expect(kinds.map(({ seeds }) => seeds)).toEqual([[1, 2], [3]]);
    expect(kinds.flatMap(({ identity }) => identity!.matches)).not.toContain('any');
  });
});
