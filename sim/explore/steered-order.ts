/**
 * The event queue of a world that follows a schedule. Before each event it makes the deviations that are due.
 */
import { DELIVER, TIMER } from '../events.ts';
import { Scheduler } from '../scheduler.ts';
import type { Entry } from '../scheduler.ts';
import type { World } from '../world.ts';
import { holdsMessage, type Deviation, type Schedule } from './schedule.ts';

/** No host. */
export const NONE = -1;

/** A message that a deviation has lost, or still holds back. */
export interface Missing {
  /** The point of that deviation. */
  readonly since: number;
  readonly entry: Entry;
}

/** A deviation, or the arrival of the message that an earlier one has held back. */
type Turn = Deviation | { readonly point: number; readonly kind: 'arrival'; readonly since: number };

/** Looks at a run while it follows its schedule. */
export interface Scout {
  /** The world has handled an event. */
  handled?(order: SteeredOrder): void;
  /** Called before a deviation is made. */
  deviates?(order: SteeredOrder, deviation: Deviation): void;
  /** The message that has been held back since this point is now the next event. */
  releases?(order: SteeredOrder, since: number): void;
  /** A host has lost power. */
  crashed?(order: SteeredOrder, host: number): void;
  /** The last deviation is made, and no message is held back any more. @returns whether the run goes on */
  arrived?(order: SteeredOrder): boolean;
  /** Called before each event after the last deviation. */
  decides?(order: SteeredOrder): void;
}

export class SteeredOrder extends Scheduler {
  readonly world: World;
  /** These entries happen next, in this order. Timers fire when the list is empty. */
  due: Entry[] = [];
  /** The number of decisions so far. */
  point = 0;
  /** The entry that the world handles, or has handled last. */
  current: Entry | null = null;
  /** The host that is down. */
  down = NONE;
  /** The timer that fires next, although something else is due earlier. */
  early: { readonly host: number; readonly key: number } | null = null;
  missing: Missing[] = [];
  /** The held message that arrives next. */
  late: Missing | null = null;
  /** Whether any host has received a message, or a timeout. Before that, the hosts boot. */
  hasBegun = false;
  private readonly planned: Schedule;
  /** In the order of their points. */
  private readonly turns: readonly Turn[];
  private readonly scout: Scout | undefined;
  private timers: Entry[] = [];
  private nowUs = 0;
  /** Turns made so far. */
  private made = 0;
  private events = 0;
  private endsAt = Infinity;
  private isDecided = false;

  constructor(schedule: Schedule, world: World, scout: Scout | undefined) {
    super();
    this.planned = schedule;
    this.turns = turnsOf(schedule);
    this.world = world;
    this.scout = scout;
  }

  override get size(): number {
    return this.due.length + this.timers.length;
  }

  /** The world asks this before each event, so this is where deviations are made. */
  override hasUntil(atUs: number): boolean {
    if (this.world.events > this.events) this.noteEvent();
    while (!this.isDecided && this.world.events < this.endsAt) this.decide();
    return this.isDecided && this.nextUs() <= atUs;
  }

  override schedule(at: number, kind: number, host: number, a: number, b: number, body: unknown): void {
    const entry: Entry = { at, sequence: 0, kind, host, a, b, body, next: null };
    if (kind !== TIMER) {
      this.due.push(entry);
      return;
    }
    // A host replaces the entry of a timer when it moves the deadline to an earlier time.
    const place = this.timers.findIndex((one) => one.host === host && one.a === a);
    if (place < 0) this.timers.push(entry);
    else this.timers[place] = entry;
  }

  override pop(): Entry | null {
    const entry = this.due.length === 0 || this.early !== null ? this.takeTimer() : this.due.shift();
    if (entry === undefined) return null;
    this.current = entry;
    // A timer that another one overtook is late: time does not go back for it.
    if (entry.at <= this.nowUs) return { ...entry, at: this.nowUs };
    this.nowUs = entry.at;
    return entry;
  }

  private noteEvent(): void {
    const { world } = this;
    this.events = world.events;
    this.early = null;
    this.isDecided = false;
    this.point += 1;
    this.scout?.handled?.(this);
    this.late = null;
  }

  private decide(): void {
    const { world, scout } = this;
    // A message that reaches a host which is down is lost.
    while (this.due[0]?.kind === DELIVER && !world.isUp(this.due[0].host)) this.due.shift();
    const { deviations, events } = this.planned;
    const [next] = this.due;
    if (!this.hasBegun && (next === undefined || next.kind === DELIVER)) {
      this.hasBegun = true;
      if (deviations.length === 0) this.endsAt = world.events + events;
    }
    const turn = this.turns[this.made];
    if (turn === undefined) scout?.decides?.(this);
    if (turn?.point !== this.point) {
      this.isDecided = true;
      return;
    }
    this.made += 1;
    if (turn.kind === 'arrival') this.letArrive(turn.since);
    else this.deviate(turn);
    if (this.made < this.turns.length) return;
    this.endsAt = world.events + events;
    if (scout?.arrived?.(this) === false) this.endsAt = 0;
  }

  private letArrive(since: number): void {
    // There is none if the code has changed since the schedule was found.
    this.late = this.missing.find((message) => message.since === since) ?? null;
    this.missing = this.missing.filter((message) => message !== this.late);
    if (this.late !== null) this.due.unshift(this.late.entry);
    this.scout?.releases?.(this, since);
    this.isDecided = true;
  }

  private deviate(deviation: Deviation): void {
    this.scout?.deviates?.(this, deviation);
    const { due, world } = this;
    const { host } = deviation;
    if (deviation.kind === 'timeout') {
      this.early = deviation;
      this.isDecided = true;
      return;
    }
    this.point += 1;
    if (deviation.kind === 'lost' || holdsMessage(deviation)) {
      const entry = due.shift();
      if (entry !== undefined) this.missing.push({ since: deviation.point, entry });
    } else if (deviation.kind === 'overtaken') {
      // Empty if the code has changed since the schedule was found.
      const first = due.splice(0, 1);
      due.splice(due.findLastIndex((entry) => entry.host === host) + 1, 0, ...first);
    } else if (deviation.kind === 'restart') this.restart();
    else {
      world.cutPower(host);
      this.events = world.events;
      const { unsent } = deviation;
      this.due = due.filter(
        (entry) => entry.host !== host && !(unsent && entry.kind === DELIVER && entry.a === host),
      );
      this.restart();
      this.down = host;
      this.scout?.crashed?.(this, host);
    }
  }

  private restart(): void {
    if (this.down !== NONE) this.world.startAgain(this.down);
    this.down = NONE;
  }

  /** When the next event happens; Infinity: there is none. */
  private nextUs(): number {
    if (this.due.length > 0 && this.early === null) return this.nowUs;
    const timer = this.timers[this.nextTimer()];
    return timer === undefined ? Infinity : Math.max(this.nowUs, timer.at);
  }

  private takeTimer(): Entry | undefined {
    return this.timers.splice(this.nextTimer(), 1)[0];
  }

  /** The place of the timer that fires next. */
  private nextTimer(): number {
    const { timers, early } = this;
    const place =
      early === null ? -1 : timers.findIndex((one) => one.host === early.host && one.a === early.key);
    if (place >= 0) return place;
    return timers.length === 0 ? 0 : timers.indexOf(timers.reduce(earlierTimer));
  }
}

function turnsOf({ deviations }: Schedule): readonly Turn[] {
  const arrivals = deviations
    .filter(holdsMessage)
    .map(({ point, until }): Turn => ({ point: until, kind: 'arrival', since: point }));
  return [...deviations, ...arrivals].sort((a, b) => a.point - b.point);
}

/** Timers of the same time fire by host, then by key: the order in which they were set does not matter. */
function earlierTimer(one: Entry, other: Entry): Entry {
  const order = one.at - other.at || one.host - other.host || one.a - other.a;
  return order <= 0 ? one : other;
}
