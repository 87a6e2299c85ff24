/**
 * Compares the reports of runs with their traces. A trace here is what the world tells any listener: its
 * events, its messages and its observations. It owes nothing to the recorder, of which pages are made.
 */
import { expect } from 'vitest';
import type { KnownObservation } from '../../../core/observe.ts';
import type { MessageFate } from '../../../properties/run/message-fates.ts';
import { formatJunit } from '../../../reports/ci/junit.ts';
import { campaignPageOf } from '../../../reports/page/campaign/campaign-page-of.ts';
import { runPageOf } from '../../../reports/page/data/run-page-of.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import { campaign } from '../../../reports/result/campaign.test-support.ts';
import { toRunDocument } from '../../../reports/result/json.ts';
import { formatScenario, formatSummary } from '../../../reports/terminal/terminal.ts';
import { counted, exact } from '../../../reports/words/figures.ts';
import { style } from '../../../reports/words/style.ts';
import type { SentMessage } from '../../../sim/observer.ts';
import type { Scenario } from '../author/scenario.ts';
import type { RunOptions, SeedResult } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';
import { recorderOf } from '../run/what-led-to.ts';
import { aboutOf } from './planted-page.test-support.ts';

type Observed = KnownObservation & { readonly at: number; readonly host: number };

export interface TracedRun {
  readonly result: SeedResult;
  readonly page: RunPage;
  readonly sent: readonly SentMessage[];
  /** When each message was first handled, by `0>1 #7`. */
  readonly delivered: ReadonlyMap<string, number>;
  readonly observed: readonly Observed[];
}

/** @param untilUs ends the run in the middle, as a violation does */
export function tracedRun(scenario: Scenario, seed: number, untilUs?: number): TracedRun {
  const plan = scenario.plan(seed);
  const recorder = recorderOf(scenario, plan);
  const sent: SentMessage[] = [];
  const observed: Observed[] = [];
  const delivered = new Map<string, number>();
  const listeners: RunOptions = {
    onSend: (message) => sent.push(message),
    onObservation: (one, { at, node }) => observed.push({ ...(one as KnownObservation), at, host: node }),
    onEvent({ kind, text, at }) {
      const name = text.split(' ', 2).join(' ');
      if (kind === 'deliver' && !delivered.has(name)) delivered.set(name, at);
    },
  };
  const result = runSeed(scenario, seed, {
    plan,
    recorder,
    withTimeline: false,
    ...listeners,
    ...(untilUs && { untilUs }),
  });
  const record = recorder.record(scenario.name, seed, plan.world);
  const page = runPageOf({
    record,
    about: aboutOf(record, result.hash),
    finding: result.findings[0] ?? null,
    timeline: [],
    rule: null,
    linearizability: null,
    whatIf: null,
  });
  return { result, page, sent, delivered, observed };
}

/** Checks each message, crash, pause and lock of the page. */
export function expectTrueMarks(run: TracedRun): void {
  expectTrueMessages(run);
  expectTrueHosts(run);
  expectTrueLocks(run);
}

function expectTrueMessages(run: TracedRun): void {
  const { messages } = run.page.timeline;
  expect(messages.fate).toHaveLength(run.sent.length);
  const wrong = run.sent.flatMap((message, i) => {
    const { from, to, number, at } = message;
    const arrivedUs = run.delivered.get(`${from}>${to} #${number}`) ?? -1;
    const allowed = arrivedUs < 0 ? possibleFates(run, message) : ['received'];
    const drawn = [messages.from[i], messages.to[i], messages.sentUs[i], messages.receivedUs[i]];
    const isTrue = allowed.includes(messages.fate[i]!) && drawn.join() === [from, to, at, arrivedUs].join();
    return isTrue ? [] : [{ message, allowed, fate: messages.fate[i], drawn }];
  });
  expect(wrong.slice(0, 3)).toEqual([]);
}

/** For a message that no event has delivered. */
function possibleFates({ page, observed }: TracedRun, message: SentMessage): readonly MessageFate[] {
  if (message.copies === 0) return ['lost'];
  const dueUs = message.at + message.delayUs;
  // The trace does not say when a second copy is due.
  const open: MessageFate[] = message.copies > 1 ? ['on-its-way', 'paused', 'down'] : [];
  if (dueUs > page.about.untilUs) return ['on-its-way', ...open];
  if (dueUs === page.about.untilUs) open.push('on-its-way');
  const changes = changesOf(observed, message.to);
  const state = changes.findLast(({ at }) => at <= dueUs)?.kind ?? 'crashed';
  const isDown = state === 'crashed' || changes.some(({ kind, at }) => kind === 'crashed' && at >= dueUs);
  if (state === 'paused' || state === 'crashed') return [isDown ? 'down' : 'paused', ...open];
  return ['damaged', ...open];
}

function changesOf(observed: readonly Observed[], host: number): readonly Observed[] {
  return observed.filter((one) => one.host === host && /^(started|crashed|paused|resumed)$/.test(one.kind));
}

function expectTrueHosts({ page, observed }: TracedRun): void {
  for (let host = 0; host < page.about.hosts; host += 1) {
    const changes = changesOf(observed, host);
    const drawn = page.timeline.hostSpans.filter((span) => span.host === host);
    const crashes = changes.flatMap(({ kind, at }, i) => {
      const restart = changes.slice(i).find((one) => one.kind === 'started');
      return kind === 'crashed' ? [[at, restart?.at ?? page.about.untilUs + 1]] : [];
    });
    const spansOf = (what: string): number[][] =>
      drawn.filter((span) => span.what === what).map(({ fromUs, toUs }) => [fromUs, toUs]);
    expect(spansOf('crashed')).toEqual(crashes);
    const pauses = changes.filter(({ kind }) => kind === 'paused').map(({ at }) => at);
    expect(pauses).toEqual(expect.arrayContaining(spansOf('paused').map(([fromUs]) => fromUs)));
  }
}

function expectTrueLocks({ page, observed }: TracedRun): void {
  const grants = observed.filter((one) => one.kind === 'lockGranted');
  const frees = observed.filter((one) => one.kind === 'lockFreed');
  const calls = observed.filter((one) => one.kind === 'invoked');
  const { locks } = page.timeline;
  const tokens = locks.flatMap(({ name, holdings }) => holdings.map(({ token }) => `${name} ${token}`));
  expect(new Set(tokens)).toEqual(new Set(grants.map(({ lock, token }) => `${lock} ${token}`)));
  for (const { name, holdings, beliefs } of locks) {
    for (const { token, fromUs, toUs } of holdings) {
      const isIt = (one: { lock: string; token: number }): boolean =>
        one.lock === name && one.token === token;
      expect([fromUs, toUs]).toEqual([grants.find(isIt)?.at, frees.find(isIt)?.at ?? page.about.untilUs + 1]);
    }
    for (const { host, token, fromUs, toUs } of beliefs) {
      const during = ({ host: who, at }: Observed): boolean => who === host && at > fromUs && at < toUs;
      expect(observed.filter((one) => one.kind === 'crashed' && during(one))).toEqual([]);
      // A client that has closed its session believes nothing, unless it goes on to use the token.
      const texts = calls.filter(during).map(({ op }) => JSON.stringify(op));
      const sinceClose = texts.slice(
        texts.includes('{"f":"close"}') ? texts.indexOf('{"f":"close"}') : Infinity,
      );
      const isUsed = sinceClose.some((text) => text.includes(`"token":${token}`));
      expect(sinceClose.length === 0 || isUsed, `host ${host} believes in ${name} ${token}`).toBe(true);
    }
  }
}

/** Checks that the terminal, the page, JUnit and JSON of these runs all have the figures of their traces. */
export function expectTrueTotals(runs: readonly TracedRun[]): void {
  const tally = campaign(runs.map(({ result }, i) => ({ ...result, seed: i + 1 })));
  const count = (kind: string): number =>
    runs.flatMap(({ observed }) => observed.filter((one) => one.kind === kind)).length;
  const operations = count('completed');
  const crashes = count('crashed');
  const { summary } = toRunDocument(tally);
  const events = runs.reduce((sum, { page }) => sum + page.about.events, 0);
  expect(summary).toMatchObject({ runs: runs.length, operations, crashes, events });
  const { partitions, messagesLost } = summary!;
  const figures = [
    counted(crashes, 'crash', 'crashes'),
    counted(partitions, 'partition'),
    counted(messagesLost, 'message lost', 'messages lost'),
  ];
  const lines = [...formatScenario(tally.scenarios[0]!, style(false)), ...formatSummary(tally, style(false))];
  for (const figure of [`${exact(operations)} ops`, ...figures])
    expect(lines.join(' ').replace(/\s+/g, ' ')).toContain(` ${figure}`);
  expect(campaignPageOf(tally).totals.map(({ value, words }) => `${value} ${words}`)).toEqual(
    expect.arrayContaining([counted(operations, 'operation'), ...figures]),
  );
  const properties = { events, operations, crashes, partitions, 'messages lost': messagesLost };
  for (const [name, value] of Object.entries(properties))
    expect(formatJunit(tally)).toContain(`<property name="${name}" value="${value}"`);
}
