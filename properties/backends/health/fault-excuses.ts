/** Decides what the faults of a run excuse. Each fault says its kind, and its episode the amount. */
import type { FaultExcuse } from '../../../core/fault-excuse.ts';
import type { Handlers, ProgramsPlan, Watch, WatchContext } from '../../property.ts';
import { collectSilences, type Silence } from '../../programs/services/silences.ts';

/** The longest delay that is short. */
export const SHORT_US = 500_000;
/** After a long delay, backlogs, locks and open circuit breakers may last this long. */
const AFTER_US = 65_000_000;
/** A network that always loses more is a fault of its own. */
const USUAL_LOSS_PPM = 1_000;

/** The start-up lasts until a call has worked and other replicas have had this long, … */
const REPLICAS_US = 2_000_000;
/** … and no longer than this. */
const START_US = 65_000_000;

/** Whether the system was still starting then. @param workedUs when a call first worked */
export function isStarting(atUs: number, workedUs = Infinity): boolean {
  return atUs < Math.min(START_US, workedUs + REPLICAS_US);
}

interface Spell {
  /** A delay that is not short counts as `long-delay`. */
  readonly kind: FaultExcuse | 'long-delay';
  readonly targets: readonly number[];
  /** 0 unless it is a short delay. */
  readonly delayUs: number;
  readonly fromUs: number;
  toUs: number;
}

export class FaultExcuses implements Watch {
  readonly #plan: ProgramsPlan | undefined;
  /** The spells, by the ids of their episodes. */
  readonly #spells = new Map<number, Spell>();
  readonly #silenced: Silence[] = [];
  #hasBroken: boolean;
  #hasStubFailed = false;
  #upsetUntilUs = -Infinity;

  constructor(plan: ProgramsPlan | undefined) {
    this.#plan = plan;
    this.#hasBroken =
      plan === undefined || plan.network.lossPpm > USUAL_LOSS_PPM || plan.network.delay.maxUs > SHORT_US;
  }

  static of(context: WatchContext): FaultExcuses {
    return context.shared('fault-excuses', () => new FaultExcuses(context.programs));
  }

  readonly on: Handlers = {
    faultStarted: ({ episode, fault, targets }, { at }) => {
      const spell = { ...this.#classify(episode, fault), targets, fromUs: at, toUs: Infinity };
      this.#spells.set(episode, spell);
      this.#hasBroken ||= spell.kind === 'broken-connections' || spell.kind === 'restarts';
    },
    faultEnded: ({ episode }, { at }) => {
      const spell = this.#spells.get(episode);
      if (spell !== undefined) spell.toUs = at;
    },
    ...collectSilences(this.#silenced),
    // A program that ends closes its connections, as in a crash. A script that has done its work does not.
    exited: ({ code, restarts }) => (this.#hasBroken ||= code !== 0 || restarts === true),
    threw: () => (this.#hasBroken = true),
    stubFailed: (_, { at }) => {
      this.#hasStubFailed = true;
      this.upset(at);
    },
  };

  /** Something has happened that may fail calls for a while. */
  upset(atUs: number): void {
    this.#upsetUntilUs = atUs + AFTER_US;
  }

  /** Whether only short delays can have touched what began at this time and ends now. */
  isMildSince(fromUs: number): boolean {
    if (this.#hasBroken || fromUs <= this.#upsetUntilUs) return false;
    return this.#since(fromUs - AFTER_US).every(
      ({ kind }) => kind !== 'failed-calls' && kind !== 'long-delay',
    );
  }

  /** The most that short delays have cost since then. @param messages sent one after another */
  delayUsSince(fromUs: number, messages: number): number {
    const costs = this.#since(fromUs).map(({ kind, delayUs }) =>
      kind === 'message-delay' ? messages * delayUs : delayUs,
    );
    return costs.reduce((sum, us) => sum + us, 0);
  }

  /** Whether a fault other than a deployment may have kept this host from ending since then. */
  hasHeldUp(fromUs: number, host: number, peers: readonly number[]): boolean {
    const isSilent = ({ client, server }: Silence): boolean => {
      const ends = [client, server];
      return ends.includes(host) && ends.some((end) => end !== host && peers.includes(end));
    };
    const isHard = ({ kind }: Spell): boolean => kind === 'broken-connections' || kind === 'long-delay';
    return this.#silenced.some(isSilent) || this.#since(fromUs).some(isHard);
  }

  /** Whether only deployments have struck so far, and none of other hosts since then. */
  hasOnlyDeployed(hosts: readonly number[], fromUs: number): boolean {
    const isOthers = ({ targets, toUs }: Spell): boolean =>
      toUs >= fromUs && targets.some((host) => !hosts.includes(host));
    const isAllowed = (spell: Spell): boolean =>
      spell.kind === 'nothing' || (spell.kind === 'restarts' && !isOthers(spell));
    return !this.#hasStubFailed && [...this.#spells.values()].every(isAllowed);
  }

  #since(fromUs: number): readonly Spell[] {
    return [...this.#spells.values()].filter(({ toUs }) => toUs >= fromUs);
  }

  #classify(id: number, fault: string): Pick<Spell, 'kind' | 'delayUs'> {
    const kind = this.#plan?.excuses?.get(fault) ?? 'broken-connections';
    if (kind !== 'message-delay' && kind !== 'host-delay') return { kind, delayUs: 0 };
    const episode = this.#plan?.episodes.find((one) => one.id === id);
    const delayUs = Number(kind === 'message-delay' ? episode?.args['amount'] : episode?.durationUs);
    return delayUs <= SHORT_US ? { kind, delayUs } : { kind: 'long-delay', delayUs: 0 };
  }
}
