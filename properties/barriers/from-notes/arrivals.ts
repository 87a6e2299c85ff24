/**
 * Finds a participant that a barrier has released too early. Notes `arriving` come before their event, so
 * they decide at once. A note `arrived` may still be on its way, or may have been lost in a crash.
 */
import type { Envelope } from '../../../core/observe.ts';
import type { Handlers, CheckedCount, Watch, WatchContext } from '../../property.ts';
import { Lateness } from '../../from-notes/lateness.ts';
import { noteEvidence, onNotes, type Doubt, type Noted } from '../../from-notes/notes.ts';

type Arrival = Noted<'barrier.arriving' | 'barrier.arrived'>;
type Release = Noted<'barrier.released'>;

export interface EarlyRelease {
  readonly release: Release;
  /** The first note of each participant, up to the release. */
  readonly arrivals: readonly Arrival[];
  readonly parties: number;
  /** A process has arrived twice without the name of a participant. */
  readonly hasRepeat: boolean;
}

type OnEarly = (early: EarlyRelease, doubt: Doubt | null) => void;

const arrivalDoubt: Doubt = {
  reason: 'the note of an arrival may be late or lost',
  line: 'barrier.arriving(name, { parties }), before the others are told',
};

export class Arrivals implements Watch {
  readonly on: Handlers;
  readonly #context: WatchContext;
  readonly #checked: CheckedCount;
  readonly #lateness: Lateness;
  readonly #onEarly: OnEarly;
  /** By generation and barrier, then by participant. */
  readonly #generations = new Map<string, Map<string, Arrival>>();
  /** By generation and barrier. The first release is the earliest, so it decides. */
  readonly #firstReleases = new Map<string, Release>();
  readonly #repeated = new Set<string>();
  readonly #undecided: EarlyRelease[] = [];
  /** Whether any participant has noted its arrival only afterwards. */
  #hasLateArrivals = false;
  /** A process that ends may have arrived without a note. */
  #firstExitUs = Infinity;

  constructor(context: WatchContext, checked: CheckedCount, onEarly: OnEarly) {
    this.#context = context;
    this.#checked = checked;
    this.#lateness = Lateness.of(context);
    this.#onEarly = onEarly;
    const passes = new Set<string>();
    this.on = {
      recorded: onNotes(context, {
        'barrier.arriving': (note) => this.#arrive(note),
        'barrier.arrived': (note) => this.#arrive(note),
        'barrier.released': (note) => {
          const pass = `${note.process} ${note.participant} ${keyOf(note)}`;
          if (note.generation === 0 && passes.has(pass)) warnOfReuse(context, note);
          passes.add(pass);
          this.#release(note);
        },
      }),
      exited: ({ how }, { at }) => {
        if (how !== 'done') this.#firstExitUs = Math.min(this.#firstExitUs, at);
      },
    };
  }

  end({ at: nowUs }: Envelope): void {
    for (const [key, release] of this.#firstReleases)
      if (!this.#generations.has(key)) warnOfNoArrival(this.#context, release);
    for (const early of this.#undecided)
      this.#onEarly(early, this.#isProved(early, nowUs) ? null : arrivalDoubt);
  }

  /** Whether no late or lost note can explain the release. */
  #isProved({ release, arrivals, parties }: EarlyRelease, nowUs: number): boolean {
    const all = this.#arrivalsFor(release);
    if (!this.#hasLateArrivals && all.length >= parties) return true;
    const dueUs = release.at + this.#lateness.usualUs;
    const inTime = all.filter(
      (one) => arrivals.includes(one) || (one.name === 'barrier.arrived' && one.at <= dueUs),
    );
    const hasAllNotes = dueUs < Math.min(nowUs, this.#firstExitUs) && this.#lateness.isFreeOfFaults(0, dueUs);
    return hasAllNotes && inTime.length < parties;
  }

  #arrive(note: Arrival): void {
    const arrivals = this.#generations.getOrInsertComputed(keyOf(note), () => new Map<string, Arrival>());
    // Without the boot, so that a participant that restarts counts once.
    const who = `${note.node}.${note.program} ${note.participant}`;
    const first = arrivals.get(who);
    if (first?.boot === note.boot && note.participant === null) this.#repeated.add(keyOf(note));
    if (first !== undefined) return;
    arrivals.set(who, note);
    if (note.name === 'barrier.arrived') this.#hasLateArrivals = true;
    // A release before all arrivals waits for this note, which says how many it takes.
    const release = this.#firstReleases.get(keyOf(note));
    if (release !== undefined && arrivals.size === 1) this.#check(release, [], note.parties);
  }

  #release(release: Release): void {
    if (this.#firstReleases.has(keyOf(release))) return;
    this.#firstReleases.set(keyOf(release), release);
    const arrivals = this.#arrivalsFor(release);
    if (arrivals.length > 0) this.#check(release, arrivals, Math.min(...arrivals.map((one) => one.parties)));
  }

  #check(release: Release, arrivals: readonly Arrival[], parties: number): void {
    this.#checked.count += 1;
    if (arrivals.length >= parties) return;
    const early = { release, arrivals, parties, hasRepeat: this.#repeated.has(keyOf(release)) };
    const mayBeLate = this.#hasLateArrivals || this.#context.programs?.canNote?.('barrier.arrived') === true;
    if (mayBeLate) this.#undecided.push(early);
    else this.#onEarly(early, null);
  }

  #arrivalsFor(release: Release): Arrival[] {
    return [...(this.#generations.get(keyOf(release))?.values() ?? [])];
  }
}

function warnOfNoArrival(context: WatchContext, release: Release): void {
  const { barrier, generation } = release;
  const message = `Barrier ${barrier} released a participant in generation ${generation}, for which nobody noted an arrival. That release was not checked.`;
  const line = 'barrier.arriving(name, { parties }), with the same name and generation as the release';
  context.suspect(
    { rule: 'no-arrival', message, about: { barrier }, evidence: [noteEvidence(release)] },
    { toRule: line, toSilence: line },
  );
}

function warnOfReuse(context: WatchContext, release: Release): void {
  const { barrier } = release;
  const message = `Barrier ${barrier} released a participant twice in generation 0. Only the first round was checked.`;
  const line = 'add the number of the round as { generation } to both notes';
  context.suspect(
    { rule: 'no-generation', message, about: { barrier }, evidence: [noteEvidence(release)] },
    { toRule: line, toSilence: line },
  );
}

function keyOf({ generation, barrier }: Arrival | Release): string {
  return `${generation} ${barrier}`;
}
