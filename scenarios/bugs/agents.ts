/** Mistakes in watches, listings, ephemeral keys and elections among clients. */
import { Client } from '../../core/client/client.ts';
import type { ClientMessage } from '../../core/client-messages.ts';
import type { ChangeBatch } from '../../core/machine/change.ts';
import type { Machine } from '../../core/machine/contract.ts';
import { createMachine } from '../../core/machine/machine.ts';
import type { RegisterRules } from '../../core/machine/registers/rules.ts';
import { machineRules } from '../../core/machine/rules.ts';
import type { ReplicaParts } from '../replica/replica-system.ts';
import { machineRule, replace, type PlantedBug } from './bug.ts';

function registerRule(rules: Partial<RegisterRules>): ReplicaParts {
  return machineRule({ registers: { ...machineRules.registers, ...rules } });
}

/** The watch goes on with the oldest change that is left, and its client never learns of the gap. */
export const watchSkipsLostHistory: PlantedBug = {
  id: 'watch-skips-lost-history',
  mistake: 'A replica serves a watch although it no longer has the changes that the watch asks for.',
  source: 'our own: a history that begins at a snapshot',
  breaks: ['watch-gapless', 'leader-known'],
  scenarios: ['watches-fall-behind', 'watches-over-failovers'],
  parts: { options: { watchRules: { reachesBack: () => true } } },
};

/** This observer reads the leader, and then watches from the present instead of the index of that read. */
class LateObserver extends Client {
  readonly #justRead = new Set<string>();

  override submit(...[nowUs, id, op, giveUpAtUs]: Parameters<Client['submit']>): void {
    if (op.f === 'inspect') this.#justRead.add(op.lock);
    const isFirstPoll = op.f === 'changes' && 'lock' in op && this.#justRead.delete(op.lock);
    super.submit(nowUs, id, isFirstPoll ? { f: 'changes', lock: op.lock } : op, giveUpAtUs);
  }
}

export const observerWatchesFromNow: PlantedBug = {
  id: 'observer-watches-from-now',
  mistake:
    'A client that observes an election reads the current leader, and misses the changes between that read and the start of its watch.',
  source: 'our own: read, then watch',
  breaks: ['leader-known', 'watch-gapless'],
  scenarios: ['agents-elect'],
  parts: { client: (config, random) => new LateObserver(config, random) },
};

export const listingEndsAtAscii: PlantedBug = {
  id: 'listing-ends-at-ascii',
  mistake:
    'A listing scans from the prefix up to the prefix plus "~", so it misses keys that continue with a non-ASCII character.',
  source: 'our own: a prefix as a range',
  breaks: ['listing-exact'],
  scenarios: ['watches-over-failovers'],
  parts: registerRule({ isListed: (key, prefix) => key >= prefix && key < `${prefix}~` }),
};

export const ephemeralKeptAtClose: PlantedBug = {
  id: 'ephemeral-kept-at-close',
  mistake: 'Ephemeral keys are removed when their session expires, but not when it is closed.',
  source: 'our own: two ways for a session to end',
  breaks: ['ephemeral-keys'],
  scenarios: ['watches-over-failovers'],
  parts: registerRule({ keysEndWithSession: (closed) => !closed }),
};

export const keyKeepsOldSession: PlantedBug = {
  id: 'key-keeps-old-session',
  mistake:
    'An ordinary write to an ephemeral key leaves the key attached to its old session, so it is removed when that session ends.',
  source: 'our own: a key that changes its owner',
  breaks: ['ephemeral-keys'],
  scenarios: ['watches-over-failovers'],
  parts: registerRule({ writeDetachesKey: () => false }),
};

class OneChangePerEntry extends Client {
  override receive(nowUs: number, from: number, message: ClientMessage): void {
    if (message.type !== 'reply') return super.receive(nowUs, from, message);
    const batch = message.value as Partial<ChangeBatch> | null;
    const changes = batch?.changes?.filter(({ index }, at, all) => index !== all[at - 1]?.index);
    super.receive(
      nowUs,
      from,
      changes === undefined ? message : { ...message, value: { ...batch, changes } },
    );
  }
}

/** One entry removes all ephemeral keys of a session, or frees a lock and grants it to the next waiter. */
export const watchDropsRestOfEntry: PlantedBug = {
  id: 'watch-drops-rest-of-entry',
  mistake: 'A watch takes changes with the same log index for duplicates, and reports only the first.',
  source: 'etcd#6338',
  breaks: ['watch-gapless', 'leader-known'],
  scenarios: ['watches-over-failovers', 'agents-elect'],
  needsVariation: true,
  parts: { client: (config, random) => new OneChangePerEntry(config, random) },
};

function hidingExpiries(group: number): Machine {
  const machine = createMachine(machineRules, group);
  replace(machine, 'apply', (apply) => (index, command, effects) => {
    if ((command as { readonly kind?: string }).kind !== 'expire') return apply(index, command, effects);
    return apply(index, command, {
      ...effects,
      changed: ({ key }) => effects.observe({ kind: 'keyChanged', index, key, value: null, session: 0 }),
    });
  });
  return machine;
}

/** A client that watches its peers never learns that one of them has died. */
export const expiryDeletesUnwatched: PlantedBug = {
  id: 'expiry-deletes-unwatched',
  mistake: 'Watches do not hear of the ephemeral keys that are deleted when a session expires.',
  source: 'etcd#195',
  breaks: ['watch-gapless'],
  scenarios: ['watches-over-failovers', 'watches-fall-behind'],
  parts: { options: { machine: hidingExpiries } },
};

/** One entry frees the lock of an election and grants it again, and a page ends between the two. */
export const observerHearsNobody: PlantedBug = {
  id: 'observer-hears-nobody',
  mistake:
    'A watch reports a page of changes that ends within a log entry, so an observer hears of no leader between two leaders.',
  source: 'our own',
  breaks: ['leader-known'],
  scenarios: ['agents-elect'],
  needsVariation: true,
  parts: { pageRules: { reportable: ({ changes }) => changes.length } },
};
