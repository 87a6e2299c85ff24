/** Chooses the calls that reach the step at which a fault is aimed, and those that check the recovery. */
import assert from 'node:assert';
import { greatest, mean, rollup } from 'd3-array';
import type { Random } from '../../../../core/ports.ts';
import { oneOf } from '../../../../sim/random/distributions.ts';
import type { BaselineCall, BaselineCalls } from '../baseline/baseline-calls.ts';
import type { BaselineStep } from '../baseline/baseline-steps.ts';

/** A call that has no arguments yet. */
export interface Wanted {
  readonly client: number;
  readonly name: string;
  readonly waitUs: number;
}

/** The calls of a stage. Only some of them are made, which takes about `likelyUs`. */
export interface Needed {
  readonly calls: readonly Wanted[];
  readonly likelyUs: number;
}

export interface Callers {
  readonly baseline: BaselineCalls;
  readonly clients: number;
  readonly random: Random;
}

/** Clients begin almost together, so that a fault also meets the requests of other calls. */
const FIRST_WAIT_US = [0, 4_000] as const;
/** Others make two or three calls while a response is held. */
const PAUSE_US = [100_000, 400_000] as const;
export const MEAN_PAUSE_US = (PAUSE_US[0] + PAUSE_US[1]) / 2;
/** A stage has so many times the calls that its step needed in the baseline run. */
const PATIENCE = 6;
/** The least and the most calls of one client in a stage. */
const CALLS_LEAST = 6;
const CALLS_MAX = 60;
/** So many of the closest functions help to reach a step. */
const RELATED_MAX = 4;
/** The pauses between the tries of a check. Usual backoffs and circuit breakers need less than their sum. */
const CHECK_PAUSES_US = [250_000, 500_000, 1_000_000, 2_000_000, 4_000_000, 8_000_000, 20_000_000];

/** The function whose calls led to the step most surely. Undefined: a program sends it by itself. */
export function leadTo({ fullCalls }: BaselineStep, { all }: BaselineCalls): Lead | undefined {
  const ids = new Set(fullCalls);
  const shares = rollup(
    all,
    (calls) => calls.filter(({ id }) => ids.has(id)).length / calls.length,
    ({ name }) => name,
  );
  const [name, share = 0] = greatest(shares, ([, one]) => one) ?? [];
  return name !== undefined && share > 0 ? { name, share } : undefined;
}

interface Lead {
  readonly name: string;
  /** The share of its calls that led to the step. */
  readonly share: number;
}

/** Calls of related functions come in between. They prepare the data, and they race with a held response. */
export function callsToReach(step: BaselineStep, callers: Callers, times = 1): Needed {
  const { baseline, clients, random } = callers;
  const lead = leadTo(step, baseline);
  if (lead === undefined) return callsFor(times * (step.gapUs ?? 0), callers);
  const helpers = helpersOf(lead.name, baseline);
  const likely = (2 * times) / (lead.share * clients);
  // The step may need a call of one certain helper before.
  const count = countOf(lead.share < 1 ? likely + helpers.length / clients : likely);
  const calls = callsOfEach(clients, count, (client, i) => ({
    name: (client + i) % 2 === 0 ? lead.name : oneOf(helpers, random),
    waitUs: i === 0 ? random.between(...FIRST_WAIT_US) : random.between(...PAUSE_US),
  }));
  return { calls, likelyUs: Math.ceil(likely * (MEAN_PAUSE_US + tookUs(lead.name, baseline))) };
}

/** A function that shares no stored data with others may still depend on any, through memory or a service. */
function helpersOf(name: string, { related }: BaselineCalls): readonly string[] {
  const closest = related.get(name)?.slice(0, RELATED_MAX);
  assert(closest !== undefined, 'the baseline run has called the function');
  return closest.length > 0 ? closest : [...related.keys()];
}

/** The usual mix of calls, for a step that comes within about this time. */
export function callsFor(likelyUs: number, { baseline, clients, random }: Callers): Needed {
  const count = countOf(likelyUs / MEAN_PAUSE_US);
  const longerUs = Math.max(0, Math.ceil((PATIENCE * likelyUs) / count) - MEAN_PAUSE_US);
  const calls = callsOfEach(clients, count, (_, i) => ({
    name: oneOf(baseline.all, random).name,
    waitUs: i === 0 ? random.between(...FIRST_WAIT_US) : random.between(...PAUSE_US) + longerUs,
  }));
  return { calls, likelyUs };
}

/**
 * Each client calls the function of the step, because each may have its own connection and replica.
 * @param afterUs the time that a system may take to recover
 */
export function callsToCheck(step: BaselineStep, afterUs: number, { baseline, clients }: Callers): Needed {
  // Its first calls may have met the start.
  const works = (name: string): boolean =>
    baseline.all.findLast((call) => call.name === name)?.result !== 'broken';
  const name = [leadTo(step, baseline), ...baseline.all].find(
    (one) => one !== undefined && works(one.name),
  )?.name;
  if (name === undefined) return { calls: [], likelyUs: 0 };
  const waitsUs = [afterUs, ...CHECK_PAUSES_US];
  // One after another, so that they do not race.
  const apartUs = tookUs(name, baseline);
  const calls = callsOfEach(clients, waitsUs.length, (client, i) => {
    const waitUs = waitsUs[i];
    assert(waitUs !== undefined, 'each call of a client has its pause');
    return { name, waitUs: waitUs + client * apartUs };
  });
  return { calls, likelyUs: afterUs + clients * apartUs };
}

/** The calls of the baseline run that may have prepared a rare step, and last the one that led to it. */
export function baselineCallsUpTo(step: BaselineStep, baseline: BaselineCalls): readonly BaselineCall[] {
  const { all } = baseline;
  const at = all.findIndex(({ id }) => step.fullCalls.includes(id));
  const last = all[at];
  assert(last !== undefined, 'a call of the baseline run has led to the step');
  const names = [last.name, ...helpersOf(last.name, baseline)];
  return all.slice(0, at + 1).filter(({ name }) => names.includes(name));
}

function countOf(likely: number): number {
  return Math.min(CALLS_MAX, Math.max(CALLS_LEAST, Math.ceil(PATIENCE * likely)));
}

function tookUs(name: string, { all }: BaselineCalls): number {
  const own = all.filter((call) => call.name === name);
  return Math.ceil(mean(own, ({ fromUs, toUs }) => toUs - fromUs) ?? 0);
}

function callsOfEach(
  clients: number,
  count: number,
  make: (client: number, i: number) => Omit<Wanted, 'client'>,
): readonly Wanted[] {
  return Array.from({ length: clients }, (_, client) =>
    Array.from({ length: count }, (_unused, i) => ({ client, ...make(client, i) })),
  ).flat();
}
