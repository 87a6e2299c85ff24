/** Agents that announce themselves, campaign, and listen to each other. */
import { holderOf } from '../../core/client/election.ts';
import { drawExponential, oneOf, type Words } from '../../sim/random/distributions.ts';
import type { PlannedOperation, Range, Workload } from '../engine/author/scenario.ts';
import { closedLoop, drawRange } from '../engine/author/workload.ts';
import type { ListenOperation } from './agent-system.ts';
import type { TurnOperation } from './lock-tasks.ts';

/** Some keys are prefixes of others, and some sort after all of ASCII. */
const keys = ['a', 'a/', 'a/1', 'a/10', 'a/2', 'a/é', 'a/\u{1f600}', 'a0', 'b/1', 'b/2', 'quiet'] as const;
const prefixes = ['', 'a', 'a/', 'a/1', 'b/'] as const;
const elections = ['e0', 'e1'] as const;
/** Its leaders stay for long. In the others, the next leader would soon wake an observer that hangs. */
const calmElection = 'e2';

/** An open loop, so that a client has several watches while it writes. */
function drawing(thinkMs: Range, draw: (random: Words, client: number, at: number) => object): Workload {
  return {
    draw({ client, totalUs, random }) {
      const meanUs = drawRange(thinkMs, random) * 1_000;
      const plan = closedLoop(totalUs, (operations: PlannedOperation[]) => {
        const waitUs = drawExponential(meanUs, random);
        operations.push({ waitUs, op: draw(random, client, operations.length) });
        return waitUs;
      });
      return { ...plan, mode: 'open' };
    },
  };
}

/** Some listeners stay, because only one that has lived through an outage can show that it has stopped. */
function listeningUs(random: Words): number {
  const us = random.between(500_000, 15_000_000);
  return us > 13_000_000 ? 40_000_000 : us;
}

function watchOf(
  subject: Extract<ListenOperation, { f: 'watch' }>['subject'],
  random: Words,
): ListenOperation {
  const waitUs = listeningUs(random);
  return { f: 'watch', subject, waitUs, ...(random.below(2) === 0 && { after: 'last-answer' }) };
}

/** Writes permanent and ephemeral keys, lists and watches them, and at times closes the session. */
export function presence(thinkMs: Range): Workload {
  return drawing(thinkMs, (random, client, at) => {
    const value = client * 1_000_000 + at + 1;
    // The last key is written seldom, so its watches must move on without changes.
    const key = oneOf(random.below(10) === 0 ? keys : keys.slice(0, -1), random);
    const chance = random.below(100);
    if (chance < 20) return { f: 'put', key, value };
    // Shared keys are soon overwritten. Only a key of one writer is still there when its session expires.
    if (chance < 25) return { f: 'putEphemeral', key: `a/1/${value}`, value };
    if (chance < 50) return { f: 'putEphemeral', key, value };
    if (chance < 58) return { f: 'putEphemeral', key, value, version: 0 };
    if (chance < 70) return { f: 'delete', key };
    if (chance < 88) return { f: 'list', prefix: oneOf(prefixes, random) };
    if (chance < 92) return watchOf({ prefix: oneOf(prefixes, random) }, random);
    if (chance < 96) return watchOf({ key: oneOf(keys, random) }, random);
    return chance < 99 ? { f: 'close' } : { f: 'setLimits', keys: random.between(6, 20) };
  });
}

/** Campaigns, leads for a while, and follows the elections. */
export function campaigns(thinkMs: Range): Workload {
  return drawing(thinkMs, (random, client, at) => {
    const drawn = oneOf(elections, random);
    const lock = at % 5 === 4 ? calmElection : drawn;
    const chance = random.below(100);
    if (chance < 30) return { f: 'inspect', lock };
    if (chance < 50) return { f: 'observe', lock, waitUs: listeningUs(random) };
    if (chance < 60) return watchOf({ lock }, random);
    const turn: TurnOperation = {
      f: 'withLock',
      lock,
      holder: holderOf(`t${at}`, `agent ${client}`),
      waitUs: random.between(500_000, 4_000_000),
      ttlUs: 2_000_000,
      steps: random.between(0, 3),
      stepUs: random.between(1_000, 200_000),
      key: `orders/${lock}`,
      value: client * 1_000_000 + at * 4 + 1,
    };
    return lock === calmElection ? { ...turn, steps: 3, stepUs: 8_000_000 } : turn;
  });
}

/** Watches, observers and campaigns that last to the end of a run, and the writes that they wait for. */
export function lastingWaits(thinkMs: Range): Workload {
  const waitUs = 40_000_000;
  return drawing(thinkMs, (random, client, at) => {
    const value = client * 1_000_000 + at * 4 + 1;
    const lock = oneOf([...elections, calmElection], random);
    const chance = random.below(100);
    if (chance < 50) return { f: 'put', key: oneOf(keys, random), value };
    if (chance < 60) return { f: 'watch', subject: { prefix: oneOf(prefixes, random) }, waitUs };
    if (chance < 80) return { f: 'observe', lock, waitUs };
    const turn: TurnOperation = {
      f: 'withLock',
      lock,
      holder: holderOf(`t${at}`, `agent ${client}`),
      waitUs,
      ttlUs: 4_000_000,
      steps: 3,
      stepUs: lock === calmElection ? 8_000_000 : 300_000,
      key: `orders/${lock}`,
      value,
    };
    return turn;
  });
}
