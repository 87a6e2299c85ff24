/** Finds senders that use the replicas of a service in turn, and then leave one out. */
import type { Handlers, ProgramsPlan, Rotation } from '../../property.ts';
import { serviceAt, serviceNameAt } from './service-at.ts';

type Services = ProgramsPlan['services'];

/** Connections that happen to reach all replicas do not keep such an order. */
const IN_TURN = 0.8;
const TURNS_LEAST = 4;

/** The requests of one host to one service, since the faults are over. */
export interface Spread {
  readonly sender: number;
  readonly service: string;
  readonly sinceUs: number;
  lastUs: number;
  requests: number;
  /** The replicas that got none. */
  readonly left: Set<number>;
}

/** @param requests of a run without faults, in order */
export function rotationsIn(
  requests: readonly { readonly from: number; readonly to: number }[],
  services: Services,
): Rotation[] {
  const replicated = services.filter(({ kind, hosts }) => kind === 'program' && hosts.length > 1);
  return [...new Set(requests.map(({ from }) => from))].flatMap((host) => {
    const { name: sender = 'client', kind = 'program' } = serviceAt(services, host) ?? {};
    const own = requests.filter(({ from }) => from === host).map(({ to }) => to);
    const inTurn = replicated.filter(({ hosts }) =>
      isInTurn(
        own.filter((to) => hosts.includes(to)),
        hosts.length,
      ),
    );
    return kind === 'program' ? inTurn.map(({ name: service }) => ({ sender, service })) : [];
  });
}

function isInTurn(servers: readonly number[], replicas: number): boolean {
  if (servers.length < TURNS_LEAST * replicas) return false;
  const turns = servers.slice(replicas - 1).map((_, i) => new Set(servers.slice(i, i + replicas)));
  return turns.filter(({ size }) => size === replicas).length >= IN_TURN * turns.length;
}

export class Rotations {
  readonly #plan: Pick<ProgramsPlan, 'services' | 'rotations'>;
  readonly #spreads = new Map<string, Spread>();
  #hasHadFaults = false;
  #isHealed = false;

  constructor(plan: Pick<ProgramsPlan, 'services' | 'rotations'>) {
    this.#plan = plan;
  }

  /** The spreads that have not reached every replica yet. */
  get uneven(): readonly Spread[] {
    return [...this.#spreads.values()].filter(({ left }) => left.size > 0);
  }

  get count(): number {
    return this.#spreads.size;
  }

  readonly on: Handlers = {
    faultStarted: () => (this.#hasHadFaults = true),
    healed: ({ phase }) => (this.#isHealed = phase === 'all'),
    requestTaken: ({ from }, { node, at }) => {
      if (!this.#hasHadFaults || !this.#isHealed) return;
      const { services, rotations } = this.#plan;
      const sender = serviceNameAt(services, from);
      const to = serviceAt(services, node);
      if (to === undefined || !rotations.some((one) => one.sender === sender && one.service === to.name))
        return;
      const begin = (): Spread => ({
        sender: from,
        service: to.name,
        sinceUs: at,
        lastUs: at,
        requests: 0,
        left: new Set(to.hosts),
      });
      const spread = this.#spreads.getOrInsertComputed(`${from} ${to.name}`, begin);
      spread.requests += 1;
      spread.lastUs = at;
      spread.left.delete(node);
    },
  };
}
