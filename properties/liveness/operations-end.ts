/** The operations of healed clients end in time, and they end *ok*. To give up is no progress. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { side, type Evidence, type Violation } from '../finding.ts';
import { inOrder } from '../in-order.ts';
import { hostNamer, seconds } from '../words.ts';
import { coreTerms } from './core-terms.ts';
import type { Setting } from './health.ts';
import type { Fail, Rule } from './obligation.ts';
import { errorOf, ownTerms, type OpenOperation } from './terms.ts';

/** Each run ends with some calls in flight. Only one that is older than this share of the bound waits. */
const IN_FLIGHT_SHARE = 1 / 5;

interface OperationsRule extends Rule {
  /** Call it at the end of a healed phase. If no client asked anything in it, the verdict stays open. */
  checkAsked(at: number): void;
  /** Call it at the end of the run. A wait whose time has not run out is not checked. */
  end(at: number): void;
  /** Whether any operation ever ended. */
  hasAnswered(): boolean;
}

export function operationsEnd(setting: Setting, fail: Fail): OperationsRule {
  const { context, health, checked, boundUs } = setting;
  const { servers, hosts, firstClient = servers.length } = context;
  const terms = context.timings === undefined ? ownTerms(setting) : coreTerms(setting);
  /** Operations in flight, oldest first. */
  const open = new Map<number, OpenOperation>();
  /** Whether a healed client has invoked an operation since the healing, or an earlier wait was answered. */
  let wasAsked = false;
  /** Clients that ever asked for anything. */
  const askers = new Set<number>();
  let hasAnswered = false;
  let hasEndedSinceHealing = false;

  const ofHealedClients = (): OpenOperation[] =>
    [...open.values()].filter((one) => health.isHealed(one.node));
  const asksToWait = (one: OpenOperation): boolean => one.patienceUs > 0 || one.waitsSince > 0;
  const invocationOf = ({ id, node, invokedAt }: OpenOperation): Evidence => ({
    at: invokedAt,
    node,
    text: `invoked operation ${id}`,
    operation: id,
  });
  const whenInvoked = ({ node, invokedAt }: OpenOperation): string => {
    const us = invokedAt - health.healedSince(node);
    const when = us < 0 ? 'before' : us === 0 ? 'at' : `${seconds(us)} after`;
    return `It had invoked that operation ${when} the healing.`;
  };

  const completed = (o: ObservationOf<'completed'>, { node, at }: Envelope): void => {
    const operation = open.get(o.id);
    if (operation === undefined) return;
    open.delete(o.id);
    hasAnswered = true;
    // The run goes on if the user ignores an operation that is overdue.
    if (at > terms.dueAt(operation)) return;
    const verdict = terms.verdictOn(operation, o, at);
    if (!health.isHealed(node)) return;
    hasEndedSinceHealing = true;
    if (verdict === 'unknown') context.count('unchecked-waits', 'progress');
    else if (verdict !== 'excused') checked.count += 1;
    // The operation's client could ask nothing else meanwhile, and the answer shows that the system works.
    wasAsked ||= o.outcome === 'ok' && asksToWait(operation);
    if (verdict === 'failed') {
      const violation = failureOf(hostNamer(context)(node), invocationOf(operation), o, at);
      const message = `${violation.message} ${whenInvoked(operation)}${terms.noteOn(operation, at)}`;
      fail({ ...violation, rule: 'no-success', message });
    }
  };

  return {
    on: inOrder([
      {
        healed: () => (wasAsked = false),
        invoked({ id, op }, { node, at }) {
          const operation = terms.opened(id, (op ?? {}) as OpenOperation['op'], node, at);
          askers.add(node);
          open.set(id, operation);
          wasAsked ||= health.isHealed(node) && !operation.isTargetAway;
        },
        queued({ id, place }) {
          const operation = open.get(id);
          if (operation !== undefined) operation.waitsSince = place;
        },
        completed,
      },
      terms.on,
    ]),
    *open(at) {
      for (const one of health.healedAt > at ? [] : ofHealedClients())
        yield {
          rule: 'no-answer',
          debtor: one.node,
          owed: `finished operation ${one.id}`,
          since: invocationOf(one),
          note: `${whenInvoked(one)}${terms.noteOn(one, at)}`,
          about: { operation: one.id },
          fromUs: Math.max(one.invokedAt, health.healedSince(one.node)),
          dueUs: terms.dueAt(one),
        };
    },
    checkAsked(at) {
      // Some of several groups may be idle while the clients ask others.
      if (context.groups !== undefined || wasAsked || at - health.healedAt < boundUs) return;
      // A host that never invokes an operation, such as a resource that others write to, is no client.
      const clients = askers.size > 0 ? [...askers] : [...Array(hosts).keys()];
      // A client that waits asks for nothing else. Its wait is checked when its time runs out.
      const waiting = ofHealedClients();
      if (waiting.some(asksToWait) || !clients.some((one) => one >= firstClient && health.isHealed(one)))
        return;
      const why =
        waiting.length > 0
          ? 'the clients still waited for what they had asked before'
          : "the clients' operations had run out, or were not due yet";
      context.undecided(
        `Nothing was asked in the ${seconds(at - health.healedAt)} after ${health.phase} healed: ${why}.`,
      );
    },
    end(at) {
      const unfinished = ofHealedClients();
      const waits = unfinished.filter(
        (one) => asksToWait(one) || at - one.invokedAt > IN_FLIGHT_SHARE * boundUs,
      );
      if (waits.length > 0) context.count('unchecked-waits', 'progress', waits.length);
      // No longer run could decide these.
      const areEndless = unfinished.length > 0 && unfinished.every((one) => terms.dueAt(one) === Infinity);
      if (areEndless && !hasEndedSinceHealing)
        context.undecided(
          'No operation has ended since the faults, and those that still waited name no limit.',
        );
    },
    hasAnswered: () => hasAnswered,
  };
}

/** The finding for an operation that has not ended *ok*, without its rule. */
export function failureOf(
  client: string,
  invocation: Evidence,
  { id, outcome, value }: ObservationOf<'completed'>,
  at: number,
): Omit<Violation, 'rule'> {
  const how = outcome === 'info' ? 'was given up' : 'failed';
  const error = errorOf(value) === '' ? '' : ` (${errorOf(value)})`;
  const ending = `${id} of ${client} ${how} after ${seconds(at - invocation.at)}${error}.`;
  return {
    message: `operation ${ending}`,
    about: { operation: id },
    expected: side('it ends ok', `${client} could reach a healthy group.`),
    observed: side(how, `Operation ${ending}`),
    evidence: [invocation, { ...invocation, at, text: `heard that operation ${id} ${how}` }],
  };
}
