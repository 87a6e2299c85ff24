/** The connections of a client. The client decides which addresses it wants (client/roster.ts). */
import type { Connections } from '../../client/client.ts';
import { defined } from '../../assert.ts';
import { levels } from '../../level.ts';
import { parseAddress } from '../network/address.ts';
import { greetingOf } from '../network/handshake.ts';
import { Link } from '../network/link.ts';
import { LinkSet } from '../network/link-set.ts';
import type { Network } from '../network/network.ts';
import { isAboutSecret } from './operation-error.ts';

/** `node` is the client's number for a connection. */
export interface ClientLinksEvents {
  /** @returns false if the frame is invalid */
  frame(node: number, frame: Uint8Array): boolean;
  /** The replica with this id and level has accepted the client. */
  up(node: number, id: number, level: number): void;
  lost(node: number): void;
  /** An attempt to connect was refused, and `secretRefusal` has a code. */
  shutOut(): void;
  notice(line: string): void;
}

export class ClientLinks {
  readonly #links: LinkSet;
  readonly #network: Network;
  /** The replica that the client expects at each connection. */
  readonly #ids = new Map<number, number>();
  #connected!: () => void;
  /** Resolves when a replica has accepted this client, or `secretRefusal` has a code. */
  readonly connected: Promise<void> = new Promise((resolve) => (this.#connected = resolve));

  constructor(cluster: string, client: number, network: Network, events: ClientLinksEvents) {
    this.#network = network;
    const from = { cluster, role: 'client', id: client, instance: '', boot: 1, report: null } as const;
    const ids = this.#ids;
    this.#links = new LinkSet((node, address) => {
      const greeting = {
        ...greetingOf({ ...from, target: node }),
        // The first release refuses a client that expects another id, so each try names the newest guess.
        get target(): number {
          return defined(ids.get(node), 'each link has an expected id');
        },
      };
      const link: Link = new Link(address, greeting, network, {
        up: ({ id }) => {
          this.#connected();
          events.up(node, id, link.level);
        },
        refused: () => {
          if (this.secretRefusal === null) return;
          this.#connected();
          events.shutOut();
        },
        down: () => events.lost(node),
        frame: (frame) => events.frame(node, frame),
        notice: (line) => events.notice(line),
      });
      return link;
    });
  }

  get(node: number): Link | undefined {
    return this.#links.get(node);
  }

  /** Keeps these connections, and no others. */
  connect(wanted: Connections): void {
    for (const [node, { id }] of wanted) this.#ids.set(node, id);
    this.#links.follow(new Map([...wanted].map(([node, { address }]) => [node, parseAddress(address)])));
  }

  /** Whether a replica has accepted this client that would take a question for the members for garbage. */
  get someAreOlder(): boolean {
    return this.#links.all.some(({ isUp, level }) => isUp && level < levels.memberChanges);
  }

  get isAnyUp(): boolean {
    return this.#links.all.some(({ isUp }) => isUp);
  }

  /** False while a first attempt to connect is under way. */
  get haveAllFailed(): boolean {
    return this.#links.all.every(({ problem }) => problem !== null);
  }

  /** The refusal of a replica, such as that of another cluster, if all others have refused or are down. */
  get lastingRefusal(): string | null {
    if (!this.haveAllFailed) return null;
    return this.#links.all.find(({ problem }) => problem?.willLast)?.problem?.text ?? null;
  }

  /** The code of a refusal for the user's secret, if no replica is connected. */
  get secretRefusal(): string | null {
    if (!this.haveAllFailed) return null;
    return this.#links.all.map(({ problem }) => problem?.code).find(isAboutSecret) ?? null;
  }

  /** Why no replica is connected; `null` if one is. A refusal says more than a replica that is down. */
  get problem(): string | null {
    if (this.isAnyUp) return null;
    const problems = this.#links.all.flatMap(({ problem }) => problem ?? []);
    return (problems.find(({ willLast }) => willLast) ?? problems[0])?.text ?? null;
  }

  flush(): void {
    for (const link of this.#links.all) link.flush();
  }

  close(): void {
    this.#links.close();
    this.#network.close();
  }
}
