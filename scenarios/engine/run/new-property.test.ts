/** A new property needs one file. Reports take its heading, its sentences and its values from there. */
import { expect, test } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { evidence } from '../../../properties/finding.ts';
import type { Evidence } from '../../../properties/finding.ts';
import type { Property } from '../../../properties/property.ts';
import { formatJunit } from '../../../reports/ci/junit.ts';
import { campaignPageOf } from '../../../reports/page/campaign/campaign-page-of.ts';
import { runHtml } from '../../../reports/page/html/run-html.ts';
import { runPageOf } from '../../../reports/page/data/run-page-of.ts';
import { campaign } from '../../../reports/result/campaign.test-support.ts';
import { fromRunDocument, toRunDocument } from '../../../reports/result/json.ts';
import { readResult } from '../../../reports/result/result.ts';
import { addSeed, emptyTally } from '../../../reports/result/tally.ts';
import { formatCampaign } from '../../../reports/terminal/terminal.ts';
import { style } from '../../../reports/words/style.ts';
import { scenario } from '../author/define.ts';
import { aboutOf } from '../page/planted-page.test-support.ts';
import { describeScenario } from '../project/load-scenario.ts';
import { runSeed } from './run-seed.ts';
import { recorderOf } from './what-led-to.ts';

const paidOnce: Property = {
  id: 'paid-once',
  sentence: 'Each order is paid once.',
  family: 'payments',
  assumes: [],
  needs: 'nothing',
  watch(context) {
    const paid = new Map<number, Evidence>();
    return {
      on: {
        paid(o: { kind: string; order: number }, e) {
          const before = paid.get(o.order);
          const now = evidence(o, e, `took the money for order ${o.order}`);
          paid.set(o.order, now);
          if (before === undefined) return;
          context.fail({
            rule: 'paid-twice',
            message: `Order ${o.order} was paid by n${before.node}, and then by n${e.node}.`,
            about: { order: o.order },
            expected: { answer: 'one payment', reason: `n${before.node} had paid the order.` },
            observed: { answer: 'two payments', reason: `n${e.node} paid it again.` },
            evidence: [before, now],
          });
        },
      },
    };
  },
};

/** Each server pays the same order when its timer fires. */
const pays = ({ clock, emit, node, timers }: Ports): Process => ({
  start: () => timers.set(0, clock.monotonicUs() + 1_000 * (node + 1)),
  wake: () => emit({ kind: 'paid', order: 7 }),
  receive() {},
});

const payments = scenario({
  name: 'payments',
  nodes: 2,
  durationMs: 100,
  process: pays,
  properties: [paidOnce],
});

test('terminal, page, JUnit and result document show the finding of a new property', () => {
  const plan = payments.plan(1);
  const recorder = recorderOf(payments, plan);
  const result = runSeed(payments, 1, { plan, recorder });
  const [finding] = result.findings;
  const { goals, ...known } = describeScenario(payments);
  const about = {
    ...known,
    goals: goals.map(({ name }) => name),
    file: 'payments.ts',
    line: null,
    digest: null,
  };
  const tally = emptyTally(about, 1, 1);
  addSeed(tally, result, plan.world, null);
  const made = { ...campaign([]), seeds: 1, scenarios: [tally] };
  const read = readResult(new TextEncoder().encode(JSON.stringify(toRunDocument(made))));
  if (!('document' in read)) throw new Error(read.problem);
  const whole = fromRunDocument(read.document);

  const record = recorder.record('payments', 1, plan.world);
  const page = runPageOf({
    record,
    finding: finding!,
    timeline: result.timeline ?? [],
    about: aboutOf(record, result.hash),
    rule: paidOnce.sentence,
    linearizability: null,
    whatIf: null,
  });
  const assets = { script: '', scriptHash: '', style: '' };
  const data = { type: 'application/json', text: '{}' };
  const reports = {
    terminal: formatCampaign(whole, style(false)).join('\n'),
    page: runHtml(page, { assets, data, repro: null, campaign: null }),
    junit: formatJunit(whole),
  };
  for (const [name, text] of Object.entries(reports))
    for (const words of [
      ...['Order 7 was paid by n0, and then by n1', 'one payment', 'n0 had paid the order.'],
      ...['two payments', 'n1 paid it again.', 'order 7', 'n0 took the money for order 7'],
    ])
      expect(text.replaceAll(/<[^>]*>/g, '').replaceAll(/\s+/g, ' '), name).toContain(words);
  const { matrix, violations } = campaignPageOf(whole);
  expect(matrix.families.map(({ name }) => name)).toContain('payments');
  expect(violations).toMatchObject([{ property: 'paid-once', count: 1 }]);
});
