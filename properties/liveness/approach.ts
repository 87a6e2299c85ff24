/**
 * Tells whether a group gets nearer to what it owes. A server gets nearer while it receives or applies the
 * entries that existed when the debt was first overdue, or receives more of a snapshot than it had.
 * Campaigns, repeated messages and later entries keep it busy, and bring it no nearer.
 */
import type { Envelope } from '../../core/observe.ts';
import type { Handlers } from '../property.ts';
import type { Deadline } from './obligation.ts';

/** How far a server has come, and when. */
interface Mark {
  index: number;
  at: number;
}

interface Server {
  readonly appended: Mark;
  readonly applied: Mark;
  /** The snapshot that a leader sends it. */
  arriving: Arriving | null;
  /** How often a snapshot may have to start again, because the network has damaged a chunk. */
  restarts: number;
}

interface Arriving {
  readonly term: number;
  readonly index: number;
  readonly size: number;
  /** The most bytes that it has had, and since when. */
  held: number;
  at: number;
}

/** An obligation that has been overdue. */
interface Debt {
  /** The last entry that it can need. */
  readonly entry: number;
  nearedAt: number;
}

export class Approach {
  readonly #servers: Server[] = [];
  readonly #debts = new Map<string, Debt>();
  /** Damage to a chunk is a fault that no healing ends. */
  #damagedAt = 0;
  /** The time that a server may need to save and load one byte of a snapshot. */
  readonly #installUsPerByte: number;

  constructor(installUsPerByte: number) {
    this.#installUsPerByte = installUsPerByte;
  }

  readonly on: Handlers = {
    entryAppended: ({ index }, { node, at }) => move(this.#server(node).appended, index, at),
    applied: ({ index }, { node, at }) => move(this.#server(node).applied, index, at),
    snapshotRestored: ({ index }, { node, at }) => {
      const server = this.#server(node);
      move(server.applied, index, at);
      server.arriving = null;
    },
    recovered: (_o, { node }) => (this.#servers[node] = newServer()),
    chunkSent: ({ follower, term, index, size }) => {
      const server = this.#server(follower);
      // Another snapshot is no news while the first one is still needed.
      if (server.arriving?.term === term && server.arriving.index > server.applied.index) return;
      if (index > server.applied.index) server.arriving = { term, index, size, held: 0, at: 0 };
    },
    chunkDamaged: ({ follower }: { kind: string; follower: number }, { at }: Envelope) => {
      this.#server(follower).restarts += 1;
      this.#damagedAt = at;
    },
    chunkAnswered: ({ follower, held }, { at }) => {
      const server = this.#server(follower);
      const { arriving } = server;
      if (arriving === null) return;
      if (held === 0 && arriving.held > 0 && server.restarts > 0) server.restarts -= 1;
      else if (held <= arriving.held) return;
      arriving.held = held;
      arriving.at = at;
    },
  };

  /** The same deadline, counted from the last step that has brought it nearer. */
  postponed(deadline: Deadline, nameOf: (host: number) => string): Deadline {
    const { debtor, owed, since, fromUs, dueUs, note } = deadline;
    const debt = this.#debts.getOrInsertComputed(`${debtor} ${owed} ${since.at} ${fromUs}`, () => ({
      entry: Math.max(...this.#servers.flatMap(({ appended }) => appended.index), 0),
      nearedAt: fromUs,
    }));
    debt.nearedAt = Math.max(debt.nearedAt, this.#damagedAt);
    const notes = note === undefined ? [] : [note];
    // Any server may be needed for a quorum.
    this.#servers.forEach(({ appended, applied, arriving }, node) => {
      for (const { index, at } of [appended, applied])
        if (index <= debt.entry) debt.nearedAt = Math.max(debt.nearedAt, at);
      if (arriving === null || applied.index >= Math.min(debt.entry, arriving.index)) return;
      const { index, held, size, at } = arriving;
      debt.nearedAt = Math.max(debt.nearedAt, at + (held < size ? 0 : size * this.#installUsPerByte));
      notes.push(
        `A snapshot up to entry ${index} is on its way to ${nameOf(node)}: ${held} of ${size} bytes.`,
      );
    });
    return { ...deadline, note: notes.join(' '), dueUs: dueUs + debt.nearedAt - fromUs };
  }

  #server(node: number): Server {
    this.#servers[node] ??= newServer();
    return this.#servers[node];
  }
}

function newServer(): Server {
  return { appended: { index: 0, at: 0 }, applied: { index: 0, at: 0 }, arriving: null, restarts: 0 };
}

function move(mark: Mark, index: number, at: number): void {
  if (index <= mark.index) return;
  mark.index = index;
  mark.at = at;
}
