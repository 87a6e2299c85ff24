/**
 * A limit refuses what goes beyond it, and nothing else. The models of linearizability know no limits and
 * accept every such refusal. So this property finds out again, from what replicas observed and clients asked
 * for, whether the limit was reached. The table has a line for each limit of the machine.
 */
import type { MachineLimit } from '../../core/observe.ts';
import { evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property, WatchContext } from '../property.ts';
import type { Answer, Fields, Limit } from './limits-answers.ts';
import { AskedLimit, longest, time } from './limits-asked.ts';
import type { RequestedAmount } from './limits-asked.ts';
import { CountedLimit, HeldThings } from './limits-counted.ts';
import { LeaseLengths, OneWaitLimit } from './limits-holders.ts';
import { LimitsInForce, type LimitAt } from './limits-in-force.ts';
import { KeyLimit } from './limits-keys.ts';
import { WaitsLimit } from './limits-waits.ts';
import { WindowLimit } from './limits-window.ts';
import { LogOrder } from '../log-order.ts';

const second = 1_000_000;
const names = ['key', 'lock', 'holder', 'barrier', 'participant', 'actor'];

const participantsMax = ({ timings }: WatchContext): number => timings?.limits?.barrierParticipants ?? 256;

/** The checkers need these facts about limits, sessions and barriers, which come from transitions. */
interface Known {
  readonly inForce: LimitsInForce;
  readonly ttlOfSession: Map<number, number>;
  /** By creation of the barrier. */
  readonly firstGeneration: Map<unknown, number>;
}

/**
 * The numbers are not imported from the core, because the core's limits are what is checked. Those that a
 * seed has shrunk come from its plan.
 */
function limitsOf(context: WatchContext, { inForce, ttlOfSession, firstGeneration }: Known) {
  const {
    keyBytes = 256,
    sessionWindow = 128,
    lockReentries = 16,
    siblings = 16,
    keyActors = 64,
    barrierOutcomes = 16,
  } = context.timings?.limits ?? {};
  const valueBytesAt = inForce.of('valueBytes');
  const counted = (
    ...rest: [string, number | LimitAt, string, 'lock' | 'barrier' | 'key' | null]
  ): CountedLimit => new CountedLimit(context, ...rest);
  const asked = (codes: readonly string[], of: (answer: Answer) => RequestedAmount | null): AskedLimit =>
    new AskedLimit(context, codes, of);
  return {
    sessions: counted('TOO_MANY_SESSIONS', inForce.of('sessions'), 'open sessions', null),
    sessionWindow: new WindowLimit(context, sessionWindow),
    keys: new KeyLimit(context, inForce.of('keys')),
    keyBytes: asked(['KEY_TOO_LONG', 'NAME_TOO_LONG'], ({ op }) =>
      longest(op, names, 'longest name', keyBytes),
    ),
    valueBytes: asked(['VALUE_TOO_LARGE'], ({ o, op, value }) => {
      // A compare-and-set that finds another version writes nothing.
      if (value['done'] === false || typeof op['value'] !== 'string') return null;
      // The limit for siblings cannot be changed.
      const most = String(op['f']).endsWith('Siblings') ? valueBytesAt(0) : valueBytesAt(o.place);
      return longest(op, ['value'], 'value', most);
    }),
    locksHeld: counted('TOO_MANY_LOCKS', inForce.of('locksHeld'), 'locks held', null),
    lockQueue: counted('QUEUE_FULL', inForce.of('lockQueue'), 'waiters', 'lock'),
    lockReentries: counted('REENTRY_LIMIT', lockReentries, 'holdings of one owner', 'lock'),
    barriers: counted('TOO_MANY_BARRIERS', inForce.of('barriers'), 'barriers', null),
    barrierParticipants: counted(
      'TOO_MANY_PARTICIPANTS',
      participantsMax(context),
      'participants',
      'barrier',
    ),
    barrierOutcomes: asked(['GENERATION_FORGOTTEN'], ({ op, value }) => {
      const { generation, current } = value;
      if (typeof generation !== 'number' || typeof current !== 'number') return null;
      // A barrier with a parent may begin at a later generation.
      if (generation < (firstGeneration.get(op['creation']) ?? Infinity)) return null;
      const ago = current - generation;
      // If the current one is broken, its outcome is the last of those remembered.
      return {
        amount: ago,
        from: 1,
        to: barrierOutcomes - 1,
        clause: `its generation was ${ago} before the current one`,
      };
    }),
    siblings: counted('SIBLINGS_FULL', siblings, 'siblings', 'key'),
    keyActors: counted('KEY_ACTORS_FULL', keyActors, 'actors', 'key'),
    leaseTtl: asked(['LEASE_TTL_OUT_OF_RANGE'], ({ o, op }) => {
      const most = Math.min(60 * second, ttlOfSession.get(o.session) ?? 0);
      return most === 0 ? null : time(op, 'acquire', 'ttlUs', second, most);
    }),
    lockWait: asked(['WAIT_OUT_OF_RANGE'], ({ op }) => time(op, 'acquire', 'waitUs', 0, 600 * second)),
    barrierTimeout: asked(['BAD_TIMEOUT'], ({ op }) =>
      op['timeoutUs'] === 0 ? null : time(op, 'createBarrier', 'timeoutUs', second / 10, 600 * second),
    ),
    // Clients do not hear when they were refused a session. Replicas do.
    sessionTtl: asked([], () => null),
  } satisfies { readonly [L in MachineLimit]: Limit };
}

/** The settings of a group or a barrier, and the lengths of entries and leases, which the table lacks. */
function rangesOf(
  context: WatchContext,
  { inForce, ttlOfSession }: Known,
  leases: LeaseLengths,
): readonly Limit[] {
  const setting = (op: Fields, field: string, to: number): RequestedAmount | null => {
    const amount = Number(op[field] ?? 1);
    return op['f'] === 'createBarrier' ? { amount, from: 1, to, clause: `its ${field} is ${amount}` } : null;
  };
  const { entryBytes = 1_048_576 } = context.timings?.limits ?? {};
  return [
    // An entry is longer than its texts, so this cannot say whether a refusal is right.
    new AskedLimit(context, [], ({ op }) => longest(op, [...names, 'value'], 'longest text', entryBytes)),
    new AskedLimit(context, ['LIMIT_OUT_OF_RANGE'], (answer) => inForce.wished(answer)),
    new AskedLimit(context, ['BAD_MIN_PARTICIPANTS'], ({ op }) =>
      setting(op, 'minParticipants', participantsMax(context)),
    ),
    new AskedLimit(context, ['BAD_RATIO'], ({ op }) => {
      const denominator = Number(op['denominator'] ?? 1);
      return denominator < 1 || denominator > 1_000_000
        ? setting(op, 'denominator', 1_000_000)
        : setting(op, 'numerator', denominator);
    }),
    new AskedLimit(context, [], (answer) =>
      leases.of(answer, second, Math.min(60 * second, ttlOfSession.get(answer.o.session) ?? Infinity)),
    ),
  ];
}

const noFields: Fields = {};
const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : noFields;

const lifetime = (ttlUs: number): RequestedAmount => ({
  amount: ttlUs,
  from: 10 * second,
  to: 600 * second,
  clause: `its ttlUs is ${ttlUs}`,
});

/** An operation that has not ended. */
interface Open {
  readonly op: Fields;
  readonly session: number;
  readonly ended: number;
}

/** Checks that requests are refused for a limit exactly when it is reached. */
export const limitsExact: Property = {
  id: 'limits-exact',
  sentence:
    'No limit of the replicated state, such as the number of keys, is exceeded. A request is refused because of a limit only when that limit is reached.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'requests');
    const inForce = new LimitsInForce(context);
    const known: Known = { inForce, ttlOfSession: new Map(), firstGeneration: new Map() };
    const limits = limitsOf(context, known);
    const { lockQueue, locksHeld, lockReentries, barriers, barrierParticipants } = limits;
    const held = new HeldThings(context);
    const oneWait = new OneWaitLimit(context);
    const waits = new WaitsLimit(context);
    const leases = new LeaseLengths();
    const ranges = rangesOf(context, known, leases);
    const all: readonly Limit[] = [...Object.values(limits), ...ranges, oneWait, inForce];
    const byCode = new Map(all.flatMap((limit) => limit.codes.map((code) => [code as unknown, limit])));
    const checkingAccepted = all.filter((limit) => limit.accepted !== undefined);
    const open = new Map<number, Open>();
    const order = new LogOrder();
    return {
      on: {
        invoked(o, e) {
          const op = fieldsOf(o.op);
          open.set(o.id, { op, ...limits.sessionWindow.now(e.node) });
        },
        queued(o, e) {
          limits.sessionWindow.queued(o, e);
          waits.queued(o, e);
        },
        completed(o, e) {
          const asked = open.get(o.id);
          open.delete(o.id);
          waits.completed(o, e);
          limits.sessionWindow.completed(o, e, asked?.op ?? noFields);
          const value = fieldsOf(o.value);
          const endedBefore = asked?.session === o.session ? asked.ended : 0;
          const answer = { o, e, op: asked?.op ?? noFields, value, endedBefore };
          if (o.outcome === 'info') limits.keys.unknown(answer.op);
          const code = value['error'];
          if (code !== undefined) {
            byCode.get(code)?.refused?.(answer);
            held.refused(answer);
            return;
          }
          // A request that was cancelled before it came was not looked at.
          if (o.outcome === 'ok' && o.place > 0 && !('cancelled' in value))
            for (const limit of checkingAccepted) limit.accepted!(answer);
        },
        applied: (o, e) => {
          if (o.number === 0 || o.repeated || !order.isFirst(o.index, e)) return;
          checked.count += 1;
          limits.sessionWindow.executed(o, e);
        },
        limitsSet: order.first((o) => inForce.changed(o)),
        keyChanged: order.first((o, e) => limits.keys.changed(o, e)),
        sessionOpened: order.first((o, e) => {
          const { index, session, ttlUs } = o;
          known.ttlOfSession.set(session, ttlUs);
          limits.sessions.add('', 1, o, e);
          const proof = evidence(o, e, `opened session ${session} at index ${index}`);
          limits.sessionTtl.check(lifetime(ttlUs), { code: null, place: index, about: { session }, proof });
        }),
        sessionRefused: order.first((o, e) => {
          const { index, ttlUs, error: code } = o;
          const proof = evidence(o, e, `refused to open a session at index ${index}`);
          const decision = { code, place: index, about: {}, proof };
          if (code === 'TOO_MANY_SESSIONS') limits.sessions.check('', decision);
          else limits.sessionTtl.check(lifetime(ttlUs), decision);
        }),
        sessionEnded: order.first((o, e) => limits.sessions.add('', -1, o, e)),
        lockQueued: order.first((o, e) => {
          lockQueue.add(o.lock, 1, o, e);
          oneWait.queued(o, e);
        }),
        lockWaitEnded: order.first((o, e) => {
          lockQueue.add(o.lock, -1, o, e);
          oneWait.left(o, e);
        }),
        lockGranted: order.first((o, e) => {
          if (o.queuedAt > 0) lockQueue.add(o.lock, -1, o, e);
          oneWait.left(o, e);
          leases.granted(o);
          locksHeld.add('', 1, o, e);
          held.set('TOO_MANY_LOCKS', o, true);
          lockReentries.set(o.lock, 1, o, e);
        }),
        // Only the last release is observed, so this is the highest count since the grant.
        lockReentered: order.first((o, e) =>
          lockReentries.set(o.lock, Math.max(lockReentries.now(o.lock), o.count), o, e),
        ),
        lockFreed: order.first((o, e) => {
          locksHeld.add('', -1, o, e);
          held.set('TOO_MANY_LOCKS', o, false);
          lockReentries.set(o.lock, 0, o, e);
        }),
        barrierCreated: order.first((o, e) => {
          known.firstGeneration.set(o.creation, o.generation);
          barriers.add('', 1, o, e);
          held.set('TOO_MANY_BARRIERS', o, true);
          barrierParticipants.set(o.barrier, 0, o, e);
        }),
        barrierDestroyed: order.first((o, e) => {
          barriers.add('', -1, o, e);
          held.set('TOO_MANY_BARRIERS', o, false);
        }),
        barrierJoined: order.first((o, e) => {
          barrierParticipants.add(o.barrier, 1, o, e);
          held.set('TOO_MANY_PARTICIPANTS', o, true);
        }),
        barrierLeft: order.first((o, e) => {
          barrierParticipants.add(o.barrier, -1, o, e);
          held.set('TOO_MANY_PARTICIPANTS', o, false);
        }),
        siblingsWritten: order.first((o, e) => {
          limits.keys.changed(o, e);
          limits.siblings.set(o.key, o.kept.length, o, e);
          limits.keyActors.set(o.key, o.clock.length, o, e);
          held.set('KEY_ACTORS_FULL', o, true);
        }),
      },
      end() {
        for (const { op } of open.values()) limits.keys.unknown(op);
        limits.keys.end();
      },
    };
  },
};
