/** Collects the near misses of one run, from the observations of our core, from notes and from messages. */
import type { Handlers, Property, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { heard } from '../from-messages/follow-raft.ts';
import { notedIn, type Noted } from '../../from-notes/notes.ts';
import { CoreLogs } from './core-logs.ts';
import { DroppedEntries } from './dropped-entries.ts';
import type { NearMiss } from './near-miss.ts';
import { ProgramLogs } from './program-logs.ts';
import { ProgramVotes } from './program-votes.ts';
import { UnsyncedCommits } from './unsynced-commits.ts';
import { UnsyncedReplies } from './unsynced-replies.ts';

interface ProgramGroup {
  readonly logs: ProgramLogs;
  readonly votes: ProgramVotes;
  readonly replies: UnsyncedReplies;
  readonly commits: UnsyncedCommits;
  readonly drops: DroppedEntries;
}

export class NearMisses {
  /** Add it to the properties of the run. It reports nothing there. */
  readonly property: Property = {
    id: 'near-misses',
    sentence: 'Collects the states that a correct Raft never reaches.',
    assumes: [],
    mayNeverRun: true,
    needs: 'nothing',
    watch: (context) => ({
      on: context.traits?.showsByNotes ? this.#watchPrograms(context) : this.#watchCore(context),
    }),
  };

  /** When the first leader was elected. That takes at least an election timeout. */
  firstElectionUs: number | null = null;
  readonly #ofCore: CoreLogs[] = [];
  readonly #groups = new Map<string | null, ProgramGroup>();
  /** Set if a note is invalid, or if messages may mean something else than they seem to. */
  #isInDoubt = false;
  /** Whether the addresses of the messages may still stand for several groups. */
  #isApart = false;

  /** Call it after the run. The earliest one comes first. */
  list(): readonly NearMiss[] {
    const fromMessages = this.#isInDoubt || this.#isApart ? [] : [...this.#groups.values()];
    const finders = [
      ...this.#ofCore,
      ...fromMessages.flatMap(({ logs, votes, replies, commits, drops }) => [
        logs,
        votes,
        replies,
        commits,
        drops,
      ]),
    ];
    return finders.flatMap(({ misses }) => misses).sort((a, b) => a.seq - b.seq);
  }

  /** Whether a replica of a program was elected without a committed entry, and still lacks it. */
  get hasLeaderWithoutEntry(): boolean {
    return [...this.#groups.values()].some(({ logs }) => logs.hasLeaderWithoutEntry);
  }

  #watchCore(context: WatchContext): Handlers {
    const logs = new CoreLogs(context);
    this.#ofCore.push(logs);
    return {
      ...logs.on,
      leaderElected: (observation, envelope) => {
        this.firstElectionUs ??= envelope.at;
        logs.on.leaderElected?.(observation, envelope);
      },
    };
  }

  #watchPrograms(context: WatchContext): Handlers {
    const nameOf = hostNamer(context);
    const groupOf = (name: string | null): ProgramGroup =>
      this.#groups.getOrInsertComputed(name, () => ({
        logs: new ProgramLogs(nameOf),
        votes: new ProgramVotes(context.servers.map(nameOf)),
        replies: new UnsyncedReplies(nameOf),
        commits: new UnsyncedCommits(nameOf),
        drops: new DroppedEntries(nameOf),
      }));
    const hear = (note: Noted, seq: number): void => {
      if (!('group' in note)) return;
      if (note.name === 'raft.leads') this.firstElectionUs ??= note.at;
      const { logs, votes, commits } = groupOf(note.group);
      logs.hear(note, seq);
      votes.hear(note, seq);
      commits.hear(note, seq);
    };
    /** The hosts whose notes name groups. Their messages may name the same groups in another way, or not. */
    const naming = new Set<number>();
    return {
      recorded: (observation, envelope) => {
        const { protocol: note } = observation;
        if (note?.name === 'invalid') this.#isInDoubt = true;
        else if (note !== undefined) hear(notedIn(note, observation, envelope), envelope.seq);
        if (note !== undefined && 'group' in note && note.group !== null) naming.add(envelope.node);
      },
      raftSent: (sent, envelope) => {
        const { to, message, doubt, breach, shows } = sent;
        const { node, at, seq } = envelope;
        if (to === node) return;
        this.#isInDoubt ||= doubt === 'groups';
        this.#isApart = sent.apart !== undefined;
        const { logs, votes, replies, drops } = groupOf(message.group);
        replies.sent(sent, envelope);
        drops.sent(sent, envelope);
        if (naming.has(node)) return;
        logs.hasBreach ||= breach?.entries != null;
        logs.sent(node, to, message, seq);
        votes.sent(node, to, message, at);
        if (doubt !== 'indexes') for (const note of shows) hear(heard(note, sent, envelope, context), seq);
      },
      raftGot: (got, envelope) => {
        const { replies, commits, drops } = groupOf(got.message.group);
        drops.got(got, envelope);
        replies.got(got, envelope);
        commits.got(got, envelope);
      },
      started: (_, { node, seq }) => {
        for (const { logs, drops } of this.#groups.values()) {
          logs.restarted(node, seq);
          drops.restarted(node);
        }
      },
    };
  }
}
