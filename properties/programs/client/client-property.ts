/** What the checkers of `GroupClient` share: the facts of the run, and the deadlines of a client's debts. */
import type { Envelope } from '../../../core/observe.ts';
import type { Property, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { ClientCalls, type CallListener, type Client, type Moment } from './client-calls.ts';
import { GroupLog } from './group-log.ts';
import { Troubles } from './troubles.ts';

/** For what a client does without a message. */
export const AT_ONCE_US = 20_000;
/** For a few round trips of a calm client, which may first wait for a request that repeats each second. */
export const SOON_US = 2_000_000;
/** How much later than its time a timer may have had its effect. */
export const SLACK_US = 200_000;
/** The share of a time that has certainly passed when a program's own clock says that all of it has. */
export const BY_ITS_CLOCK = 0.99;

const LOOK_EVERY_US = 50_000;

/** Something that a client has yet to do. */
export interface Debt {
  readonly rule: string;
  readonly client: Client;
  /** Tells it from other debts of this rule. It is paid once its checker no longer lists it. */
  readonly key: string | number;
  /** The time counts while the client is `calm` (troubles.ts), or while it is `awake`: not paused. */
  readonly clock: 'calm' | 'awake';
  readonly withinUs: number;
  /** Default: since it was first listed. */
  readonly sinceUs?: number;
  /** What the client has not done, as the rest of a sentence: `has not released door`. */
  readonly what: string;
  readonly proof: Moment;
}

export interface ClientRun {
  readonly log: GroupLog;
  readonly calls: ClientCalls;
  readonly troubles: Troubles;
  /** Whether the client has been calm from that time until now. */
  isCalmSince(client: Client, sinceUs: number): boolean;
  /** Counts one thing that the checker has looked at. */
  checked(): void;
  /** @param what the rest of a sentence that begins with the name of the client's host */
  fail(rule: string, client: Client, what: string, ...proof: readonly (Moment | undefined)[]): void;
}

type LogListener = GroupLog['listeners'][number];

interface ClientChecker {
  readonly id: string;
  readonly sentence: string;
  /** What it counts, in the plural. */
  readonly checks: string;
  watch(run: ClientRun): CallListener & LogListener & { debts?(): Iterable<Debt> };
}

export function clientProperty({ id, sentence, checks, watch }: ClientChecker): Property {
  return {
    id,
    sentence,
    family: 'client',
    assumes: [],
    needs: 'virtual-time',
    watch(context) {
      const run = runOf(context, checks);
      const checker = watch(run);
      run.log.listeners.push(checker);
      run.calls.listeners.push(checker);
      let listedUs = new Map<string, number>();
      let nextLookUs = 0;
      const look = (_: unknown, { at }: Envelope): void => {
        if (at < nextLookUs || checker.debts === undefined) return;
        nextLookUs = at + LOOK_EVERY_US;
        const before = listedUs;
        listedUs = new Map();
        for (const debt of checker.debts()) {
          const name = `${debt.rule} ${debt.key}`;
          listedUs.set(name, before.get(name) ?? at);
          failIfOverdue(run, debt, debt.sinceUs ?? listedUs.get(name)!, at);
        }
      };
      return { on: { recorded: look, inGroup: look } };
    },
  };
}

function failIfOverdue(run: ClientRun, debt: Debt, sinceUs: number, nowUs: number): void {
  const { client, clock } = debt;
  const { troubles } = run;
  const clockUs = clock === 'calm' ? servedSinceUs(troubles, client) : troubles.awakeSinceUs(client.host);
  const waitedUs = nowUs - Math.max(sinceUs, clockUs);
  if (client.hasCrashed || waitedUs <= debt.withinUs) return;
  const without = clock === 'calm' ? 'a fault' : 'a pause';
  const what = `${debt.what}, after ${Math.floor(waitedUs / 1_000)} ms without ${without}`;
  run.fail(debt.rule, client, what, debt.proof);
}

/**
 * A client needs no more time to recover once the group has answered a write that it made after the faults.
 * Otherwise most leases would expire before a missing release is overdue.
 */
function servedSinceUs(troubles: Troubles, { host, calls }: Client): number {
  const sinceUs = troubles.faultlessSinceUs(host);
  const served = calls.find(
    ({ method, began, ended }) => method === 'put' && began.at > sinceUs && ended?.result !== undefined,
  );
  return Math.min(troubles.calmSinceUs(host), served?.ended!.at ?? Infinity);
}

function runOf(context: WatchContext, checks: string): ClientRun {
  const troubles = context.shared('client-troubles', () => new Troubles(context));
  const log = context.shared('group-log', () => new GroupLog());
  const calls = context.shared('client-calls', () => new ClientCalls(log));
  const counter = context.startCount(checks);
  return {
    log,
    calls,
    troubles,
    isCalmSince: ({ host }, sinceUs) => troubles.calmSinceUs(host) <= sinceUs,
    checked() {
      counter.count += 1;
    },
    fail(rule, { host }, what, ...proof) {
      const evidence = proof.flatMap((moment) => moment?.evidence ?? []).sort((a, b) => a.at - b.at);
      context.fail({ rule, message: `${hostNamer(context)(host)} ${what}.`, evidence });
    },
  };
}
