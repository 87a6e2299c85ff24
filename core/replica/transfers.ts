/** Requests to transfer leadership, each answered when its outcome is known. */
import type { TransferRequest } from '../client-messages.ts';
import { defined } from '../assert.ts';
import type { Parts } from './parts.ts';
import type { Attempt } from './replies.ts';

interface PendingTransfer extends Attempt {
  /** Term of the leader that was asked. */
  readonly term: number;
}

export class Transfers {
  readonly #parts: Parts;
  #pending: PendingTransfer | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * The answer is `{ leader }` when the target leads or another replica leads a later term, else `{ error }`.
   */
  start(now: number, to: number, { attempt, target }: TransferRequest): void {
    const { ports, raft, replies } = this.#parts;
    const asked = { to, attempt, term: raft.term };
    if (raft.role === 'leader' && target === ports.node && raft.transferTarget < 0) {
      replies.send(asked, { leader: target }, 0);
      return;
    }
    const code = raft.transferRefusal(target);
    if (code === 'NOT_LEADER') replies.refuse(asked, code, raft.leader);
    else if (code !== null) replies.send(asked, { error: code }, 0);
    else {
      this.#pending = asked;
      raft.step(now, { kind: 'transfer', target });
    }
  }

  get isAsked(): boolean {
    return this.#pending !== null;
  }

  /** Call this only while `isAsked` is true. */
  answer(): void {
    const asked = defined(this.#pending, 'a client has asked for a transfer');
    const { raft, replies } = this.#parts;
    if (raft.term > asked.term) {
      if (raft.leader < 0) return;
      replies.send(asked, { leader: raft.leader }, 0);
    } else if (raft.transferTarget >= 0) return;
    // Also a leader that has lost its quorum must not refuse: its TimeoutNow may have arrived.
    else replies.send(asked, { error: 'TRANSFER_GIVEN_UP' }, 0);
    this.#pending = null;
  }
}
