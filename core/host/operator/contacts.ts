/** When each other replica was heard last, and how much of the log it has acknowledged. */
import type { RaftMessage } from '../../raft/messages.ts';

interface Contact {
  heardAtUs: number;
  term: number;
  /** The last entry that it acknowledged in `term`. */
  match: number;
}

export class Contacts {
  readonly #contacts = new Map<number, Contact>();

  heard(from: number, message: RaftMessage, nowUs: number): void {
    let contact = this.#contacts.get(from);
    if (contact === undefined) this.#contacts.set(from, (contact = { heardAtUs: 0, term: 0, match: 0 }));
    contact.heardAtUs = nowUs;
    if (message.type !== 'appendReply' || !message.success) return;
    contact.term = message.term;
    // A replica that repairs its log does not campaign.
    contact.match = message.repairing ? 0 : message.index;
  }

  wasHeardSince(id: number, atUs: number): boolean {
    return (this.#contacts.get(id)?.heardAtUs ?? -Infinity) >= atUs;
  }

  /** The last entry that a follower has acknowledged to the leader of this term; 0 for none. */
  matchOf(id: number, term: number): number {
    const contact = this.#contacts.get(id);
    return contact?.term === term ? contact.match : 0;
  }

  /** The voters that were heard since a time. The one with most of the log comes first. */
  successors(voters: readonly number[], term: number, sinceUs: number): readonly number[] {
    return voters
      .filter((id) => this.wasHeardSince(id, sinceUs))
      .sort((a, b) => this.matchOf(b, term) - this.matchOf(a, term));
  }
}
