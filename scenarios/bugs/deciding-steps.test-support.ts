/** Checks a timeline for its deciding steps, from the record alone and without the code that picks them. */
import { expect } from 'vitest';
import { campaign, outcome } from '../../reports/result/campaign.test-support.ts';
import { formatProtocolFailure } from '../../reports/terminal/protocol-failure.ts';
import { style } from '../../reports/words/style.ts';
import type { PlantedPage } from '../engine/page/planted-page.test-support.ts';

/** They must be in what the terminal prints, even if it has no room at all. */
export function expectDecidingSteps({ page, record, finding }: PlantedPage): void {
  const { steps, messages, observations, servers } = record;
  const { example } = campaign([outcome(1, [finding])]).scenarios[0]!.kinds[0]!;
  const lines = formatProtocolFailure({ ...example, servers, timeline: page.steps }, 0, style(false));
  const numbers = lines.map((line) => Number(/^ +(\d+) +[\d.,]+ s {2}/.exec(line)?.[1]));
  const printed = page.steps.filter(({ number }) => numbers.includes(number));
  const expectShown = (step: number, what: string): void =>
    expect(printed, what).toContainEqual(
      expect.objectContaining({ seq: steps.seq[step], node: steps.host[step] }),
    );

  const cited = page.steps
    .filter(({ rule }) => rule === 'conflict')
    .map(({ seq, node }) => steps.seq.findIndex((one, i) => one === seq && steps.host[i] === node));
  const last = cited.at(-1)!;
  expectShown(last, 'the violating step');
  const sender = messages.step[steps.message[last]!];
  // A lack of progress has no violating step.
  const hasActed = finding.property !== 'progress' && steps.at[last] === finding.evidence.at(-1)?.at;
  if (sender !== undefined && hasActed) expectShown(sender, 'the sender of its input');

  const crash = observations.findLast(
    ({ step, observation }) =>
      observation.kind === 'crashed' && steps.host[step] === steps.host[last] && step < last,
  );
  if (crash !== undefined && (crash.step > cited[0]! || steps.kind[last] === 'start'))
    expectShown(crash.step, 'the crash of its host');
}
