/**
 * Committed entries survive: a quorum held them durably when they were committed (paper, section 5.3, with
 * figure 2's "updated on stable storage before responding"), and no replica loses an entry that it holds
 * durably.
 *
 * The world decides what is durable, not the replica. For each batch the replica says which bytes of which
 * file hold it, and the world says when those bytes were synced, or their copy in the host's journal. A
 * snapshot is durable when its file was synced, and then the folder that holds its name.
 *
 * Recovery and compaction write entries again, to other files. Entries that were durable stay so, because the
 * old files are removed only after that. Entries that recovery found only in the page cache become durable
 * with the first file that the new boot syncs, and that file's name: the first sync of a folder that begins
 * after the sync of a file in it.
 *
 * A replica may lose what the world damaged on its host, if it says that it repairs itself. This excuse ends
 * when the file is whole again: when the recovery that met the damage is durable, or when the replica has
 * rewritten the snapshot.
 */
import { side, type Evidence } from '../finding.ts';
import type { Envelope } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import { journalFolder } from '../per-group.ts';
import { hostNamer } from '../words.ts';
import { LogBook, type NodeLog } from './log-book.ts';
import { Members } from './members/members.ts';
import type { Property, Watch, WatchContext } from '../property.ts';

const journalPrefix = `${journalFolder}/`;

/** A batch in the page cache: durable when the first `end` bytes of `file` are. */
interface Pending {
  file: string;
  end: number;
  lastIndex: number;
  /** The write is also durable when the first `end` bytes of this file of the journal are. */
  copy: { readonly file: string; readonly end: number } | null;
}

/**
 * The last change of a durable log: the time, and the kind of observation that showed it ('' before the
 * first).
 */
interface Moment {
  readonly at: number;
  readonly by: string;
}

/** Durable entries that a replica removed from its log. */
interface Removed extends Moment {
  readonly from: number;
  readonly last: number;
  /** The chain of each. */
  readonly chains: Int32Array;
}

/** Facts about one node's disk. */
class DurableLog {
  /**
   * The log that the replica has now is durable up to here. So this falls whenever other entries take the
   * place of durable ones: by a truncation, a snapshot or a recovery.
   */
  index = 0;
  /**
   * The part that the log itself held. A snapshot may be durable before the last entries that it covers; only
   * those in the log are acknowledged.
   */
  inLog = 0;
  /** When `index` last changed: it rises with the disk, and falls with entries that leave the log. */
  at = 0;
  by = '';
  /** The last durable entries that the replica removed in this boot. */
  removed: Removed | null = null;
  /** The replica's commit index in this boot. */
  commit = 0;
  /** Batches not durable yet, oldest first: one, where one batch is in flight at a time. */
  readonly pending: Pending[] = [];
  /** The last entry that recovery found, until it is known to be durable; else −1. */
  recovering = -1;
  /** Folder of the first file that was synced since the recovery began; null before. */
  recoveryFolder: string | null = null;
  /** The paths whose sync began before that file was synced. Such a sync of a folder cannot name the file. */
  readonly earlySyncs = new Set<string>();
  /** From a start until that file is synced. */
  isStarting = false;
  /**
   * Files that the world damaged since the last recovery read them, and that are not whole again. Their loss
   * is not the replica's fault.
   */
  readonly rotten = new Set<string>();
  /**
   * The last recovery met damage, and is not durable yet. It may have used what only the page cache knew,
   * such as a newer snapshot's name. After a power cut the next recovery finds only the damaged files.
   */
  metDamage = false;
  /**
   * The entries that it held durably before each damage, until it has rejoined. Its acknowledgements still
   * count, because it does not vote meanwhile.
   */
  lost: { readonly index: number; readonly log: NodeLog }[] = [];
  /** The file that batches go to. */
  logFile = '';
  /**
   * Other files that were synced in this boot: those whose folder was not synced since, and those whose was.
   */
  readonly unnamed = new Set<string>();
  readonly named = new Set<string>();

  /** The folder was synced: so are the names of the files in it. */
  nameFiles(folder: string): void {
    for (const file of this.unnamed) {
      if (folderOf(file) !== folder) continue;
      this.unnamed.delete(file);
      this.named.add(file);
    }
  }

  raise(index: number, at: number, by: string): void {
    if (index > this.index) this.set(index, at, by);
  }

  raiseLog(index: number, at: number, by: string): void {
    if (index > this.inLog) this.inLog = index;
    this.raise(index, at, by);
  }

  /** Entries from `from` on are gone: earlier writes say nothing about later entries at these indexes. */
  cut(from: number, log: NodeLog, at: number, by: string): void {
    if (this.index >= from) {
      this.removed = { from, last: this.index, chains: log.chainsOf(from, this.index), at, by };
      this.set(from - 1, at, by);
    }
    if (this.inLog >= from) this.inLog = from - 1;
    if (this.recovering >= from) this.recovering = from - 1;
    for (const batch of this.pending) if (batch.lastIndex >= from) batch.lastIndex = from - 1;
  }

  set(index: number, at: number, by: string): void {
    this.index = index;
    this.at = at;
    this.by = by;
  }

  /** Damage may excuse missing entries. */
  get damaged(): boolean {
    return this.metDamage || this.rotten.size > 0;
  }

  /**
   * A damaged file was replaced by `aside`: a new file under the same name with an ending. From now on
   * nothing excuses its loss, unless the new file was damaged too, because it keeps its damage when it is
   * renamed.
   */
  replaced(aside: string): void {
    for (const file of this.rotten) if (file !== aside && aside.startsWith(file)) this.rotten.delete(file);
  }

  /** What a boot had not finished says nothing about the syncs of the next one. */
  forgetPending(): void {
    this.recovering = -1;
    this.unnamed.clear();
    this.named.clear();
    this.pending.length = 0;
  }

  /** The first `length` bytes of `file` are durable. */
  synced(file: string, length: number, at: number): void {
    const { pending } = this;
    let kept = 0;
    for (let i = 0; i < pending.length; i += 1) {
      const batch = pending[i] as Pending;
      const place = batch.copy?.file === file ? batch.copy : batch;
      if (place.end <= length && place.file === file) this.raiseLog(batch.lastIndex, at, 'fsynced');
      else {
        pending[kept] = batch;
        kept += 1;
      }
    }
    while (pending.length > kept) pending.pop();
  }
}

/** A quorum holds an entry durably when it is committed, and keeps it. */
export const committedDurable: Property = {
  id: 'committed-durable',
  sentence:
    'When an entry is committed, a majority of the servers has it on disk, and the entry is never lost afterwards.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch: watchDurability,
};

function watchDurability(context: WatchContext): Watch {
  const checked = checkedCount(context, 'commits');
  const { servers } = context;
  const nameOf = hostNamer(context);
  const book = LogBook.of(context);
  const { committed } = book;
  const disks = Array.from({ length: context.hosts }, () => new DurableLog());
  const members = Members.of(context);
  /** Whether this system reports its writes. Otherwise it cannot be checked. */
  let reportsWrites = false;

  /**
   * Whether a server holds the entry durably, or held it until the world damaged its disk, and has not
   * rejoined since.
   */
  const holds = (server: number, index: number, chain: number): boolean => {
    const { index: durable, lost } = disks[server]!;
    if (durable >= index && book.log(server).holds(index, chain)) return true;
    return lost.some((one) => one.index >= index && one.log.holds(index, chain));
  };
  const holdsCommitted = (server: number, index: number): boolean =>
    disks[server]!.index >= index && book.holdsCommitted(book.log(server), index);
  /** Servers that hold the committed entry durably. */
  const holdersOf = (index: number): number[] => servers.filter((one) => holdsCommitted(one, index));

  /**
   * The replica says that a snapshot is durable. That is true if the world has synced its file and, after
   * that, the folder that holds its name.
   */
  const snapshotSaved = (index: number, file: string, e: Envelope, by: string): void => {
    const disk = disks[e.node]!;
    if (disk.named.delete(file)) disk.raise(index, e.at, by);
  };

  /**
   * The removal by which a server lost this very entry, which it had held durably; null where there was none.
   */
  const removalOf = (server: number, index: number, chain: number): Removed | null => {
    const { removed } = disks[server]!;
    return removed?.chains[index - removed.from] === chain ? removed : null;
  };
  /** How far a server's log is durable. */
  const durability = (server: number): Evidence => {
    const disk = disks[server]!;
    const upTo = disk.index === 0 ? 'had nothing durable yet' : `was durable up to ${disk.index}`;
    return evidenceOf(server, disk, upTo);
  };
  /** Why a server does not hold an entry durably: it removed the entry, or its disk never held it. */
  const lackOf = (server: number, index: number, chain: number): Evidence => {
    const removal = removalOf(server, index, chain);
    if (removal === null) return durability(server);
    const which = entries(removal.from, removal.last).toLowerCase();
    return evidenceOf(server, removal, `removed ${which} from its log, durable until then`);
  };

  const failCommit = (index: number, log: NodeLog, e: Envelope): void => {
    const chain = log.chainAt(index);
    const voters = members.votersOf(e.node);
    const holders = voters.filter((server) => holds(server, index, chain));
    const others = voters.filter((server) => !holders.includes(server));
    const needed = members.neededBy(e.node);
    const upTo = others.map((server) => {
      const { index: durable } = disks[server]!;
      return `${nameOf(server)}'s ${durable === 0 ? 'not at all' : `up to ${durable}`}`;
    });
    const removers = others.filter((server) => removalOf(server, index, chain) !== null);
    const removed =
      removers.length === 0
        ? ''
        : ` Entry ${index} had been durable on ${removers.map(nameOf).join(', ')} and was removed there.`;
    const term = log.termAt(index);
    const committer = nameOf(e.node);
    const holding = held(holders, nameOf);
    context.fail({
      rule: 'no-durable-quorum',
      message: `An acknowledged entry is not safe. Entry ${index} (term ${term}) was committed by ${committer} although no quorum held it durably: ${holding} on disk, ${needed} are needed. The logs of the others are durable only so far: ${upTo.join(', ')}.${removed}`,
      about: { entry: index },
      expected: side(`${needed} disks`, 'An entry is committed once a quorum holds it durably.', index),
      observed: side(holding, `${committer} committed entry ${index} of term ${term}.`, index),
      evidence: [
        ...others.map((server) => lackOf(server, index, chain)),
        { at: e.at, node: e.node, text: `committed entry ${index}` },
      ],
    });
  };

  // Entries left a log. That is harmless, unless they were committed and durable on this node.
  book.onRemoved((e) => {
    const disk = disks[e.node]!;
    const from = book.removedFrom;
    const wasDurable = disk.index >= from;
    disk.cut(from, book.log(e.node), e.at, book.removedBy);
    if (!reportsWrites || !wasDurable || !book.removedCommitted) return;
    // A follower of an older leader may have to remove entries that a later leader commits elsewhere. After
    // it has reached the term of the commitment, it follows only leaders that hold the entry.
    const inTerm = committed.inTermAt(from);
    const committedBy = committed.byAt(from);
    if (book.term[e.node]! < inTerm && members.isQuorum(committedBy, (one) => holdsCommitted(one, from)))
      return;
    const last = Math.min(book.removedLast, committed.last);
    const name = nameOf(e.node);
    const committer = nameOf(committedBy);
    const removed = entries(from, last).toLowerCase();
    const term = committed.termAt(from);
    const text = `removed ${entries(from, book.removedLast).toLowerCase()} from its log`;
    context.fail({
      rule: 'removed-committed',
      message: `${name} removed what is committed from its log: ${removed} (term ${term}), committed by ${committer} in term ${inTerm}; ${held(holdersOf(from), nameOf)} durably now.`,
      about: { entry: from },
      expected: side(
        from >= last ? `${removed} stays` : `${removed} stay`,
        `${committer} committed entry ${from} in term ${inTerm}: a committed entry stays in every log that has it.`,
        from,
      ),
      observed: side('removed', `${name} removed ${removed} (term ${term}).`, from),
      evidence: [committed.evidenceAt(from), { at: e.at, node: e.node, text }],
    });
  });

  return {
    on: {
      recordsWritten({ file, end, lastIndex }, e) {
        reportsWrites = true;
        const disk = disks[e.node]!;
        disk.logFile = file;
        disk.pending.push({ file, end, lastIndex, copy: null });
      },
      journaled({ file, end, journal, journalEnd }, e) {
        for (const batch of disks[e.node]!.pending)
          if (batch.file === file && batch.end === end) batch.copy = { file: journal, end: journalEnd };
      },
      started(_o, e) {
        const disk = disks[e.node];
        if (disk === undefined) return;
        disk.earlySyncs.clear();
        disk.isStarting = true;
      },
      fsyncStarted({ file }, e) {
        const disk = disks[e.node];
        if (disk?.isStarting === true) disk.earlySyncs.add(file);
      },
      fsynced({ file, length }, e) {
        const disk = disks[e.node];
        if (disk === undefined) return;
        const isOwn = !file.startsWith(journalPrefix);
        if (isOwn && disk.recovering >= 0) {
          disk.recoveryFolder ??= folderOf(file);
          disk.isStarting = false;
        }
        // A batch continues the log that recovery found, so it counts only when that log is durable.
        if (disk.pending.length > 0 && disk.recovering < 0) disk.synced(file, length, e.at);
        if (isOwn && file !== disk.logFile) disk.unnamed.add(file);
      },
      folderSynced({ folder }, e) {
        const disk = disks[e.node];
        if (disk === undefined) return;
        disk.nameFiles(folder);
        const wasEarly = disk.earlySyncs.delete(folder);
        if (wasEarly || disk.recovering < 0 || disk.recoveryFolder !== folder) return;
        disk.raiseLog(disk.recovering, e.at, 'folderSynced');
        disk.recovering = -1;
        // The next recovery meets what was damaged since this one began.
        disk.metDamage = false;
      },
      snapshotTaken: (o, e) => snapshotSaved(o.index, o.file, e, o.kind),
      // If the replica did not really rewrite it, that shows when the snapshot is lost: then nothing excuses
      // the loss.
      snapshotRewritten({ file }, e) {
        const disk = disks[e.node]!;
        disk.named.delete(file);
        disk.replaced(file);
      },
      // A snapshot replaced the log. It must cover everything that the log held as committed.
      snapshotRestored({ index, from, file, kind }, e) {
        const { at, node } = e;
        const disk = disks[node]!;
        const lost = Math.min(disk.commit, disk.index);
        if (from === 'leader' && index < lost && reportsWrites) {
          const name = nameOf(node);
          const text = `restored the snapshot of ${index}; its log was durable up to ${disk.index}`;
          context.fail({
            rule: 'older-snapshot',
            message: `${name} put an older snapshot in the place of a newer log: the snapshot ends at ${index}, and entries up to ${lost} were committed and durable there.`,
            about: { entry: index + 1 },
            expected: side(
              `all up to ${lost}`,
              `Entries up to ${lost} were committed, and durable on ${name}.`,
              lost,
            ),
            observed: side(
              `up to ${index}`,
              `The snapshot that ${name} put in their place ends there.`,
              index,
            ),
            evidence: [committed.evidenceAt(Math.min(index + 1, committed.last)), { at, node, text }],
          });
        }
        if (index > disk.commit) disk.commit = index;
        if (from === 'leader') snapshotSaved(index, file, e, kind);
      },
      committed({ index, leading }, e) {
        disks[e.node]!.commit = index;
        // A follower usually learns of a commitment from its leader. If it is the first to declare one, a
        // quorum must hold the entry, as for a leader. A node that declares again after its restart what it
        // was the first to declare has only learned of it again.
        const first =
          committed.last === index && committed.byAt(index) === e.node && committed.atAt(index) === e.at;
        if (!(leading || first) || !reportsWrites) return;
        const log = book.log(e.node);
        if (index > log.last || !log.anchored) return;
        checked.count += 1;
        const chain = log.chainAt(index);
        if (!members.isQuorum(e.node, (one) => holds(one, index, chain))) failCommit(index, log, e);
      },
      crashed: (_o, e) => disks[e.node]!.forgetPending(),
      damaged: (o, e) => disks[e.node]!.rotten.add(o.file),
      // The node is back: it must still have every entry that was committed and durable there.
      recovered({ repairing }, { at, node }) {
        const disk = disks[node]!;
        const before = book.before[node]!;
        const log = book.log(node);
        // A damaged snapshot takes with it the entries that only it held: the node had not acknowledged them.
        const must = book.agreedUpTo(before, disk.damaged ? disk.inLog : disk.index);
        // Damage excuses the loss only if the replica noticed it: after losing acknowledged entries it must
        // not vote.
        const excused = disk.damaged && repairing;
        if (must > 0 && reportsWrites && !excused && !book.holdsCommitted(log, must)) {
          const from = book.agreedUpTo(log, must) + 1;
          const found = log.last < from ? `only up to ${log.last}` : `another entry at ${from}`;
          const term = committed.termAt(from);
          const name = nameOf(node);
          const isOne = from >= must;
          context.fail({
            rule: 'lost-after-restart',
            message: `An acknowledged entry is lost. ${entries(from, must)} (term ${term}) had been committed, and ${name} held ${isOne ? 'it' : 'them'} durably; it recovered ${found}.`,
            about: { entry: from },
            expected: side(
              isOne ? `entry ${from}` : `entries ${from}–${must}`,
              `${isOne ? 'It is' : 'They are'} of term ${term}, committed, and durable on ${name}.`,
              from,
            ),
            observed: side(found, `That is what ${name} recovered.`, from),
            evidence: [
              committed.evidenceAt(from),
              durability(node),
              { at, node, text: `recovered ${found}` },
            ],
          });
        }
        if (excused) disk.lost.push({ index: disk.index, log: before.copy() });
        disk.metDamage = disk.damaged;
        disk.rotten.clear();
        disk.forgetPending();
        disk.commit = 0;
        disk.removed = null;
        // The recovered log may have other entries, from a snapshot that only the page cache holds so far.
        const kept = book.sharedUpTo(before, log, disk.index);
        if (kept < disk.index) disk.set(kept, at, 'recovered');
        disk.inLog = Math.min(disk.inLog, kept);
        disk.recovering = log.last;
        disk.recoveryFolder = null;
      },
      rejoined(_o, e) {
        disks[e.node]!.lost = [];
      },
    },
  };
}

function evidenceOf(node: number, { at, by }: Moment, text: string): Evidence {
  return { at, node, text, ...(by !== '' && { observation: { kind: by } }) };
}

function folderOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

function entries(from: number, last: number): string {
  return from >= last ? `Entry ${from}` : `Entries ${from} to ${last}`;
}

function held(holders: readonly number[], nameOf: (server: number) => string): string {
  if (holders.length === 0) return 'no server holds it';
  const names = holders.map(nameOf).join(', ');
  return holders.length === 1 ? `only ${names} holds it` : `${names} hold it`;
}
