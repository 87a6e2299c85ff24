/**
 * The life of fault episodes: wait for an instant or a trigger, choose the hosts, start, tick, end.
 *
 * A trigger counts events that match its pattern, and starts its episode at the nth. The results of triggers
 * and selectors are recorded, and a replay uses them: the same hosts, at the same instant. If the trigger
 * fires at that instant again, the start keeps its place among the instant's events, and the hash is the
 * same. If it does not, because the code has changed, the fault starts after them. A trigger on requests
 * or places needs no record: it finds its event again, also in changed code.
 */
import type { Observation, Random } from '../../core/ports.ts';
import { defined } from '../../core/assert.ts';
import type { Effects } from './effects.ts';
import { EpisodeControl } from './effects.ts';
import { FAULT_END, FAULT_PINNED, FAULT_START, FAULT_TICK } from '../events.ts';
import type { Fault, FaultControl, Selectors } from './faults.ts';
import type { Members } from '../members.ts';
import { linksCut, restCutOff } from './nemesis/partitions.ts';
import { hostName } from '../plan.ts';
import type { Episode, Pattern, Resolution, WorldPlan } from '../plan.ts';
import type { Streams } from '../random/random.ts';
import { leavesEnough } from '../readiness.ts';
import type { Scheduler } from '../scheduler.ts';
import { waitsForPlace, type Stalls } from './stalls.ts';
import { Touch } from './touches.ts';
import { matchesRequest, type AnsweredRequest } from './request-match.ts';
import {
  allowedHosts,
  kindOfNote,
  MATCHED,
  mayHitRequest,
  REQUEST,
  SERVER,
  waitsForRequest,
} from './targets.ts';

type State = 'waiting' | 'set-off' | 'active' | 'over';

class Running {
  readonly place: number;
  readonly episode: Episode;
  /** A round gets its effects when it begins. */
  fault: Fault;
  readonly pinned: Resolution | null;
  state: State = 'waiting';
  matches = 0;
  /** The host whose event fired the trigger; −1 for none. */
  matched = -1;
  request: AnsweredRequest | null = null;
  hosts: readonly number[] = [];
  control: FaultControl | null = null;
  readonly touch = new Touch();

  constructor(place: number, episode: Episode, fault: Fault, pinned: Resolution | null) {
    this.place = place;
    this.episode = episode;
    this.fault = fault;
    this.pinned = pinned;
  }
}

/** A waiting trigger, with its numbers. */
interface Trigger {
  readonly running: Running;
  readonly match: Pattern;
  readonly nth: number;
  readonly afterUs: number;
  readonly delayUs: number;
}

/** Receives what episodes do, as observations of a host. */
export type Announce = (host: number, observation: Observation) => void;

export class Episodes {
  /**
   * Results of triggers and selectors, in order. No hosts: there was no result, and a replay keeps that too.
   */
  readonly resolutions: Resolution[] = [];
  /** Episodes started, by fault; every fault of the scenario is included. */
  readonly fired = Object.create(null) as Record<string, number>;
  /**
   * When triggers begin to count sends, fsyncs and observations; Infinity for never. Checked before every
   * call, so that inactive triggers cost nothing.
   */
  sendsCountFromUs = Infinity;
  fsyncsCountFromUs = Infinity;
  observationsCountFromUs = Infinity;
  /** While it is set, an episode that is due comes to nothing. */
  isPaused = false;
  /** The triggers that wait for an SQL statement, by ascending `afterUs` (`statement-triggers.ts`). */
  readonly onStatements: Trigger[] = [];

  private readonly plan: WorldPlan;
  private readonly streams: Streams;
  private readonly scheduler: Scheduler;
  private readonly effects: Effects;
  private readonly selectors: Selectors | undefined;
  private readonly members: Members;
  private readonly stalls: Stalls;
  private readonly announce: Announce;
  /** By fault: how many servers may be down or not ready once it has struck. */
  private readonly awayMax: ReadonlyMap<string, number>;
  private readonly all: Running[] = [];
  /** Stopped on the healed quorum, still active elsewhere. */
  private lingering: Running[] = [];
  /** Each list by ascending `afterUs`. */
  private readonly onSends: Trigger[] = [];
  private readonly onRenames: Trigger[] = [];
  private readonly onFsyncs: Trigger[] = [];
  private readonly onRequests: Trigger[] = [];
  private readonly onObservations = new Map<string, Trigger[]>();
  /** The episodes with `until` that have been set off or have started. */
  private readonly ending = new Set<Running>();
  /** The hosts that note their elections or votes, each with that kind. Their messages would count twice. */
  private readonly noting = new Set<string>();

  /** @throws Error if the plan names an unknown fault */
  constructor(
    plan: WorldPlan,
    faults: readonly Fault[],
    selectors: Selectors | undefined,
    resolutions: readonly Resolution[],
    streams: Streams,
    scheduler: Scheduler,
    effects: Effects,
    members: Members,
    stalls: Stalls,
    announce: Announce,
    awayMax: ReadonlyMap<string, number> = new Map(),
  ) {
    this.awayMax = awayMax;
    this.members = members;
    this.plan = plan;
    this.streams = streams;
    this.scheduler = scheduler;
    this.effects = effects;
    this.selectors = selectors;
    this.announce = announce;
    this.stalls = stalls;
    const byId = new Map<string, Fault>();
    for (const fault of faults) {
      byId.set(fault.id, fault);
      this.fired[fault.id] = 0;
    }
    const pins = new Map<number, Resolution>();
    for (const resolution of resolutions) pins.set(resolution.episode, resolution);
    plan.episodes.forEach((episode, place) => {
      const fault = byId.get(episode.fault);
      if (fault === undefined) {
        throw new Error(
          `episode ${episode.id} names the fault ${JSON.stringify(episode.fault)}; known here: ${[...byId.keys()].join(', ') || 'none'}`,
        );
      }
      const pinned =
        waitsForRequest(episode) || waitsForPlace(episode) ? null : (pins.get(episode.id) ?? null);
      const running = new Running(place, episode, fault, pinned);
      this.all.push(running);
      this.await(running);
    });
    this.refresh();
  }

  /** Episodes that had an effect, by fault. */
  get touched(): Readonly<Record<string, number>> {
    const touched = Object.create(null) as Record<string, number>;
    for (const name of Object.keys(this.fired)) touched[name] = 0;
    for (const { fault, touch } of this.all)
      if (touch.happened) touched[fault.id] = defined(touched[fault.id], 'each fault has a count') + 1;
    return touched;
  }

  sent(host: number, nowUs: number, message?: unknown): void {
    this.count(this.onSends, host, nowUs, (message as { readonly type?: unknown } | null | undefined)?.type);
  }

  fsyncStarted(host: number, nowUs: number): void {
    this.count(this.onFsyncs, host, nowUs);
  }

  renamed(host: number, nowUs: number): void {
    this.count(this.onRenames, host, nowUs);
  }

  /** @param name that of a note */
  observed(observation: Observation, host: number, nowUs: number, kind = observation.kind): void {
    const isNote = kind === 'recorded';
    this.heard(kind, host, nowUs, isNote ? (observation as { name?: unknown }).name : undefined);
    const meant = isNote || kind === 'raftSent' ? kindOfNote(observation) : undefined;
    if (meant !== undefined) this.meant(meant, isNote, host, nowUs);
  }

  private heard(kind: string, host: number, nowUs: number, name?: unknown): void {
    if (this.ending.size > 0 && host < this.plan.servers) this.endThoseUntil(kind, nowUs);
    const triggers = this.onObservations.get(kind);
    if (triggers !== undefined) this.count(triggers, host, nowUs, name);
  }

  /** A note or a message of a program stands for an observation of this kind. */
  private meant(kind: string, isNote: boolean, host: number, nowUs: number): void {
    if (isNote) this.noting.add(`${host} ${kind}`);
    if (isNote || !this.noting.has(`${host} ${kind}`)) this.heard(kind, host, nowUs);
  }

  /** Lets a trigger that waits for a request count from now on. */
  arm(episode: number, nowUs: number): void {
    const trigger = this.drop(episode);
    if (trigger === undefined) return;
    insert(this.listOf(trigger.match, trigger.running.episode), { ...trigger, afterUs: nowUs });
  }

  /** Takes away a trigger that waits for a request. */
  drop(episode: number): Trigger | undefined {
    for (const list of [this.onRequests, this.onStatements]) {
      const at = list.findIndex(({ running }) => running.episode.id === episode);
      if (at >= 0) return list.splice(at, 1)[0];
    }
    return undefined;
  }

  /** A request fires at most one trigger, because the first fault on its response would hide the others. */
  answered(request: AnsweredRequest, nowUs: number): void {
    this.fireOne(this.onRequests, request, nowUs, (match) => matchesRequest(match, request));
  }

  /** Starts a round in the next event. It has no time, hosts or effects until then. */
  beginRound(place: number, host: number, effects: Fault, nowUs: number): void {
    const running = this.all[place] as Running;
    running.fault = effects;
    this.setOff(running, host, nowUs);
  }

  endRound(place: number, nowUs: number): void {
    this.scheduler.schedule(nowUs, FAULT_END, 0, place, 0, null);
  }

  /** The hosts of an episode by its index, once it has started. */
  hostsOf(place: number): readonly number[] {
    return (this.all[place] as Running).hosts;
  }

  /** Whether a fault that is in force has this host among its targets. */
  isAimedAt(host: number): boolean {
    return this.all.some(({ state, hosts }) => state === 'active' && hosts.includes(host));
  }

  /** The id of an episode by its index, for traces. */
  nameOf(place: number): string {
    const running = this.all[place] as Running;
    return `${running.episode.fault} ${running.episode.id} on ${running.hosts.map((host) => hostName(host, this.plan)).join(', ') || 'no host'}`;
  }

  /**
   * Whether a queue entry still has something to do; checked before it becomes an event. For a start, this
   * chooses the hosts, and if a selector finds none, the episode ends here.
   */
  concerns(kind: number, place: number, nowUs: number): boolean {
    const running = this.all[place] as Running;
    if (kind === FAULT_END) return running.state === 'active';
    if (kind === FAULT_TICK) return running.state === 'active' && running.fault.tick !== undefined;
    // The recorded instant of a trigger that has fired by itself.
    if (kind === FAULT_PINNED && running.state !== 'waiting') return false;
    if (running.state !== 'waiting' && running.state !== 'set-off') return false;
    running.hosts = running.pinned?.hosts ?? allowedHosts(running.episode.target, this.resolve(running));
    if (this.isPaused || !this.mayStrike(running)) running.hosts = [];
    if (running.hosts.length === 0) {
      running.state = 'over';
      this.cameToNothing(running, nowUs);
    }
    return running.hosts.length > 0;
  }

  /** A plan cannot know for how long a server will recover, so the limit of a crash is also checked here. */
  private mayStrike({ fault, hosts }: Running): boolean {
    const awayMax = this.awayMax.get(fault.id);
    if (awayMax === undefined) return true;
    const servers = this.effects.hosts.slice(0, this.plan.servers);
    return !servers.some(({ tellsReadiness }) => tellsReadiness) || leavesEnough(servers, hosts, awayMax);
  }

  /** The episode starts on the hosts that `concerns` chose. */
  start(place: number, nowUs: number): void {
    const running = this.all[place] as Running;
    const { episode, fault, hosts } = running;
    running.state = 'active';
    this.awaitEnd(running);
    const { touch } = running;
    const random = this.streams.of(`0/fault/${episode.id}`);
    const damages = fault.damages === true;
    const control = new EpisodeControl(this.effects, this.plan.servers, random, touch, damages);
    control.request = running.request;
    // With `control.endEarly = () => …`, V8 would create the function in the old generation, where it keeps
    // the whole world alive until the next full collection. That costs a tenth of a campaign's time.
    const endEarly = (): void => this.scheduler.schedule(control.nowUs(), FAULT_END, 0, place, 0, null);
    control.endEarly = endEarly;
    running.control = control;
    this.fired[fault.id] = (this.fired[fault.id] ?? 0) + 1;
    if ('match' in episode.when || 'select' in episode.target) {
      this.resolutions.push({ episode: episode.id, atUs: nowUs, hosts: [...hosts] });
    }
    const started = { kind: 'faultStarted', episode: episode.id, fault: fault.id, targets: hosts };
    this.announce(hosts[0] as number, started);
    fault.start(control, hosts, episode);
    // Effects of faults that work by other means cannot be observed. Cutting off the rest always counts.
    const isUnseen = !control.hasActed && linksCut(fault, hosts, episode, control.hosts) === null;
    if (isUnseen || fault === restCutOff) touch.happened = true;
    this.scheduler.schedule(nowUs + episode.durationUs, FAULT_END, 0, place, 0, null);
    this.scheduleTick(running, 1, nowUs);
  }

  end(place: number): void {
    const running = this.all[place] as Running;
    this.undo(running);
    this.emitEnd(running);
  }

  tick(place: number, n: number, nowUs: number): void {
    const running = this.all[place] as Running;
    const { control, fault } = running;
    if (control === null || fault.tick === undefined) return;
    fault.tick(control, running.hosts, running.episode, n);
    this.scheduleTick(running, n + 1, nowUs);
  }

  /** Ends the active episodes. No other starts while `isPaused` stays set. */
  pause(): void {
    this.isPaused = true;
    for (const { state, place } of this.all) if (state === 'active') this.end(place);
  }

  /**
   * Healing: nothing starts any more, and active episodes stop. An episode has ended when all its hosts are
   * healed.
   * @param healed the hosts that recover
   */
  endAll(healed: readonly number[], nowUs: number): void {
    const isHealed = (running: Running): boolean => running.hosts.every((host) => healed.includes(host));
    const still = this.lingering.filter((running) => !isHealed(running));
    for (const running of this.lingering) if (isHealed(running)) this.emitEnd(running);
    for (const running of this.all) {
      if (running.state === 'waiting' || running.state === 'set-off') this.cameToNothing(running, nowUs);
      if (running.state === 'active') {
        this.undo(running);
        if (isHealed(running)) this.emitEnd(running);
        else still.push(running);
      }
      running.state = 'over';
    }
    this.lingering = still;
    this.onSends.length = 0;
    this.onFsyncs.length = 0;
    this.onRenames.length = 0;
    this.onRequests.length = 0;
    this.onStatements.length = 0;
    this.onObservations.clear();
    this.ending.clear();
    this.refresh();
  }

  /**
   * The trigger did not fire, or the selector found no host. It may be different after a change of the code.
   */
  private cameToNothing({ episode }: Running, nowUs: number): void {
    if ('match' in episode.when || 'select' in episode.target) {
      this.resolutions.push({ episode: episode.id, atUs: nowUs, hosts: [] });
    }
  }

  private await(running: Running): void {
    const { when } = running.episode;
    if (running.fault.beginsAtSteps === true) return;
    if ('atUs' in when) return this.scheduler.schedule(when.atUs, FAULT_START, 0, running.place, 0, null);
    if (running.pinned !== null) {
      this.scheduler.scheduleLast(running.pinned.atUs, FAULT_PINNED, 0, running.place, 0, null);
    }
    const { match, nth, afterUs, delayUs } = when;
    const { episode } = running;
    if (waitsForPlace(episode))
      this.stalls.add({ episode, match, afterUs, start: (host) => this.startsStall(running, host) });
    else insert(this.listOf(match, episode), { running, match, nth, afterUs, delayUs });
  }

  private startsStall(running: Running, host: number): boolean {
    const { target } = running.episode;
    const isTarget =
      'hosts' in target ? target.hosts.includes(host) : allowedHosts(target, [host]).length > 0;
    if (this.isPaused || running.state !== 'waiting' || !isTarget) return false;
    this.setOff(running, host, this.effects.life.nowUs());
    return true;
  }

  private listOf(pattern: Pattern, episode: Episode): Trigger[] {
    if (pattern.on === 'send') return this.onSends;
    if (pattern.on === 'fsync') return this.onFsyncs;
    if (pattern.on === 'rename') return this.onRenames;
    if (pattern.on === 'request') return this.onRequests;
    if (pattern.on === 'statement') return this.onStatements;
    const { kind } = pattern;
    if (kind === undefined) {
      throw new Error(
        `the trigger of episode ${episode.id} waits for an observation but names no kind of it`,
      );
    }
    const known = this.onObservations.get(kind);
    if (known !== undefined) return known;
    const list: Trigger[] = [];
    this.onObservations.set(kind, list);
    return list;
  }

  private count(triggers: Trigger[], host: number, nowUs: number, messageType?: unknown): void {
    for (let i = 0; i < triggers.length;) {
      const trigger = triggers[i] as Trigger;
      if (trigger.afterUs > nowUs) return;
      const fits = trigger.match.host === undefined ? host < this.plan.servers : host === trigger.match.host;
      const { type = messageType } = trigger.match;
      if (!fits || type !== messageType) {
        i += 1;
        continue;
      }
      const { running } = trigger;
      running.matches += 1;
      if (running.matches < trigger.nth) {
        i += 1;
        continue;
      }
      triggers.splice(i, 1);
      this.refresh();
      this.setOff(running, host, nowUs + trigger.delayUs);
    }
  }

  /** Counts a request for the triggers of a list that it fits, and fires the first that is then due. */
  fireOne(
    triggers: Trigger[],
    request: AnsweredRequest,
    nowUs: number,
    fits: (match: Pattern) => boolean,
  ): void {
    const at = triggers.findIndex(
      ({ afterUs, match, running, nth }) =>
        afterUs <= nowUs &&
        fits(match) &&
        mayHitRequest(running.episode.target, request) &&
        (running.matches += 1) >= nth,
    );
    if (at < 0) return;
    const { running, delayUs } = defined(triggers.splice(at, 1)[0], 'the trigger was just found');
    running.request = request;
    this.setOff(running, request.sender, nowUs + delayUs);
  }

  private setOff(running: Running, host: number, atUs: number): void {
    if (running.state !== 'waiting') return;
    if (running.pinned !== null && running.pinned.atUs !== atUs) return;
    running.state = 'set-off';
    running.matched = host;
    this.scheduler.schedule(atUs, FAULT_START, 0, running.place, 0, null);
    this.awaitEnd(running);
  }

  private awaitEnd(running: Running): void {
    if (running.episode.until === undefined) return;
    this.ending.add(running);
    this.refresh();
  }

  private endThoseUntil(kind: string, nowUs: number): void {
    for (const running of this.ending) {
      if (running.episode.until !== kind) continue;
      this.ending.delete(running);
      if (running.state === 'set-off') {
        running.state = 'over';
        this.cameToNothing(running, nowUs);
      } else if (running.state === 'active') {
        // A microsecond later, the end has the same place among the events as that of a planned duration.
        const endUs = nowUs + 1;
        this.scheduler.schedule(endUs, FAULT_END, 0, running.place, 0, null);
        const at = this.resolutions.findLastIndex(({ episode }) => episode === running.episode.id);
        if (at >= 0) this.resolutions[at] = { ...defined(this.resolutions[at], 'it was just found'), endUs };
      }
    }
  }

  private resolve(running: Running): readonly number[] {
    const { target, id } = running.episode;
    // The plan cannot know which host the selector will choose.
    if (running.fault === restCutOff) return this.members.rest();
    if (running.fault.beginsAtSteps === true) return [running.matched];
    if ('hosts' in target) return target.hosts;
    if (target.select === MATCHED) return running.matched === -1 ? [] : [running.matched];
    const { request } = running;
    if (target.select === SERVER) return request === null ? [] : [request.server];
    if (target.select === REQUEST) return request === null ? [] : [request.sender, request.server];
    if (this.selectors === undefined) {
      throw new Error(
        `episode ${id} aims at ${JSON.stringify(target.select)}, but the system brings no selectors`,
      );
    }
    const random: Random = this.streams.of(`0/target/${id}`);
    return this.selectors.resolve(target.select, random, this.plan);
  }

  private undo(running: Running): void {
    const { control, fault, episode, hosts } = running;
    running.state = 'over';
    // The end of a fault (a restart of what had failed) is not one of its effects.
    running.touch.isOver = true;
    if (control !== null) fault.stop(control, hosts, episode);
  }

  private emitEnd({ hosts, episode, fault }: Running): void {
    this.announce(hosts[0] as number, { kind: 'faultEnded', episode: episode.id, fault: fault.id });
  }

  private scheduleTick(running: Running, n: number, nowUs: number): void {
    const { tickEveryUs, tick } = running.fault;
    if (tickEveryUs === undefined || tick === undefined) return;
    this.scheduler.schedule(nowUs + Math.max(1, tickEveryUs), FAULT_TICK, 0, running.place, n, null);
  }

  private refresh(): void {
    this.sendsCountFromUs = firstAfterUs(this.onSends);
    this.fsyncsCountFromUs = firstAfterUs(this.onFsyncs);
    const triggersFromUs = Math.min(...[...this.onObservations.values()].map(firstAfterUs));
    this.observationsCountFromUs = this.ending.size > 0 ? 0 : triggersFromUs;
  }
}

function insert(triggers: Trigger[], trigger: Trigger): void {
  triggers.splice(triggers.findLastIndex(({ afterUs }) => afterUs <= trigger.afterUs) + 1, 0, trigger);
}

/** When the first of a list's triggers begins to count. */
function firstAfterUs(triggers: readonly Trigger[]): number {
  return triggers[0]?.afterUs ?? Infinity;
}
