/** Finds the client of each session. A sentence about `c1` is easier to read than one about session 12. */
import { hostNamer } from '../words.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';

/** Learns the client of a session when it opens, or else from the first response in it. */
export class SessionClients implements Watch {
  readonly on: Handlers;
  private readonly hosts = new Map<number, number>();
  private readonly hostName: (host: number) => string;

  private constructor(context: WatchContext) {
    this.hostName = hostNamer(context);
    this.on = {
      sessionOpened: ({ session, client }) => {
        if (client !== undefined && client < context.hosts) this.hosts.set(session, client);
      },
      completed: ({ session }, { node }) => this.hosts.set(session, node),
    };
  }

  /** Shared by all properties of a run. */
  static of(context: WatchContext): SessionClients {
    return context.shared('session-clients', () => new SessionClients(context));
  }

  hostOf(session: number): number | undefined {
    return this.hosts.get(session);
  }

  /** `c1`, as timelines and pages name it; `session 12` if the client is unknown. */
  nameOf(session: number): string {
    const host = this.hosts.get(session);
    return host === undefined ? `session ${session}` : this.hostName(host);
  }

  requestOf({ number, session }: { readonly number: number; readonly session: number }): string {
    return `request ${number} of ${this.nameOf(session)}`;
  }

  /** `session 12 of c1`, or `session 12` if the client is unknown. */
  sessionOf(session: number): string {
    const host = this.hosts.get(session);
    return host === undefined ? `session ${session}` : `session ${session} of ${this.hostName(host)}`;
  }
}
