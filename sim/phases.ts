/** Handles the events of the plan itself: those of its faults, its pauses, and the two healings. */
import { mixed } from './digest.ts';
import {
  FAULT_END,
  FAULT_PINNED,
  FAULT_START,
  FAULT_TICK,
  HEAL_ALL,
  HEAL_QUORUM,
  PAUSE_BEGIN,
  PAUSE_END,
} from './events.ts';
import type { Effects } from './faults/effects.ts';
import type { Members } from './members.ts';
import type { Scheduler } from './scheduler.ts';
import type { World } from './world.ts';

export class Phases {
  /** Whether the last phase has begun, in which all hosts are healthy. */
  isHealed = false;
  readonly #world: World;
  readonly #effects: Effects;
  readonly #members: Members;

  constructor(world: World, effects: Effects, members: Members, scheduler: Scheduler) {
    this.#world = world;
    this.#effects = effects;
    this.#members = members;
    const { faultPhaseUs, quorumUs, allUs, pausesUs = [] } = world.plan.phases;
    for (const atUs of pausesUs)
      if (atUs < faultPhaseUs) scheduler.schedule(atUs, PAUSE_BEGIN, 0, 0, 0, null);
    if (quorumUs > 0) scheduler.schedule(faultPhaseUs, HEAL_QUORUM, 0, 0, 0, null);
    if (allUs > 0) scheduler.schedule(faultPhaseUs + quorumUs, HEAL_ALL, 0, 0, 0, null);
  }

  /** Handles an entry of the queue, unless it is out of date. */
  dispatch(kind: number, place: number, n: number): void {
    if (kind === HEAL_QUORUM || kind === HEAL_ALL) return this.#heal(kind);
    if (kind === PAUSE_BEGIN || kind === PAUSE_END) return this.#setPaused(kind === PAUSE_BEGIN);
    const { episodes, nowUs } = this.#world;
    if (!episodes.concerns(kind, place, nowUs)) return;
    this.#world.begin(0, kind === FAULT_PINNED ? FAULT_START : kind, mixed(place, n));
    switch (kind) {
      case FAULT_START:
      case FAULT_PINNED:
        return episodes.start(place, nowUs);
      case FAULT_END:
        return episodes.end(place);
      case FAULT_TICK:
        return episodes.tick(place, n, nowUs);
      default:
        throw new Error(`the queue holds an entry of an unknown kind ${kind}`);
    }
  }

  #heal(kind: number): void {
    const world = this.#world;
    const effects = this.#effects;
    world.begin(0, kind, 0);
    const quorumOnly = kind === HEAL_QUORUM;
    const hosts = quorumOnly ? this.#members.quorum() : world.hosts.map(({ id }) => id);
    effects.limitTo(quorumOnly ? hosts : null);
    world.episodes.endAll(hosts, world.nowUs);
    effects.limitTo(null);
    effects.heal(hosts);
    this.isHealed ||= !quorumOnly;
    world.observe(effects.host(0), { kind: 'healed', phase: quorumOnly ? 'quorum' : 'all', hosts });
  }

  /** A pause that is due while the last one goes on is left out. */
  #setPaused(isPaused: boolean): void {
    const world = this.#world;
    if (world.episodes.isPaused === isPaused) return;
    world.begin(0, isPaused ? PAUSE_BEGIN : PAUSE_END, 0);
    if (isPaused) {
      world.episodes.pause();
      this.#effects.heal(world.hosts.map(({ id }) => id));
    } else world.episodes.isPaused = false;
    world.observe(this.#effects.host(0), { kind: isPaused ? 'pauseBegan' : 'pauseEnded' });
  }
}
