/** Mistakes with the sessions of clients. */
import { Client } from '../../core/client/client.ts';
import type { ClientOperation, ClientOutputs } from '../../core/client/client.ts';
import { openNumbers } from '../../core/machine/acknowledged.ts';
import { createMachine } from '../../core/machine/machine.ts';
import { machineRules } from '../../core/machine/rules.ts';
import { windowPlaces } from '../../core/machine/session-rules.ts';
import type { ClientMessage } from '../../core/client-messages.ts';
import type { DueDeadline, Machine } from '../../core/machine/contract.ts';
import { Deadlines } from '../../core/machine/deadlines.ts';
import { Replica } from '../../core/replica/replica.ts';
import { machineRule, replace, type PlantedBug } from './bug.ts';

/** Submits an operation again if its session has ended, as if it had never been sent. */
class RepeatingClient extends Client {
  private nowUs = 0;
  private readonly operations = new Map<number, ClientOperation>();

  override submit(...operation: Parameters<Client['submit']>): void {
    const [nowUs, id, op] = operation;
    this.nowUs = nowUs;
    this.operations.set(id, op);
    super.submit(...operation);
  }

  override receive(nowUs: number, from: number, message: ClientMessage): void {
    this.nowUs = nowUs;
    super.receive(nowUs, from, message);
  }

  override drain(outputs: ClientOutputs): void {
    super.drain({
      send: (to, message) => outputs.send(to, message),
      waits: (id, place) => outputs.waits?.(id, place),
      began: (op) => outputs.began?.(op) ?? (() => {}),
      done: (...completion) => {
        const [id, outcome, value] = completion;
        const op = this.operations.get(id);
        const error = (value as { readonly error?: unknown } | null)?.error;
        if (op !== undefined && outcome === 'info' && error === 'SESSION_NOT_OPEN') {
          super.submit(this.nowUs, id, op);
          return;
        }
        this.operations.delete(id);
        outputs.done(...completion);
      },
    });
  }
}

/** The new session does not know which requests of the last one were executed. So some take effect twice. */
export const workMovedToNextSession: PlantedBug = {
  id: 'work-moved-to-next-session',
  mistake:
    'A client resends the requests that were in flight when its session ended, so they can take effect twice.',
  source: 'Raft thesis, section 6.3: a client whose session has expired cannot know what was executed',
  breaks: ['exactly-once', 'linearizable-register', 'linearizable-lock'],
  scenarios: ['sessions-lost-at-work'],
  parts: { client: (config, random) => new RepeatingClient(config, random) },
};

/** A client may have as many requests in flight as the window holds, and the last one is refused. */
export const windowOneTooSmall: PlantedBug = {
  id: 'window-one-too-small',
  mistake: 'A client session allows one request fewer in flight than its limit says.',
  source: 'our own: no run filled a window',
  breaks: ['limits-exact'],
  scenarios: ['full-house'],
  parts: machineRule({
    sessions: {
      ...machineRules.sessions,
      windowIsFull: (floor, ranges, number, op) => openNumbers(floor, ranges, number) >= windowPlaces(op),
    },
  }),
};

/** An expiry is proposed once in each term, and these deadlines know only one term. */
class ProposedOnce extends Deadlines {
  override due(nowUs: number, _term: number, max: number): readonly DueDeadline[] {
    return super.due(nowUs, 1, max);
  }
}

/** If that entry is lost and the replica leads again, the session or lease outlives its deadline. */
export const expiryProposedOnlyOnce: PlantedBug = {
  id: 'expiry-proposed-only-once',
  mistake: 'A replica proposes the expiry of a session or lease only once, even if it is never committed.',
  source: 'consul#2435',
  breaks: ['deadline-not-late', 'lease-not-late'],
  scenarios: ['lease-failover', 'waiters-die'],
  needsVariation: true,
  parts: { options: { deadlines: (rhoPpm) => new ProposedOnce(rhoPpm) } },
};

class RenewingByReads extends Client {
  override receive(nowUs: number, from: number, message: ClientMessage): void {
    if (message.type === 'reply') {
      const { session, calls } = this.tamperable;
      const call = calls.find(({ open }) =>
        open.some(({ peer, attempt }) => peer.node === from && attempt === message.attempt),
      );
      if (call?.kind === 'read') session?.renewed(call.firstSentUs);
    }
    super.receive(nowUs, from, message);
  }
}

/** Reads do not go through the log, so the session of a client that only reads expires. */
export const readsSilenceKeepAlive: PlantedBug = {
  id: 'reads-silence-keep-alive',
  mistake:
    'A client sends no keep-alive while its reads are answered, although reads do not renew its session.',
  source: 'ClickHouse#121361',
  breaks: ['session-kept'],
  scenarios: ['waiters-die', 'deadlines-after-restarts'],
  needsVariation: true,
  parts: { client: (config, random) => new RenewingByReads(config, random) },
};

class NeverPostponed extends Deadlines {
  override postponeSessions(): void {}
}

/** Clients that are alive lose their sessions and ephemeral keys as soon as the group is back. */
export const sessionsExpireInOutage: PlantedBug = {
  id: 'sessions-expire-in-outage',
  mistake: 'The time of sessions goes on while the group has no quorum.',
  source: 'atomix#35',
  breaks: ['session-kept'],
  scenarios: ['watches-over-failovers', 'agents-elect'],
  needsVariation: true,
  parts: { options: { deadlines: (rhoPpm) => new NeverPostponed(rhoPpm) } },
};

function forgettingBusy(group: number): Machine {
  let remembers = true;
  const sessions = { ...machineRules.sessions, answersFromMemory: () => remembers };
  const machine = createMachine({ ...machineRules, sessions }, group);
  replace(machine, 'apply', (apply) => (index, command, effects) => {
    remembers = true;
    const applied = apply(index, command, effects);
    const value = applied.reply?.value as { readonly busy?: boolean } | null | undefined;
    if (!applied.repeated || value?.busy !== true) return applied;
    remembers = false;
    return apply(index, command, effects);
  });
  return machine;
}

/** A client can be told that the lock is busy, and yet own it. */
export const busyAnswerNotRemembered: PlantedBug = {
  id: 'busy-answer-not-remembered',
  mistake: 'The response that a lock is busy is not cached, so a retry of that request is executed again.',
  source: 'hazelcast#15757',
  breaks: ['exactly-once'],
  scenarios: ['lock-storm', 'any-lock-request'],
  parts: { options: { machine: forgettingBusy } },
};

/** The earlier boot may have logged a copy of the request, which the new one refuses. */
export const earlierBootAnswered: PlantedBug = {
  id: 'earlier-boot-answered',
  mistake: 'A replica handles a request that its client had sent before the replica restarted.',
  source: 'our own: a mutant that the catalogue had missed',
  breaks: ['exactly-once'],
  scenarios: ['leader-crash'],
  parts: {
    make(ports, options) {
      const replica = new Replica(ports, options);
      replace(replica, 'receive', (receive) => (from, message) => {
        const m = message as ClientMessage;
        receive(from, m.type === 'request' ? { ...m, boot: ports.boot } : m);
      });
      return replica;
    },
  },
};
