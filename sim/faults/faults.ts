/**
 * A fault class: how its episodes are drawn into a plan, and what starting and stopping one does to the
 * world. The built-in classes are in `nemesis/`, one file for each resource. Scenarios can bring their own,
 * because the world runs any object of this type.
 */
import type { FaultExcuse } from '../../core/fault-excuse.ts';
import type { ProcessHit } from '../../core/process-hit.ts';
import type { CallToRepeat, Random } from '../../core/ports.ts';
import type { DamageKind } from '../disk/damage.ts';
import type { IoErrors } from '../disk/io-faults.ts';
import type { DelaySpec, Episode, NetworkPlan, WorldPlan } from '../plan.ts';
import type { AnsweredRequest } from './request-match.ts';
import type { ConnectionFacts } from '../streams/connection-faults.ts';
import type { Deployment } from '../supervisor.ts';

import type { NetworkFault } from '../streams/lan.ts';

export type { ConnectionFacts, NetworkFault };

/** An episode before it has a number. */
export type EpisodeDraft = Omit<Episode, 'id' | 'fault'>;

/** The same, with the id of its fault. */
export type Draft = Omit<Episode, 'id'>;

/** A service of ordinary programs. */
export interface ServiceFacts {
  readonly name: string;
  /** The hosts of the service's replicas, in order. */
  readonly hosts: readonly number[];
  /** `program`: the user's own. Else the name of the function that made the built-in server: `stub` … */
  readonly kind: string;
  /** Other servers know it by its address, so faults move it only if they are told to. */
  readonly hasFixedAddress?: boolean;
  /** The service's `run` and its `versions`, as the scenario spells them. */
  readonly versions?: readonly string[];
  /** The service's own time from SIGTERM to SIGKILL. */
  readonly graceMs?: number;
  /** The first file of a user's program, from the folder of its project: `src/shop.ts`. @internal */
  readonly entry?: string;
  /** A job of the set-up runs this program until it listens. @internal */
  readonly isInSetUp?: boolean;
  /** It is a user's program with `restartMs`. @internal */
  readonly isRestarted?: boolean;
  /** Its program is written in Go. @internal */
  readonly isGo?: boolean;
  /** It has `joinsAfterMs`. @internal */
  readonly joins?: boolean;
}

/** The facts and tools for drawing the episodes of a fault class. */
export interface DrawContext {
  readonly servers: number;
  readonly clients: number;
  /** The length of the fault phase. Episodes start before this instant. */
  readonly faultPhaseUs: number;
  /** Each fault class and position in the scenario has its own stream. */
  readonly random: Random;
  /** Servers whose durable data may be damaged; empty if no fault of the scenario damages any. */
  readonly atlas: readonly number[];
  /** Absent unless the system is one of `services()`. */
  readonly services?: readonly ServiceFacts[] | undefined;
  /** For a nemesis whose seeds take turns. @internal */
  readonly seed?: number;
}

/**
 * The actions of a fault on the world. Cuts, pauses, crashes and changes of links are *counted*: a link
 * that two episodes cut works again when both have ended. Times are virtual.
 */
export interface FaultControl {
  readonly servers: number;
  readonly hosts: number;
  nowUs(): number;
  /** Random numbers of this episode. */
  readonly random: Random;
  /** The request that has fired the episode's trigger, if it waited for one. */
  readonly request: AnsweredRequest | null;
  /**
   * Lets a client host send a call again.
   * @param which `next`: its next call goes out twice. `unknown`: the next call that ends with an unknown
   *   result is repeated. A number: the call with this id is repeated now
   */
  repeatCall(host: number, which: CallToRepeat): void;
  /** The statement that has fired the episode's trigger stands still, or goes on. @internal */
  holdStatement?(on: boolean): void;
  /** Cuts the one-way link. Messages in flight still arrive. */
  cut(from: number, to: number): void;
  mend(from: number, to: number): void;
  /**
   * Adds to the loss, duplication, reordering (ppm) and delay (µs) of a one-way link. Call it with negated
   * numbers to undo that.
   */
  degradeLink(from: number, to: number, change: LinkQuality): void;
  /**
   * Takes a host down. `power` false: only the process dies, and the page cache survives. `power` true: a
   * power cut, which loses or tears unsynced data.
   */
  crash(host: number, power: boolean): void;
  /** Restarts a host with the next boot number, once no episode keeps it down. */
  restart(host: number): void;
  /**
   * Kills one child process of the host's program with SIGKILL, chosen at random. Does nothing if there is
   * none.
   */
  killChild(host: number): void;
  /**
   * Lets a browser tab close its page. A crash must follow.
   * @returns false if a process runs there that is no tab
   * @internal
   */
  unload?(host: number): boolean;
  /** Hits one of the workers that share a host in a report card. The effect ends by itself. @internal */
  hitProcess?(host: number, hit: ProcessHit): void;
  /**
   * Replaces the programs of these hosts, one after another. The episode ends when the last one is ready.
   * @internal
   */
  deploy?(hosts: readonly number[], deployment: Deployment): void;
  /** No further program gets SIGTERM from this episode. @internal */
  stopDeploying?(): void;
  /** Pauses the process, as a stop-the-world garbage collection does: inputs wait, clocks continue. */
  pause(host: number): void;
  resume(host: number): void;
  /** Adds to the drift of the monotonic clock from now on. The scenario's ρ limits the sum. */
  drift(host: number, deltaPpm: number): void;
  /** Until `endHiccups`, programs stand still for this long between two looks at their clock. @internal */
  hiccups?(host: number, us: number): void;
  /** @internal */
  endHiccups?(host: number): void;
  /** Moves the wall clock at once. */
  jumpWall(host: number, deltaUs: number): void;
  /**
   * Delays every fsync of this host that is in flight, or starts in the next `durationUs`, until that time is
   * over. Healing the host ends it.
   */
  stallFsync(host: number, durationUs: number): void;
  /** Makes fsyncs of this host fail. Each call with `true` needs one with `false`. */
  failFsyncs(host: number, on: boolean): void;
  /** Makes reads or writes of this host fail. Null ends what this episode has begun there. @internal */
  failIo?(host: number, errors: IoErrors | null): void;
  /** Reads, writes and fsyncs of this host hang for this long, at most until the healing. @internal */
  stallDisk?(host: number, durationUs: number): void;
  /**
   * Limits the free space on the disk until `freeSpace`. Of several limits, the least counts.
   * @param restarts whether the process is restarted if healing finds the disk still full (default: yes)
   */
  fillDisk(host: number, roomBytes: number, restarts?: boolean): void;
  freeSpace(host: number): void;
  /** Damages durable bytes. It has an effect only on hosts of the plan's atlas. */
  damage(host: number, how: DamageKind): void;
  /**
   * The established TCP connections of a host's programs, the oldest first. Loopback connections and silent
   * ones are left out. The next three do nothing to these, and return whether they found the connection.
   */
  connectionsOf(host: number): readonly ConnectionFacts[];
  /** Both ends get a reset. Data in flight is lost. */
  resetConnection(name: string): boolean;
  /**
   * Nothing reaches either program, as behind a slow proxy. TCP does not time out, and all arrives at the
   * release. Each call with `true` needs one with `false`.
   */
  holdConnection(name: string, on: boolean): boolean;
  /**
   * The connection carries nothing for good, also after healing, as when a NAT has forgotten it.
   * @param acknowledges TCP still gets acknowledgements, as from a stuck proxy, and so never gives up
   */
  silenceConnection(name: string, acknowledges?: boolean): boolean;
  /**
   * Disturbs the connections or lookups of a host's programs. Null ends what this episode has begun there.
   */
  disturb(host: number, fault: NetworkFault | null): void;
  /** Gives a host that is down another IP address. Nobody answers at the old one. */
  changeAddress(host: number): void;
}

/** Changes to the behaviour of a one-way link. Missing fields stay unchanged. */
export interface LinkQuality {
  readonly lossPpm?: number;
  readonly duplicationPpm?: number;
  readonly reorderPpm?: number;
  readonly delayUs?: number;
}

/** A fault class with its parameters. */
export interface Fault {
  /** The name in plans, reports and coverage: `crash`, `partition-one-way` … */
  readonly id: string;
  /** The effect in a sentence, for `stormglass list --all`. */
  readonly sentence?: string;
  /**
   * Whether it damages durable data on hosts of the atlas. If a plan damages more than a minority, properties
   * that assume `damage<=f` are switched off.
   */
  readonly damages?: boolean;
  /**
   * The failures of programs that `healthy()` accepts because of it. Default: `broken-connections`, which
   * excuses all errors.
   */
  readonly excuses?: FaultExcuse;
  /** Its episodes have no time. They are rounds, which the world starts at steps of servers. @internal */
  readonly beginsAtSteps?: true;
  /** If there are any, a round restarts only a server that one of these selectors names. @internal */
  readonly restartSelectors?: readonly string[];
  /** Draws the episodes of this class for a run. Absent if a nemesis draws for several classes. */
  draw?(context: DrawContext): readonly EpisodeDraft[];
  /** Starts an episode. `hosts` are the chosen targets. */
  start(control: FaultControl, hosts: readonly number[], episode: Episode): void;
  /** Ends an episode, also if healing ends it early. It must undo exactly what `start` did. */
  stop(control: FaultControl, hosts: readonly number[], episode: Episode): void;
  /**
   * While an episode is active, `tick` is called at this interval of virtual time, with `n` from 1 (flapping
   * links). Absent: never.
   */
  readonly tickEveryUs?: number;
  tick?(control: FaultControl, hosts: readonly number[], episode: Episode, n: number): void;
}

/**
 * Draws the episodes of several fault classes on one time line, such as random crashes and partitions. A
 * `Fault` that draws its own episodes does not need one.
 */
export interface Nemesis {
  /** The classes that it may draw. Each must occur in a campaign. */
  readonly faults: readonly Fault[];
  /** The episodes of a run. Each names one of `faults`. */
  drawEpisodes(context: DrawContext): readonly (EpisodeDraft & { readonly fault: string })[];
  /** How many servers may be down or not ready when one of its crashes has struck. Absent: all. @internal */
  awayMax?(servers: number): number;
  /** @internal */
  conditions?(seed: number): FaultConditions;
}

/**
 * The network and the disks that the faults of a seed need. The scenario's own settings come first.
 */
export interface FaultConditions {
  readonly network?: Partial<NetworkPlan>;
  readonly fsync?: DelaySpec;
}

/** The selectors of a scenario. They receive every observation through `observe`. */
export interface Selectors {
  /**
   * The hosts for a name such as `leader`; empty if there are none now. The result must depend only on the
   * observations so far, and on `random`.
   */
  resolve(name: string, random: Random, plan: WorldPlan): readonly number[];
}
