/** Keeps the messages of Raft that programs have sent in a run. Only a violation looks back at them. */
import type { ObservationOf } from '../../../core/observe.ts';
import { sentWords } from '../../../core/text/message-words.ts';
import type { Evidence } from '../../finding.ts';
import type { Handlers, Watch, WatchContext } from '../../property.ts';

export type Sent = ObservationOf<'raftSent'> & { readonly at: number; readonly node: number };

export type Messages = Pick<MessageBook, 'readAtUs' | 'syncedAtRead'> & { readonly sent: readonly Sent[] };

export class MessageBook implements Watch {
  readonly #sent: (readonly [ObservationOf<'raftSent'>, at: number, node: number])[] = [];
  /** By the number of a message: when its receiver first read it. */
  readonly readAtUs = new Map<number, number>();
  /** By the number of a message: how many bytes its receiver had synced by then. */
  readonly syncedAtRead = new Map<number, number>();
  readonly on: Handlers = {
    raftSent: (sent, { at, node }) => this.#sent.push([sent, at, node]),
    raftGot: ({ number, disk }, { at }) => {
      if (this.readAtUs.has(number)) return;
      this.readAtUs.set(number, at);
      if (disk !== undefined) this.syncedAtRead.set(number, disk.syncedBytes);
    },
  };

  /** In the order in which they were sent. Each call makes the list anew. */
  listSent(): readonly Sent[] {
    return this.#sent.map(([sent, at, node]) => ({ ...sent, at, node }));
  }

  /** The messages up to this one, or all for null. If it was read apart, only those of its own address. */
  leadingTo(last: ObservationOf<'raftSent'> | null): Messages {
    const { readAtUs, syncedAtRead } = this;
    if (last === null) return { sent: this.listSent(), readAtUs, syncedAtRead };
    const { number, message, apart } = last;
    const earlier = this.listSent().filter((one) => one.number <= number);
    const sent =
      message.group === apart?.message.group
        ? earlier.flatMap((one) =>
            one.apart?.message.group === message.group ? { ...one, ...one.apart } : [],
          )
        : earlier;
    return { sent, readAtUs, syncedAtRead };
  }

  static of(context: WatchContext): MessageBook {
    return context.shared('raft-messages', () => new MessageBook());
  }
}

export function sentEvidence(sent: Sent, nameOf: (host: number) => string): Evidence {
  const { at, node, number, message, to } = sent;
  return { at, node, text: sentWords(message, nameOf(to)), observation: { kind: 'raftSent', number } };
}
