/**
 * Requests that a group must refuse, each with the error that the manual promises. They name the keys and
 * locks of the usual load, so the other checkers would see if one of them took effect.
 */
import type { Request } from '../../../core/client-messages.ts';
import type { RequestCommand } from '../../../core/machine/commands.ts';

export interface OddRequest {
  /** The error of its response. `null`: it must get no response that ends it as *ok*. */
  readonly error: string | null;
  /** What the caller submits. Without it, the client sends a request that `forge` replaces. */
  readonly op?: object;
  /** The fields that a client with a mistake would send in place of the right ones. */
  readonly forge?: (command: RequestCommand) => Partial<Request> | object;
}

/** No log of a run gets so long. */
const farAhead = 2 ** 40;
const put = { f: 'put', key: 'k0', value: -1 } as const;
const putSibling = { f: 'putSiblings', key: 'app:0', actor: 'odd', value: -1 } as const;
const longName = 'n'.repeat(257);

const malformed = (op: object): OddRequest => ({ error: 'BAD_COMMAND', op });
const command = (error: string | null, of: (right: RequestCommand) => unknown): OddRequest => ({
  error,
  forge: (right) => ({ command: of({ ...right, op: put }) }),
});
const read = (op: unknown): OddRequest => ({ error: 'BAD_COMMAND', forge: () => ({ type: 'read', op }) });
const context = (error: string, given: unknown): OddRequest => ({
  error,
  op: { ...putSibling, context: given },
});
const clock = (error: string, ...entries: readonly unknown[]): OddRequest =>
  context(error, { key: putSibling.key, clock: entries });
const wish = { f: 'changeMembers', voters: [0], learners: [], replaces: 0, withinUs: 1_000_000 };

/** A plan stores only the name of a request, so a name must keep its meaning. */
export const oddRequests: Readonly<Record<string, OddRequest>> = {
  'unknown operation': malformed({ f: 'increment', key: 'k0' }),
  'number as key': malformed({ ...put, key: 0 }),
  'fraction as value': malformed({ ...put, value: 0.5 }),
  'acquire without holder': malformed({ f: 'acquire', lock: 'l0', waitUs: 0 }),
  'text as guard': malformed({ ...put, guard: 'l0' }),
  'negative token in guard': malformed({ ...put, guard: { lock: 'l0', token: -1 } }),
  'number as election': malformed({ f: 'observe', lock: 0, waitUs: 600_000_000 }),
  'text as voters': malformed({ ...wish, voters: 'all' }),

  'guard of another group': {
    error: 'WRONG_GROUP',
    op: { ...put, guard: { lock: 'l0', token: 1, group: 7 } },
  },
  'guard with token 0': { error: 'STALE_TOKEN', op: { ...put, guard: { lock: 'free', token: 0 } } },
  'cancel of a later request': { error: 'BAD_NUMBER', op: { f: 'cancel', number: farAhead } },
  'watch from the future': { error: 'WATCH_AHEAD', op: { f: 'changes', key: 'k0', after: farAhead } },
  'change of fixed members': { error: 'MEMBERS_FIXED', op: wish },
  'members as of the future': { error: null, op: { f: 'members', asOf: farAhead } },

  'text as context': context('CONTEXT_MALFORMED', 'latest'),
  'context without clock': context('CONTEXT_MALFORMED', { key: putSibling.key }),
  'context of another key': context('CONTEXT_KEY', { key: 'app:1', clock: [] }),
  'clock without counter': clock('CONTEXT_MALFORMED', ['c0']),
  'clock with counter 0': clock('CONTEXT_MALFORMED', ['c0', 0]),
  'clock with an actor twice': clock('CONTEXT_MALFORMED', ['c0', 1], ['c1', 1], ['c0', 2]),
  'clock from the future': clock('CONTEXT_AHEAD', ['c0', farAhead]),
  'long key with siblings': { error: 'KEY_TOO_LONG', op: { ...putSibling, key: longName } },
  'long value with siblings': { error: 'VALUE_TOO_LARGE', op: { ...putSibling, value: '€'.repeat(43_691) } },
  'long actor': { error: 'KEY_TOO_LONG', op: { ...putSibling, actor: longName } },

  'null as command': command('BAD_COMMAND', () => null),
  'unknown command': command('BAD_COMMAND', (right) => ({ ...right, kind: 'batch' })),
  'null as operation': command('BAD_COMMAND', (right) => ({ ...right, op: null })),
  'range without end': command('BAD_COMMAND', (right) => ({ ...right, ranges: [farAhead] })),
  'range that runs backwards': command('BAD_COMMAND', (right) => ({ ...right, ranges: [farAhead, 1] })),
  'null as deadline': command('BAD_COMMAND', () => ({ kind: 'expire', due: [null] })),
  'acknowledged number': command(null, (right) => ({ ...right, floor: right.number, ranges: [] })),
  'number far beyond the window': command('SESSION_WINDOW_FULL', (right) => ({
    kind: 'request',
    session: right.session,
    number: right.number + 1_000,
    floor: 0,
    ranges: [farAhead, farAhead],
    op: put,
  })),
  // The machine answers no expiry. This one names another version, so the session must go on.
  'expiry of another version': command(null, ({ session }) => ({
    kind: 'expire',
    due: [{ kind: 'session', id: session, version: farAhead }],
  })),
  'null as read': read(null),
  'write as read': read(put),
  'unknown message': { error: null, forge: () => ({ type: 'gossip' }) },
};
