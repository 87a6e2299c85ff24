/**
 * The operations of healed clients end:
 *
 * - Every operation that a healed client invokes from then on ends *ok* within the bound. To give up is no
 *   progress. An operation that asks to wait (`op.waitUs`, `op.withinUs`) may take that much longer. One that
 *   asks for leadership to go to a server (`op.target`) need not succeed while that server is away.
 * - An operation that was already waiting ends within the bound, in any way.
 *
 * A call of programs may fail over a connection that a fault had broken, if later calls succeed.
 *
 * Faults may have ended a session. Its client learns that after the healing, and that answer is accepted for
 * operations invoked within the bound after it.
 */
import { BrokenConnections } from '../broken-connections.ts';
import { side } from '../finding.ts';
import type { WatchContext } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { onSlowClocks, type Rule, type RuleContext } from './rule.ts';

interface Waiting {
  readonly node: number;
  readonly invokedAt: number;
  /** The name of the operation. */
  readonly f: unknown;
  /**
   * The operation cannot succeed now: leadership cannot go to a server that is away. It must still end, in
   * any way.
   */
  readonly excused: boolean;
  /** How much longer it may take, because it asked to wait. */
  readonly patienceUs: number;
}

/** These words say what went wrong with an operation. */
type Ending = { readonly [K in 'rule' | 'how' | 'did' | 'invoked' | 'waited']: string };

/** The fields of an operation that matter here. */
interface OperationFields {
  readonly f?: unknown;
  /** The server that a transfer gives leadership to. */
  readonly target?: unknown;
  readonly waitUs?: unknown;
  /** How long new members of the group may take to get the log. */
  readonly withinUs?: unknown;
  readonly steps?: unknown;
}

/**
 * A client gives up a renewal when its lease ends, however short that is, and an arrival when others do not
 * come. A close that is sent again, because its answer was lost, finds no session.
 */
const mayBeGivenUp: ReadonlySet<unknown> = new Set(['renew', 'arrive', 'close']);

/** How long an operation asks to wait. */
function patienceOf(
  { f, withinUs, waitUs = withinUs, steps }: OperationFields,
  context: WatchContext,
): number {
  // The other participants may never arrive at the barrier.
  if (f === 'arrive' && waitUs === undefined) return Infinity;
  // A whole turn under a lock takes as long as its work. Its operations are checked one by one.
  if (typeof steps === 'number') return Infinity;
  return typeof waitUs === 'number' ? onSlowClocks(waitUs, context) : 0;
}

interface OperationsRule extends Rule {
  /** Call it at the end of a healed phase. If no client asked anything in it, the verdict stays open. */
  checkAsked(at: number): void;
  /** Whether any operation ever ended. */
  hasAnswered(): boolean;
}

export function operationsEnd({ context, group, checked, fail }: RuleContext): OperationsRule {
  const { servers, hosts, firstClient = servers.length, progressBoundUs: boundUs } = context;
  const nameOf = hostNamer(context);
  const broken = context.programs === undefined ? null : new BrokenConnections(boundUs);
  /** Operations in flight, oldest first. */
  const waiting = new Map<number, Waiting>();
  /** The earliest time at which something is overdue. */
  let dueAt = Infinity;
  /**
   * Operations that healed clients invoked since the healing, and earlier ones that asked to wait and were
   * answered since.
   */
  let askedSince = 0;
  /** Clients that ever asked for anything. */
  const askers = new Set<number>();
  let hasAnswered = false;

  const dueOf = ({ node, invokedAt, excused, patienceUs }: Waiting): number => {
    const since = Math.max(invokedAt, group.healedSince(node));
    // A client may try for as long as the bound before it gives up what cannot be done.
    return since + (excused ? 2 : 1) * boundUs + patienceUs;
  };
  const nextDue = (): number => {
    let due = Infinity;
    for (const operation of waiting.values()) {
      if (group.isHealed(operation.node)) due = Math.min(due, dueOf(operation));
    }
    return due;
  };

  /** Checks everything that is due. This is cheap, because mostly nothing is. */
  const look = (at: number): void => {
    if (at <= dueAt) return;
    checkOperations(at);
    dueAt = nextDue();
  };

  const checkOperations = (at: number): void => {
    for (const [id, operation] of waiting) {
      if (!group.isHealed(operation.node) || at <= dueOf(operation)) continue;
      const { invokedAt } = operation;
      const since = group.healedSince(operation.node);
      // The run goes on if the finding is ignored.
      waiting.delete(id);
      failOperation(id, operation, at, {
        rule: 'no-answer',
        how: 'has not ended',
        did: `still waited for operation ${id}`,
        invoked: invokedAt < since ? 'invoked before that' : invokedAfter(invokedAt - since),
        waited: seconds(at - Math.max(invokedAt, since)),
      });
      return;
    }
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
    // A client that waits asks for nothing else.
    const open = [...waiting.values()].filter(({ node }) => group.isHealed(node));
    if (open.some(({ patienceUs }) => patienceUs > 0)) return;
    const why =
      open.length > 0
        ? 'the clients still waited for what they had asked before'
        : "the clients' operations had run out, or were not due yet";
    context.undecided(
      `Nothing was asked in the ${seconds(at - group.healedAt)} after ${group.phase} healed: ${why}.`,
    );
  };

  const failOperation = (id: number, { node, invokedAt }: Waiting, at: number, ending: Ending): void => {
    const { rule, how, did, invoked, waited } = ending;
    const client = nameOf(node);
    fail(at, {
      rule,
      message: `operation ${id} of ${client}, ${invoked}, ${how} after ${waited}`,
      about: { operation: id },
      expected: side('it ends ok', `${client} asked operation ${id}, and ${group.phase} healed.`),
      observed: side(how, `Operation ${id} of ${client} ${how} after ${waited}.`),
      evidence: [
        { at: invokedAt, node, text: `invoked operation ${id}`, operation: id },
        { at, node, text: did, operation: id },
      ],
    });
  };

  return {
    look,
    checkAsked,
    hasAnswered: () => hasAnswered,
    on: {
      healed() {
        askedSince = 0;
        dueAt = nextDue();
      },
      invoked(o, e) {
        const { node, at: invokedAt } = e;
        const op = (o.op ?? {}) as OperationFields;
        const to = op.f === 'transfer' && typeof op.target === 'number' ? op.target : -1;
        const excused = to >= 0 && (!group.isHealed(to) || group.isGone(to));
        if (group.isHealed(node) && !excused) askedSince += 1;
        askers.add(node);
        const operation = { node, invokedAt, f: op.f, excused, patienceUs: patienceOf(op, context) };
        waiting.set(o.id, operation);
        if (group.isHealed(node)) dueAt = Math.min(dueAt, dueOf(operation));
      },
      completed(o, e) {
        const operation = waiting.get(o.id);
        if (operation === undefined) return;
        hasAnswered = true;
        waiting.delete(o.id);
        const { f, invokedAt, excused } = operation;
        const since = group.healedSince(e.node);
        if (since !== Infinity) checked.count += 1;
        // The operation's client could ask nothing else meanwhile, and the answer shows that the system
        // works.
        if (o.outcome === 'ok' && operation.patienceUs > 0 && since !== Infinity) askedSince += 1;
        if (o.outcome === 'ok') broken?.succeeded(`${e.node} ${String(f)}`);
        if (o.outcome === 'ok' || excused || invokedAt < since) return;
        if (broken?.excuses(`${e.node} ${String(f)}`, invokedAt, e.at) === true) return;
        if (o.outcome === 'info' && mayBeGivenUp.has(f)) return;
        // A lease may end before its renewal can be sent: then the renewal has certainly failed.
        if (f === 'renew' && e.at - invokedAt < boundUs) return;
        const error = errorOf(o.value);
        if (error === 'SESSION_NOT_OPEN' && invokedAt < since + boundUs) return;
        const [how, did] =
          o.outcome === 'fail'
            ? ['failed', `heard that operation ${o.id} failed`]
            : ['was given up', `gave up operation ${o.id}`];
        failOperation(o.id, operation, e.at, {
          rule: 'no-success',
          how,
          did,
          invoked: invokedAfter(invokedAt - since),
          waited: `${seconds(e.at - invokedAt)}${error === '' ? '' : ` (${error})`}`,
        });
      },
      faultStarted: () => broken?.faultStarted(),
    },
  };
}

function errorOf(value: unknown): string {
  const error = (value as { readonly error?: unknown } | null | undefined)?.error;
  return typeof error === 'string' ? error : '';
}

function invokedAfter(us: number): string {
  return us === 0 ? 'invoked at once' : `invoked ${seconds(us)} after that`;
}
