/**
 * A benchmark: the CPU time that `atomicCalls()` needs to try all races of a sample backend, compared with
 * the time that the same requests take on plain Node with real servers.
 */
import { randomUUID } from 'node:crypto';
import { CHECKED_SECTION } from '../../../properties/data/checked.ts';
import { atomicCalls } from '../../../scenarios/backends/atomic/atomic-calls.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import { FUNCTIONS, market, timed } from './market.ts';
import { hasRealServers, withPlainMarket, type PlainMarket } from './plain-market.ts';
import type { Measured, Measuring } from '../section.ts';
import { breathe, figure, repeated, sized } from '../section.ts';
import type { Scenario } from '../../../scenarios/programs/types.ts';

export const name = 'campaign';
export const about =
  'Six routes of the mended market, until atomicCalls() has tried all pairs, with all that it learns first. "Plain Node" sends two requests for each trial to these routes, one at a time, with a real PostgreSQL and a real Redis. It counts the client, the application and both servers.';
export const needsFolder = true;

const REQUESTS_OF_TRIAL = 2;

interface Campaign {
  readonly cpuUs: number;
  readonly trials: number;
  readonly findings: number;
}

export async function measure(measuring: Measuring): Promise<Measured> {
  await breathe(measuring.stop);
  const hasServers = hasRealServers();
  const sample = async (plain?: PlainMarket): Promise<Campaign & { readonly plainUs: number }> => {
    const campaign = await runCampaign(measuring);
    return {
      ...campaign,
      plainUs: plain === undefined ? 0 : await sendPlainly(plain, REQUESTS_OF_TRIAL * campaign.trials),
    };
  };
  const samples = await (hasServers
    ? withPlainMarket(measuring.folder, (plain) => repeated(measuring, name, () => sample(plain)))
    : repeated(measuring, name, sample));
  const { trials, findings } = samples[0]!;
  const ofPlain = [
    figure('plain', 'plain Node', 'cpuSeconds', samples, ({ plainUs }) => plainUs / 1e6),
    figure('ratio', 'campaign / plain Node', 'partOfReference', samples, (one) => one.cpuUs / one.plainUs),
  ];
  return {
    figures: [
      figure('campaign', 'campaign', 'cpuSeconds', samples, ({ cpuUs }) => cpuUs / 1e6),
      ...(hasServers ? ofPlain : []),
    ],
    notes: [
      `${trials} trials`,
      ...(hasServers ? [] : ['plain Node needs Linux, PostgreSQL and redis-server']),
    ],
    violations: findings === 0 ? [] : ['the mended market has no race'],
  };
}

async function runCampaign(measuring: Measuring): Promise<Campaign> {
  // A new scenario has learnt nothing yet.
  const scenario: Scenario = market([], { properties: [atomicCalls()], durationMs: 60_000 });
  const [lastSeed, learningUs] = await timed(() => scenario.lastSeed?.() ?? 0);
  const sum = { cpuUs: learningUs, trials: 0, findings: 0 };
  for (let seed = 1; seed <= sized(measuring, lastSeed); seed += 1) {
    await breathe(measuring.stop);
    const [result, cpuUs] = await timed(() => runSeed(scenario, seed, { withTimeline: false }));
    sum.cpuUs += cpuUs;
    sum.trials += result.counters?.[CHECKED_SECTION]?.['atomic-calls trials'] ?? 0;
    sum.findings += result.findings.length;
  }
  return sum;
}

/** @returns the CPU time in µs */
async function sendPlainly(plain: PlainMarket, requests: number): Promise<number> {
  await plain.connect();
  const beganUs = plain.cpuUs();
  for (let i = 0; i < requests; i += 1)
    await plain.post(FUNCTIONS[i % FUNCTIONS.length]!, {
      id: randomUUID(),
      n: Math.floor(i / FUNCTIONS.length) % 2,
    });
  return plain.cpuUs() - beganUs;
}
