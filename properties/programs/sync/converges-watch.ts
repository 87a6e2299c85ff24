/** Follows the replicas of a sync engine through one run, and decides when `converges()` compares them. */
import { sum } from 'd3-array';
import { LOOK_MAX_MS, SYNC_SECTION, syncCounts, syncNotes } from '../data/sync-notes.ts';
import type { Watch } from '../../property.ts';
import { seconds } from '../../words.ts';
import { divergenceOf, vanishedFrom, type Edit, type Replica } from './divergence.ts';
import type { NoteRun } from '../notes/note-property.ts';
import { authorOf, type Note } from '../notes/note.ts';
import { Spread } from './spread.ts';

/** The run goes on for this long after the last change, because a late retry may still double an edit. */
const QUIET_US = 35_000_000;
/**
 * Programs that answer each other without a pause and without a change would take minutes of CPU time until
 * `settleMs` is over. The run ends after so many events at such a rate.
 */
const STORM = { events: 5_000, perSecond: 400 };
/**
 * If so many edits stay with their authors, the set-up is the likelier reason than a bug. A shrunk run may
 * have no other edits than one that gets lost, or two that are merged differently.
 */
const ISOLATED_EDITS_MIN = 3;
const stormWords = `The run was ended early, because the programs kept each other busy for ${STORM.events} events in which no state changed. replay --trace shows their messages.`;

interface Terms {
  readonly additions: boolean;
  /** Undefined: the scenario does not say. */
  readonly durable: boolean | undefined;
  readonly settleUs: number;
}

export class ConvergesWatch {
  readonly watch: Watch;
  readonly #run: NoteRun;
  readonly #terms: Terms;
  /** By host. Only the newest process counts, because one that has crashed may take its edits with it. */
  readonly #replicas = new Map<string, Replica>();
  readonly #edits = new Map<string, Edit>();
  readonly #spread = new Spread();
  /** By process: how often it had sent data before its first edit, and how often since. */
  readonly #sent = new Map<string, { readonly before: number; since: number }>();
  #changedUs = 0;
  /** When the pause began that is still on. Infinity: none is, or the end of the run will decide. */
  #pausedUs = Infinity;
  #hasPaused = false;
  #isDiverged: boolean | undefined;
  /** The number of events when `waits` was first asked after that change. */
  #since = { changedUs: -1, events: 0 };
  #isStorm = false;

  constructor(run: NoteRun, terms: Terms) {
    this.#run = run;
    this.#terms = terms;
    this.#hearNotes();
    this.watch = {
      on: {
        completed: (_, { at }) => {
          this.#changedUs = at;
        },
        healed: (_, { at }) => {
          this.#changedUs = at;
          this.#pausedUs = Infinity;
        },
        pauseBegan: (_, { at }) => {
          this.#pausedUs = at;
          this.#hasPaused = true;
        },
        pauseEnded: () => {
          this.#pausedUs = Infinity;
          this.#settled();
        },
      },
      waits: (nowUs, _, events = 0) => this.#waits(nowUs, events),
      end: ({ at }) => this.#end(at),
    };
  }

  #hearNotes(): void {
    const run = this.#run;
    const on = (name: string, change: (replica: Replica, note: Note) => Partial<Replica> | void): void =>
      run.on(name, (note) => {
        const replica = this.#replicas.get(authorOf(note)) ?? { started: note };
        this.#replicas.set(authorOf(note), {
          ...(name === syncNotes.started ? { started: note } : replica),
          ...change(replica, note),
        });
        this.#isDiverged = undefined;
        this.#countSent(note);
        if (note.evidence.at > this.#pausedUs + this.#terms.settleUs) this.#endLongPause(note.evidence.at);
      });
    on(syncNotes.started, ({ started }, note) => {
      if (started !== note && started.process === note.process)
        run.cannotRead(note, 'a process of its own, so call syncReplica() only once in a module');
    });
    on(syncNotes.opened, () => ({ isOpen: true }));
    on(syncNotes.notOpened, (_, note) => ({ refusal: note }));
    on(syncNotes.state, (_, note) => {
      this.#changedUs = note.evidence.at;
      this.#spread.changed(note, [...this.#edits.values()]);
      return { state: note, lookedMs: note.atMs };
    });
    on(syncNotes.unchanged, (_, note) => {
      this.#spread.unchanged(note);
      return { lookedMs: note.atMs };
    });
    run.on([syncNotes.edits, syncNotes.edited], (note) => this.#spread.edits(note));
    on(syncNotes.edits, (_, note) => {
      const id = run.idOf(note, 'id')?.value ?? '';
      if (this.#edits.has(id)) run.cannotRead(note, 'an id that no other edit has');
      this.#edits.set(id, { id, note, isDone: false });
    });
    on(syncNotes.edited, (_, { fields }) => {
      const edit = this.#edits.get(String(fields['id']));
      if (edit !== undefined) this.#edits.set(edit.id, { ...edit, isDone: true });
    });
  }

  #countSent({ name, process, fields: { sent } }: Note): void {
    if (typeof sent !== 'number') return;
    const known = this.#sent.get(process);
    if (known !== undefined) known.since = sent - known.before;
    else if (name === syncNotes.edits) this.#sent.set(process, { before: sent, since: 0 });
  }

  #divergence(when = 'at the end of the run'): ReturnType<typeof divergenceOf> {
    return divergenceOf([...this.#replicas.values()], [...this.#edits.values()], {
      additions: this.#terms.additions,
      durable: this.#terms.durable === true,
      when,
    });
  }

  #settled(): void {
    this.#spread.settled([...this.#replicas.values()].map(({ state }) => state));
  }

  get #done(): readonly Edit[] {
    return [...this.#edits.values()].filter(({ isDone }) => isDone);
  }

  /** Whether so little has arrived that a difference proves nothing. */
  get #isIsolated(): boolean {
    // A pause may have stopped the load after its first edit. Shrunk runs have no pauses.
    const hasLoad = this.#hasPaused || this.#done.length >= ISOLATED_EDITS_MIN;
    return !this.#spread.isSynchronised && hasLoad;
  }

  /** In a run whose faults would go on for longer than `settleMs`, a pause has its own verdict. */
  #endLongPause(nowUs: number): void {
    const when = `although the faults and the edits had stopped at ${seconds(this.#pausedUs)}`;
    this.#pausedUs = Infinity;
    const found = whyNoVerdict([...this.#replicas.values()], nowUs / 1_000) ?? this.#divergence(when);
    if (found !== null && typeof found !== 'string' && !this.#isIsolated)
      this.#run.fail({ ...found, lastsToEnd: true });
  }

  #waits(nowUs: number, events: number): boolean {
    if (this.#since.changedUs !== this.#changedUs) this.#since = { changedUs: this.#changedUs, events };
    const quietUs = nowUs - this.#changedUs;
    const busy = events - this.#since.events;
    this.#isStorm = busy > STORM.events && busy * 1_000_000 > STORM.perSecond * quietUs;
    if (this.#isStorm) return false;
    if (quietUs < QUIET_US) return true;
    this.#isDiverged ??= this.#divergence() !== null;
    return this.#isDiverged;
  }

  #end(nowUs: number): void {
    const run = this.#run;
    const { context } = run;
    const replicas = [...this.#replicas.values()];
    const found = whyNoVerdict(replicas, nowUs / 1_000) ?? this.#divergence();
    this.#settled();
    if (typeof found === 'string') return context.undecided(found);
    if (found === null || (this.#isIsolated && found.rule !== 'never-opened')) return this.#count(replicas);
    run.tried();
    if (this.#isStorm) return context.undecided(`${stormWords} ${found.message}`);
    run.fail({ ...found, lastsToEnd: true });
  }

  /** The run has no violation. It has passed only if an edit has arrived somewhere. */
  #count(replicas: readonly Replica[]): void {
    const { context } = this.#run;
    if (replicas.length < 2 || this.#done.length === 0) return;
    if (!this.#spread.isSynchronised) {
      context.count(SYNC_SECTION, syncCounts.isolated);
      context.count(
        SYNC_SECTION,
        syncCounts.sentInIsolation,
        sum(this.#sent.values(), ({ since }) => since),
      );
      return;
    }
    this.#run.tried();
    context.count(SYNC_SECTION, syncCounts.synchronised);
    if (this.#terms.additions) this.#countVanished(vanishedFrom(replicas[0]?.state, this.#done));
    if (!this.#terms.durable) return;
    const living = new Set(replicas.map(({ started }) => started.process));
    const outliving = this.#done.filter(({ note }) => !living.has(note.process));
    context.count(SYNC_SECTION, syncCounts.outliving, outliving.length);
  }

  /** Many engines promise to keep such edits and many do not, so only the user can say if this is a bug. */
  #countVanished(vanished: readonly Edit[]): void {
    const { context } = this.#run;
    context.count(SYNC_SECTION, syncCounts.vanished, vanished.length);
    const [first] = vanished;
    if (first === undefined || this.#terms.durable !== undefined) return;
    context.count(SYNC_SECTION, syncCounts.unchosen);
    const more = vanished.length > 1 ? `, and so did ${vanished.length - 1} more` : '';
    context.undecided(
      `The finished edit ${first.id} vanished with a crash of ${authorOf(first.note)}${more}. If your engine promises to keep such edits, give converges() the option durable: true. If it may lose them, write durable: false.`,
    );
  }
}

/** Null if the states are there, and recent enough to be checked. */
function whyNoVerdict(replicas: readonly Replica[], nowMs: number): string | null {
  if (replicas.length === 0) return 'No client has called syncReplica() of stormglass/notes.';
  const hanging = replicas.find(({ lookedMs = nowMs }) => nowMs - lookedMs > 2 * LOOK_MAX_MS);
  return hanging === undefined ? null : `A call of state() on ${authorOf(hanging.started)} never returned.`;
}
