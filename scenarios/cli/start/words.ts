/** What `npm start` prints. Each step names the command with which a user can repeat it. */
import { sum } from 'd3-array';
import type { CampaignTally, ExplainedViolation } from '../../../reports/result/tally.ts';
import { summaryOf } from '../../../reports/result/summary.ts';
import { checkedIn } from '../../../reports/result/unchecked.ts';
import { columns, exact, wrap } from '../../../reports/words/figures.ts';
import type { Style } from '../../../reports/words/style.ts';
import { table } from '../../../core/text/table.ts';

const CHECKERS = [
  { name: 'election safety', properties: ['election-safety'] },
  { name: 'log matching', properties: ['log-matching'] },
  { name: 'fencing', properties: ['fencing-monotonic', 'no-stale-write'] },
  { name: 'barriers', properties: ['barrier-not-early', 'barrier-not-late'] },
];

const runCommand = (names: readonly string[], seeds: number): string =>
  `  $ npx stormglass run ${names.join(' ')} --seeds ${seeds}`;

export const headings = {
  faults: (names: readonly string[], seeds: number, style: Style): string[] => [
    style.strong('1. Run seeded faults on Raft, locks and barriers'),
    runCommand(names, seeds),
  ],
  planted: (names: readonly string[], seeds: number, style: Style): string[] => [
    '',
    style.strong('2. Catch a planted bug, and replay its seed'),
    '  We plant this bug on purpose: a leader serves reads without asking a quorum.',
    runCommand(names, seeds),
  ],
  replay: (command: string): string[] => ['', `  $ ${command}`],
  report: (command: string, style: Style): string[] => [
    '',
    style.strong('3. Read the linearizability report'),
    `  $ ${command}`,
  ],
};

export function formatChecked({ scenarios }: CampaignTally): string[] {
  const checked = scenarios.flatMap(checkedIn);
  const amountOf = (property: string): string => {
    const counts = checked.filter((one) => one.property === property);
    return `${exact(sum(counts, ({ count }) => count))} ${counts[0]?.things ?? 'runs'}`;
  };
  const { crashes, partitions, messagesLost } = summaryOf(scenarios);
  return [
    '',
    `  Faults: ${exact(crashes)} crashes, ${exact(partitions)} partitions, ${exact(messagesLost)} lost messages.`,
    '  No checker found a violation. Four of them checked:',
    ...table(CHECKERS.map(({ name, properties }) => [`    ${name}`, properties.map(amountOf).join(', ')])),
  ];
}

export function formatCaught({ finding }: ExplainedViolation): string[] {
  return [
    '',
    ...wrap(finding.message, columns - 2).map((line) => `  ${line}`),
    '',
    ...(finding.details ?? []).map((line) => `    ${line}`),
  ];
}

export const notCaught = (style: Style): string =>
  `${style.bad('Failed:')} no checker caught the planted bug. That is a bug in Stormglass.`;

export const nextSteps = (style: Style): string[] => [
  '',
  `${style.good('Passed:')} the core passed, and the planted bug was caught and replayed.`,
  '  All scenarios of the core:  npx stormglass',
  '  Your own Raft or lock:      npx stormglass init raft, or init lock',
  '  Your own backend:           npx stormglass init app',
];
