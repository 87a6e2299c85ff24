/** What each leader has in hand in its term. The rules about a leader that hangs are decided from this. */
import type { Envelope } from '../../../core/observe.ts';
import type { Handlers, Watch, WatchContext } from '../../property.ts';

export interface LeaderState {
  readonly term: number;
  /**
   * The last entry of its own term that it has appended, and the last that is known to be durable. 0: none.
   */
  appended: number;
  durable: number;
  commit: number;
  /** By follower: what it has acknowledged since the members last changed, and what certainly counts. */
  acknowledged: number[];
  /** When its transfer began, or when it last resumed during one. Null: it has none. */
  transferSince: number | null;
  /** Its last write, which is durable when the first `end` bytes of `file` are. */
  written: { readonly index: number; readonly file: string; readonly end: number } | null;
}

export function hasCommittedAll({ appended, commit }: LeaderState): boolean {
  return appended > 0 && commit >= appended;
}

export class LeaderBook implements Watch {
  readonly on: Handlers;
  /** By server. */
  readonly #leaders: (LeaderState | undefined)[] = [];

  private constructor(context: WatchContext) {
    const leaders = this.#leaders;
    /** By server: its boot, if its acknowledgements count. Those of a boot that repairs its log may not. */
    const boots: number[] = [];
    const deposed = (_o: unknown, { node }: Envelope): void => {
      leaders[node] = undefined;
    };
    this.on = {
      leaderElected({ term }, { node }) {
        const nothing = { appended: 0, durable: 0, commit: 0, transferSince: null, written: null };
        leaders[node] = { term, acknowledged: [], ...nothing };
      },
      steppedDown: deposed,
      crashed: deposed,
      stopped: deposed,
      recovered({ repairing }, { node, boot }) {
        boots[node] = repairing ? 0 : boot;
        for (const leader of leaders) if (leader !== undefined) leader.acknowledged[node] = 0;
      },
      membersChanged(_o, { node }) {
        const leader = leaders[node];
        if (leader !== undefined) leader.acknowledged = [];
      },
      entryAppended({ index, leading }, { node }) {
        const leader = leaders[node];
        if (leading && leader !== undefined) leader.appended = index;
      },
      recordsWritten({ file, end, lastIndex, lastTerm }, { node }) {
        const leader = leaders[node];
        // Groups that share a host may wait for its journal, although a checkpoint has synced their own file.
        if (leader?.term === lastTerm && context.groups === undefined)
          leader.written = { index: lastIndex, file, end };
      },
      fsynced({ file, length }, { node }) {
        const leader = leaders[node];
        if (leader?.written?.file === file && length >= leader.written.end)
          leader.durable = leader.written.index;
      },
      appendAnswered({ follower, term, success, index, boot }, { node }) {
        const leader = leaders[node];
        if (success && leader?.term === term && boot === boots[follower])
          leader.acknowledged[follower] = Math.max(index, leader.acknowledged[follower] ?? 0);
      },
      committed({ index }, { node }) {
        const leader = leaders[node];
        if (leader !== undefined) leader.commit = index;
      },
      transferStarted(_o, { node, at }) {
        const leader = leaders[node];
        if (leader !== undefined) leader.transferSince = at;
      },
      resumed(_o, { node, at }) {
        const leader = leaders[node];
        if (leader !== undefined && leader.transferSince !== null) leader.transferSince = at;
      },
      transferGivenUp(_o, { node }) {
        const leader = leaders[node];
        if (leader !== undefined) leader.transferSince = null;
      },
    };
  }

  /** Shared by all properties of a run. */
  static of(context: WatchContext): LeaderBook {
    return context.shared('leader-book', () => new LeaderBook(context));
  }

  /** Undefined unless the server believes that it leads. Each term has an object of its own. */
  at(server: number): Readonly<LeaderState> | undefined {
    return this.#leaders[server];
  }
}
