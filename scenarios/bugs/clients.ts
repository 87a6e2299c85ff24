/** Mistakes of clients: when their group changes, when a connection breaks, and when they have much to do. */
import { Client } from '../../core/client/client.ts';
import { rosterRules } from '../../core/client/roster-rules.ts';
import type { RosterRules } from '../../core/client/roster-rules.ts';
import { clientRules, type ClientRules } from '../../core/client/rules.ts';
import { never } from '../../core/never.ts';
import type { ClientMessage } from '../../core/client-messages.ts';
import { replace } from './bug.ts';
import type { PlantedBug } from './bug.ts';
import type { ReplicaParts } from '../replica/replica-system.ts';

function rosterRule(rules: Partial<RosterRules>, change: (client: Client) => void = () => {}): ReplicaParts {
  return {
    client({ following = null, ...config }, random) {
      const planted = following && { ...following, rules: { ...rosterRules, ...rules } };
      const client = new Client({ ...config, following: planted }, random);
      change(client);
      return client;
    },
  };
}

/** The removed replica refuses the next read too, and so makes the client ask it again. */
export const readsStickToRemoved: PlantedBug = {
  id: 'reads-stick-to-removed',
  mistake:
    'After a removed replica has refused a read, the client asks it for the current members, and keeps sending it reads.',
  source: 'Stormglass f16cced, core/host/client-promise.ts',
  breaks: ['progress'],
  alsoOff: 'a client leaves replicas that are no members (usesOthers)',
  scenarios: ['removed-stay-up'],
  parts: rosterRule({ usesOthers: () => true }, (client) =>
    replace(client, 'receive', (receive) => (nowUs, from, message) => {
      receive(nowUs, from, message);
      if (message.type === 'refusal' && message.code === 'NOT_MEMBER') client.prefer(from);
    }),
  ),
};

/** An idle client gets no such sign before all its replicas are gone. */
export const clientsLoseGroup: PlantedBug = {
  id: 'clients-lose-group',
  mistake:
    'A client refreshes its list of members only after a hint that it has changed, so an idle client can lose track of the cluster.',
  source: 'Stormglass f16cced, core/host/client-links.ts',
  breaks: ['progress'],
  scenarios: ['removed-go-away'],
  parts: rosterRule({ waitBeforeQuestion: () => never }),
};

/** Its random wait after such a refusal never ends. */
class DiscouragedClient extends Client {
  readonly #wait: { forcedUs: number | null };

  constructor(...[config, random]: ConstructorParameters<typeof Client>) {
    const wait: { forcedUs: number | null } = { forcedUs: null };
    super(config, {
      below: (bound) => random.below(bound),
      between: (min, max) => wait.forcedUs ?? random.between(min, max),
    });
    this.#wait = wait;
  }

  override receive(nowUs: number, from: number, message: ClientMessage): void {
    if (message.type === 'refusal' && message.leader < 0) {
      const call = this.tamperable.calls.find(({ kind }) => kind === 'keepAlive');
      if (call?.peer?.node === from && call.attempt === message.attempt) this.#wait.forcedUs = never - nowUs;
    }
    super.receive(nowUs, from, message);
    this.#wait.forcedUs = null;
  }
}

/** A short election costs an idle client its session. */
export const keepAliveStopsAtNoLeader: PlantedBug = {
  id: 'keep-alive-stops-at-no-leader',
  mistake: 'A client stops sending keep-alives after one was refused because there was no leader.',
  source: 'consul#912',
  breaks: ['session-kept', 'progress'],
  scenarios: ['lease-failover', 'deadlines-after-restarts'],
  needsVariation: true,
  parts: { client: (config, random) => new DiscouragedClient(config, random) },
};

function clientRule(rules: Partial<ClientRules>): ReplicaParts {
  return {
    client: (config, random) => new Client({ ...config, rules: { ...clientRules, ...rules } }, random),
  };
}

/** The client waits for the answer to a `hello` that was never sent, and its timeout never runs out. */
export const watchStarvesWrites: PlantedBug = {
  id: 'watch-starves-writes',
  mistake:
    "A client takes a follower's answer to a watch for the leader's, and each time starts the timeout of its waiting writes anew.",
  source: 'our own: core/client/dispatcher.ts',
  breaks: ['clients-succeed', 'progress', 'session-kept'],
  alsoOff:
    'a client hears of a message that was dropped just before its connection came back, and repeats an overdue hello',
  scenarios: ['connections-break'],
  parts: clientRule({
    replyShowsLeader: () => true,
    hearsOfDropAfterReconnect: () => false,
    greetsAgain: () => false,
  }),
};

/** The write of a lock's holder is never sent, and neither is the arrival that would trip the barrier. */
export const waitsFillWindow: PlantedBug = {
  id: 'waits-fill-window',
  mistake:
    "Requests that wait for a lock or at a barrier keep their places in the session's window, so 112 of them block all other calls.",
  source: 'our own: core/client/client.ts',
  breaks: ['clients-succeed', 'progress'],
  scenarios: ['busy-clients'],
  parts: clientRule({ waitsLeaveRoom: () => false }),
};

/** The request may get the lock later. Nobody uses or releases it then, so others wait for a whole lease. */
export const timedOutAcquireStays: PlantedBug = {
  id: 'timed-out-acquire-stays',
  mistake: 'A client gives up a request for a lock, and does not take it back.',
  source: 'atomix#544',
  breaks: ['given-up-taken-back'],
  scenarios: ['deadlines-after-restarts', 'lease-failover'],
  needsVariation: true,
  parts: clientRule({ withdrawsGivenUp: () => false }),
};
