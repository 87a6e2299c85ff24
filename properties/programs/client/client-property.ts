/** What the checkers of `GroupClient` share: the facts of the run, and the clocks of obligations. */
import type { Envelope } from '../../../core/observe.ts';
import { Deadlines, type Deadline, type Obligation } from '../../liveness/obligation.ts';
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

/** An obligation of a client, with the clock on which its time runs. */
export interface Debt extends Pick<Obligation, 'rule' | 'owed'> {
  readonly client: Client;
  /** Tells it from other debts of this rule. It is paid once its checker no longer lists it. */
  readonly key: string | number;
  /** The time counts while the client is `calm` (troubles.ts), or while it is `awake`: not paused. */
  readonly clock: 'calm' | 'awake';
  readonly withinUs: number;
  /** Default: since it was first listed. */
  readonly sinceUs?: number;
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
  watch(run: ClientRun): CallListener & LogListener & { debts?(nowUs: number): Iterable<Debt> };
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
      const open = (at: number): Deadline[] => {
        const before = listedUs;
        listedUs = new Map();
        return [...(checker.debts?.(at) ?? [])].map((debt) => {
          const name = `${debt.rule} ${debt.key}`;
          const firstUs = before.get(name) ?? at;
          listedUs.set(name, firstUs);
          return deadlineOf(debt, debt.sinceUs ?? firstUs, run.troubles);
        });
      };
      const deadlines = new Deadlines(context, [{ open }], (violation) => context.fail(violation));
      const look = (_: unknown, { at }: Envelope): void => deadlines.lookIfDue(at);
      return { on: { recorded: look, inGroup: look } };
    },
  };
}

function deadlineOf(debt: Debt, sinceUs: number, troubles: Troubles): Deadline {
  const { rule, owed, client, clock, proof, withinUs } = debt;
  const clockUs = clock === 'calm' ? servedSinceUs(troubles, client) : troubles.awakeSinceUs(client.host);
  const fromUs = client.hasCrashed ? Infinity : Math.max(sinceUs, clockUs);
  const note = `It was not ${clock === 'calm' ? 'hit by any fault' : 'paused'} in that time.`;
  return { rule, debtor: client.host, owed, since: proof.evidence, note, fromUs, dueUs: fromUs + withinUs };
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
