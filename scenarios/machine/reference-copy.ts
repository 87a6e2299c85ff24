/** Follows the keys of a group as the first replica that applies each entry changes them. */
import { storedOf } from '../../core/machine/user/store.ts';
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { callWords } from '../../core/text/machine-words.ts';
import { outcomeWords } from '../../core/text/outcome-words.ts';
import type { Evidence } from '../../properties/finding.ts';
import type { Handlers, Watch, WatchContext } from '../../properties/property.ts';
import { KeySnapshot } from './key-snapshot.ts';

export type CommandRan = ObservationOf<'commandRan'>;

/** A command as the first replica has applied it. */
export interface AppliedCommand {
  readonly ran: CommandRan;
  readonly node: number;
  readonly at: number;
  readonly before: KeySnapshot;
  readonly after: KeySnapshot;
}

export class ReferenceCopy implements Watch {
  keys = new KeySnapshot();
  /** By their indexes, in the order of the log. */
  readonly commands = new Map<number, AppliedCommand>();
  /** The last entry that has changed keys, and the event in which it first did. */
  #top = { index: 0, seq: 0 };

  static of(context: WatchContext): ReferenceCopy {
    return context.shared('machine-keys', () => new ReferenceCopy());
  }

  readonly on: Handlers = {
    commandRan: (ran, { node, at, seq }) => {
      if (ran.index <= this.#top.index) return;
      this.#top = { index: ran.index, seq };
      const before = this.keys;
      const writes = ran.writes.map(
        ({ key, value }) => [key, value === undefined ? null : storedOf(key, JSON.parse(value))] as const,
      );
      this.keys = before.after(new Map(writes));
      this.commands.set(ran.index, { ran, node, at, before, after: this.keys });
    },
    // Clients may also write keys without a command.
    keyChanged: ({ index, key, value }, { seq }) => {
      const isFirst = index > this.#top.index || (index === this.#top.index && seq === this.#top.seq);
      if (!isFirst || this.commands.has(index)) return;
      this.#top = { index, seq };
      this.keys = this.keys.after(new Map([[key, value === null ? null : storedOf(key, value)]]));
    },
  };

  /** The command, if this observation is its first. */
  firstTime(ran: CommandRan): AppliedCommand | undefined {
    const command = this.commands.get(ran.index);
    return command?.ran === ran ? command : undefined;
  }
}

export function evidenceOf(ran: CommandRan, { node, at }: Pick<Envelope, 'node' | 'at'>): Evidence {
  const text = `ran ${callWords(ran)} as entry ${ran.index}, which ${outcomeWords(ran)}`;
  return { at, node, text, observation: { kind: 'commandRan', index: ran.index } };
}
