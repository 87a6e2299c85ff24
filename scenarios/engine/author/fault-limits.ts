/**
 * Measures the limits that one entry of a scenario's `faults` keeps, from the episodes that it has drawn for
 * many runs. `crashes({ everyMs: [2_000, 3_000] })` never draws two crashes within two seconds, and a fault
 * that the user wrote may spare the first host. No fault has to declare that, so the limits of all are known.
 *
 * Each measured limit may be a little stricter than the true one, but never looser, because some run had it.
 * A rule that none of these measures shows, such as "only at whole seconds", is not known.
 */
import { max, sum } from 'd3-array';
import type { Episode } from '../../../sim/plan.ts';
import { earliestUs } from '../../../sim/faults/targets.ts';

export type Draft = Omit<Episode, 'id'>;

/** The least and the greatest of some numbers. */
class Extent {
  least = Infinity;
  most = -Infinity;

  add(value: number): void {
    this.least = Math.min(this.least, value);
    this.most = Math.max(this.most, value);
  }

  has(value: number): boolean {
    return this.least <= value && value <= this.most;
  }
}

/** The time since the start of an earlier episode, and since its end. */
class Distance {
  readonly #startUs = new Extent();
  readonly #endUs = new Extent();

  add(earlier: Span, startUs: number): void {
    this.#startUs.add(startUs - earlier.startUs);
    this.#endUs.add(startUs - earlier.endUs);
  }

  leastAfter({ durationUs }: Draft): number {
    return Math.max(this.#startUs.least, durationUs + Math.max(0, this.#endUs.least));
  }
}

/** Of some episodes: the start of the last one, and the latest end. */
interface Span {
  readonly startUs: number;
  readonly endUs: number;
}

function joined(a: Span | undefined, b: Span): Span {
  return { startUs: Math.max(a?.startUs ?? 0, b.startUs), endUs: Math.max(a?.endUs ?? 0, b.endUs) };
}

/** What the episodes of one fault class had in common. */
class ClassLimits {
  readonly startUs = new Extent();
  readonly durationUs = new Extent();
  /** The same, after the end of the fault phase has cut some of them short. */
  readonly lastedUs = new Extent();
  /** By `TARGET` or the name of an argument: the hosts that were in that list, and its lengths. */
  readonly lists = new Map<string, { readonly hosts: Set<number>; readonly length: Extent }>();
  /** By the class of an earlier episode: on any host, and on a host that this episode hits, too. */
  readonly after = new Map<string, Distance>();
  readonly afterOnSameHost = new Map<string, Distance>();
}

/** No argument has this name. */
const TARGET = '';
/** An argument that had one value in fewer runs may have had it by chance. */
const RUNS_FOR_A_RULE = 20;

export class FaultLimits {
  /** The kinds of observation that start or end an episode. */
  readonly awaited = new Set<string>();
  readonly #runs: readonly (readonly Draft[])[];
  readonly #hosts: readonly number[];
  readonly #classes = new Map<string, ClassLimits>();
  /** By `turnsOf`: the values of each numeric argument. */
  readonly #turns = new Map<string, Map<string, number[]>>();

  /**
   * @param runs the episodes of each run
   * @param hosts the number of servers and clients
   */
  constructor(runs: readonly (readonly Draft[])[], hosts: number, faultPhaseUs: number) {
    this.#runs = runs.map((drafts) => drafts.toSorted((a, b) => earliestUs(a.when) - earliestUs(b.when)));
    this.#hosts = [...Array(hosts).keys()];
    for (const drafts of this.#runs) {
      this.#measure(drafts, faultPhaseUs);
      this.#measureTurns(drafts);
    }
  }

  /** Infinity if the class was never drawn. */
  earliestStartUs({ fault }: Draft): number {
    return this.#classes.get(fault)?.startUs.least ?? Infinity;
  }

  /**
   * The least time from the start of one episode to that of a later one. It always includes the whole length
   * of the first, because that keeps any limit on overlaps, such as `downMax: 2`, without counting them.
   * @returns Infinity if no run had both classes in this order
   */
  leastDistanceUs(earlier: Draft, later: Draft): number {
    const own = this.#classes.get(later.fault);
    const hit = this.#hostsOf(earlier);
    const sharesHost = 'hosts' in later.target && later.target.hosts.some((host) => hit.includes(host));
    const seen = (sharesHost ? own?.afterOnSameHost : own?.after)?.get(earlier.fault);
    return seen?.leastAfter(earlier) ?? Infinity;
  }

  /** Infinity if the class was never drawn. */
  leastLastedUs({ fault }: Draft): number {
    return this.#classes.get(fault)?.lastedUs.least ?? Infinity;
  }

  /**
   * Whether the episode fits this turn. The first deployment of a service always brings its second version,
   * so the deployment of the third cannot come first.
   */
  fitsTurn({ args }: Draft, turn: string): boolean {
    return [...(this.#turns.get(turn) ?? [])].every(
      ([name, values]) =>
        values.length < RUNS_FOR_A_RULE || values.includes(args[name] as number) || new Set(values).size > 1,
    );
  }

  /** If the class was never drawn, the least is Infinity and the most is -Infinity. */
  durationsUs({ fault }: Draft): { readonly least: number; readonly most: number } {
    return this.#classes.get(fault)?.durationUs ?? new Extent();
  }

  /** Whether its class has hit and spared these hosts, and as many of them. */
  hasDrawnHostsOf({ fault, target, args }: Draft): boolean {
    const lists = this.#classes.get(fault)?.lists;
    if (lists === undefined) return false;
    return [...lists].every(([name, { hosts, length }]) => {
      const list = name === TARGET ? ('hosts' in target ? target.hosts : null) : (args[name] ?? []);
      if (list === null || typeof list === 'number') return true;
      return length.has(list.length) && list.every((host) => hosts.has(host));
    });
  }

  mayHit(host: number): boolean {
    return [...this.#classes.values()].some(({ lists }) => lists.get(TARGET)?.hosts.has(host) === true);
  }

  get hostsHitAtOnceMax(): number {
    return max(this.#runs, hostsHitAtOnce) ?? 0;
  }

  /** @param drafts in the order of their starts */
  #measure(drafts: readonly Draft[], faultPhaseUs: number): void {
    /** By class and host. */
    const latest = new Map<string, { all?: Span; readonly onHost: Span[] }>();
    for (const draft of drafts) {
      const own = this.#classes.getOrInsertComputed(draft.fault, () => new ClassLimits());
      const startUs = earliestUs(draft.when);
      const hosts = this.#hostsOf(draft);
      own.startUs.add(startUs);
      own.durationUs.add(draft.durationUs);
      own.lastedUs.add(Math.min(draft.durationUs, faultPhaseUs - startUs));
      this.#measureLists(own, draft);
      for (const [fault, { all, onHost }] of latest) {
        if (all !== undefined) own.after.getOrInsertComputed(fault, () => new Distance()).add(all, startUs);
        for (const earlier of hosts.flatMap((host) => onHost[host] ?? []))
          own.afterOnSameHost.getOrInsertComputed(fault, () => new Distance()).add(earlier, startUs);
      }
      const span = { startUs, endUs: startUs + draft.durationUs };
      const ofClass = latest.getOrInsertComputed(draft.fault, () => ({ onHost: [] }));
      ofClass.all = joined(ofClass.all, span);
      for (const host of hosts) ofClass.onHost[host] = joined(ofClass.onHost[host], span);
      for (const kind of observationsAwaited(draft)) this.awaited.add(kind);
    }
  }

  #measureTurns(drafts: readonly Draft[]): void {
    for (const [{ args = {} }, turn] of turnsOf(drafts)) {
      const byName = this.#turns.getOrInsertComputed(turn, () => new Map<string, number[]>());
      for (const [name, value] of Object.entries(args))
        if (typeof value === 'number') byName.getOrInsertComputed(name, () => []).push(value);
    }
  }

  /** A target that is chosen during the run may be any host that it is not kept from. */
  #hostsOf({ when, target }: Draft): readonly number[] {
    if ('hosts' in target) return target.hosts;
    const listened = 'match' in when ? when.match.host : undefined;
    return target.among ?? (listened === undefined ? this.#hosts : [listened]);
  }

  #measureLists({ lists }: ClassLimits, draft: Draft): void {
    const { target, args = {} } = draft;
    const add = (name: string, hosts: readonly number[], length: number): void => {
      const seen = lists.getOrInsertComputed(name, () => ({
        hosts: new Set<number>(),
        length: new Extent(),
      }));
      for (const host of hosts) seen.hosts.add(host);
      seen.length.add(length);
    };
    add(TARGET, this.#hostsOf(draft), 'hosts' in target ? target.hosts.length : 1);
    for (const [name, list] of Object.entries(args)) if (Array.isArray(list)) add(name, list, list.length);
  }
}

/** Names the turn of each episode, such as "the second deployment of these hosts". */
export function turnsOf<D extends Draft>(drafts: readonly D[]): ReadonlyMap<D, string> {
  const counts = new Map<string, number>();
  const inOrder = drafts.toSorted((a, b) => earliestUs(a.when) - earliestUs(b.when));
  return new Map(
    inOrder.map((draft) => {
      const series = `${draft.fault} ${JSON.stringify(draft.target)}`;
      const nth = (counts.get(series) ?? 0) + 1;
      counts.set(series, nth);
      return [draft, `${series} ${nth}`];
    }),
  );
}

/** The kinds of observation that start or end the episode. */
export function observationsAwaited({ when, until }: Draft): readonly string[] {
  const start = 'match' in when && when.match.on === 'observation' ? when.match.kind : undefined;
  return [start, until].filter((kind) => kind !== undefined);
}

/** The most hosts that these episodes hit at any instant. A target that is not yet chosen is one host. */
export function hostsHitAtOnce(drafts: readonly Draft[]): number {
  const countAt = (atUs: number): number =>
    sum(drafts, ({ when, durationUs, target }) => {
      const isActive = earliestUs(when) <= atUs && atUs < earliestUs(when) + durationUs;
      return isActive ? ('hosts' in target ? target.hosts.length : 1) : 0;
    });
  return max(new Set(drafts.map(({ when }) => earliestUs(when))), countAt) ?? 0;
}
