/**
 * The operations of healed clients end within the bound, and they end *ok*. To give up is no progress. An
 * operation that asks to wait (`op.waitUs`, `op.withinUs`) may take that much longer. `core-excuses.ts` and
 * `own-excuses.ts` say when one may fail.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import { hostNamer, seconds } from '../words.ts';
import { CoreExcuses } from './core-excuses.ts';
import { errorOf, openOperation, type OpenOperation, type OperationFields } from './excuses.ts';
import { ownExcuses } from './own-excuses.ts';
import { inOrder, type Rule, type RuleContext } from './rule.ts';
import { awaitedBy, WaitBook } from './wait-book.ts';

/** Each run ends with some calls in flight. Only one that is older than this share of the bound waits. */
const IN_FLIGHT_SHARE = 1 / 5;

/** These words say what went wrong with an operation. */
interface Ending {
  readonly rule: string;
  readonly how: string;
  readonly did: string;
  readonly waited: string;
}

interface OperationsRule extends Rule {
  /** Call it at the end of a healed phase. If no client asked anything in it, the verdict stays open. */
  checkAsked(at: number): void;
  /** Call it at the end of the run. A wait whose time has not run out is not checked. */
  end(at: number): void;
  /** Whether any operation ever ended. */
  hasAnswered(): boolean;
}

export function operationsEnd(rule: RuleContext, boundUs: number): OperationsRule {
  const { context, group, checked } = rule;
  const { servers, hosts, firstClient = servers.length } = context;
  const isCore = context.system === 'core';
  const excuses = isCore ? new CoreExcuses(context, group, boundUs) : ownExcuses(context, group, boundUs);
  const report = reporterOf(rule, isCore ? WaitBook.of(context) : null);
  /** Operations in flight, oldest first. */
  const open = new Map<number, OpenOperation>();
  /** Nothing is overdue before this time. */
  let dueAt = Infinity;
  /**
   * Operations that healed clients invoked since the healing, and earlier ones that asked to wait and were
   * answered since.
   */
  let askedSince = 0;
  /** Clients that ever asked for anything. */
  const askers = new Set<number>();
  let hasAnswered = false;
  let hasEndedSinceHealing = false;

  const ofHealedClients = (): OpenOperation[] =>
    [...open.values()].filter(({ node }) => group.isHealed(node));
  const nextDue = (): number =>
    ofHealedClients().reduce((due, one) => Math.min(due, excuses.dueAt(one)), Infinity);
  const asksToWait = (operation: OpenOperation): boolean =>
    operation.patienceUs > 0 || operation.waitsSince > 0 || excuses.dueAt(operation) === Infinity;
  const countUnchecked = (count: number): void => {
    if (count > 0) context.count('unchecked-waits', 'progress', count);
  };

  /** Checks everything that is due. This is cheap, because mostly nothing is. */
  const look = (at: number): void => {
    if (at <= dueAt) return;
    const late = [...open].find(([, one]) => group.isHealed(one.node) && at > excuses.dueAt(one));
    if (late !== undefined) {
      const [id, operation] = late;
      // The run goes on if the finding is ignored.
      open.delete(id);
      const waited = seconds(at - Math.max(operation.invokedAt, group.healedSince(operation.node)));
      const did = `still waited for operation ${id}`;
      report(id, operation, at, { rule: 'no-answer', how: 'has not ended', did, waited });
    }
    dueAt = nextDue();
  };

  const checkAsked = (at: number): void => {
    // Some of several groups may be idle while the clients ask others.
    if (context.groups !== undefined) return;
    // A host that never invokes an operation (a resource that others write to) does not count as a client,
    // unless no host does.
    const asks = (host: number): boolean => askers.size === 0 || askers.has(host);
    const clients = [...Array(hosts).keys()].some(
      (host) => group.isHealed(host) && host >= firstClient && asks(host),
    );
    if (!clients || askedSince > 0 || at - group.healedAt < boundUs) return;
    // A client that waits asks for nothing else. Its wait is checked when its time runs out.
    const waiting = ofHealedClients();
    if (waiting.some(asksToWait)) return;
    const why =
      waiting.length > 0
        ? 'the clients still waited for what they had asked before'
        : "the clients' operations had run out, or were not due yet";
    context.undecided(
      `Nothing was asked in the ${seconds(at - group.healedAt)} after ${group.phase} healed: ${why}.`,
    );
  };

  const completed = (o: ObservationOf<'completed'>, { node, at }: Envelope): void => {
    const operation = open.get(o.id);
    if (operation === undefined) return;
    hasAnswered = true;
    open.delete(o.id);
    const verdict = excuses.verdictOn(operation, o, at);
    if (!group.isHealed(node)) return;
    hasEndedSinceHealing = true;
    if (verdict === 'unknown') countUnchecked(1);
    else if (verdict !== 'excused') checked.count += 1;
    // The operation's client could ask nothing else meanwhile, and the answer shows that the system works.
    if (o.outcome === 'ok' && asksToWait(operation)) askedSince += 1;
    if (verdict !== 'failed') return;
    const [how, did] =
      o.outcome === 'info'
        ? ['was given up', `gave up operation ${o.id}`]
        : ['failed', `heard that operation ${o.id} failed`];
    const error = errorOf(o.value);
    const waited = `${seconds(at - operation.invokedAt)}${error === '' ? '' : ` (${error})`}`;
    report(o.id, operation, at, { rule: 'no-success', how, did, waited });
  };

  /** From the answer on, a waiter has only the bound. */
  const waitEnded = (_o: unknown, { at }: Envelope): void => {
    if (group.healedAt <= at) dueAt = Math.min(dueAt, at + boundUs);
  };

  return {
    look,
    checkAsked,
    end(at) {
      const unfinished = ofHealedClients();
      const isWaiting = (one: OpenOperation): boolean =>
        asksToWait(one) || at - one.invokedAt > IN_FLIGHT_SHARE * boundUs;
      countUnchecked(unfinished.filter(isWaiting).length);
      // No longer run could decide these.
      const isEndless = (one: OpenOperation): boolean => excuses.dueAt(one) === Infinity;
      if (hasEndedSinceHealing || unfinished.length === 0 || !unfinished.every(isEndless)) return;
      context.undecided(
        'No operation has ended since the faults, and those that still waited name no limit.',
      );
    },
    hasAnswered: () => hasAnswered,
    on: inOrder([
      {
        healed() {
          askedSince = 0;
          dueAt = nextDue();
        },
        readinessTold: () => (dueAt = nextDue()),
        invoked({ id, op }, { node, at }) {
          const operation = openOperation((op ?? {}) as OperationFields, node, at, context, group);
          askers.add(node);
          open.set(id, operation);
          if (!group.isHealed(node)) return;
          if (!operation.isTargetAway) askedSince += 1;
          dueAt = Math.min(dueAt, excuses.dueAt(operation));
        },
        queued({ id, place }) {
          const operation = open.get(id);
          if (operation !== undefined) operation.waitsSince = place;
        },
        completed,
        ...(isCore && { answeredLate: waitEnded, sessionEnded: waitEnded }),
      },
      excuses.on,
    ]),
  };
}

type Report = (id: number, operation: OpenOperation, at: number, ending: Ending) => void;

function reporterOf({ context, group, fail }: RuleContext, waits: WaitBook | null): Report {
  return (id, { node, invokedAt, waitsSince }, at, { rule, how, did, waited }) => {
    const client = hostNamer(context)(node);
    const wait = waits?.since(waitsSince);
    const inLog: Evidence[] = [];
    let ended = '';
    if (wait !== undefined && wait.end !== null) {
      const { end } = wait;
      const text = `ended the wait of ${client} ${awaitedBy(wait)}`;
      inLog.push(evidence(end.o, end, text));
      ended = `, although entry ${end.o.index} had ${text} ${seconds(at - end.at)} before`;
    }
    fail(at, {
      rule,
      message: `operation ${id} of ${client}, ${invoked(invokedAt - group.healedSince(node))}, ${how} after ${waited}${ended}`,
      about: { operation: id },
      expected: side('it ends ok', `${client} asked operation ${id}, and ${group.phase} healed.`),
      observed: side(how, `Operation ${id} of ${client} ${how} after ${waited}.`),
      evidence: [
        { at: invokedAt, node, text: `invoked operation ${id}`, operation: id },
        ...inLog,
        { at, node, text: did, operation: id },
      ],
    });
  };
}

/** @param us after the healing */
function invoked(us: number): string {
  if (us < 0) return 'invoked before that';
  return us === 0 ? 'invoked at once' : `invoked ${seconds(us)} after that`;
}
