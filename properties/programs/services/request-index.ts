/**
 * Knows which call caused which request, while a run goes on. Checkers follow chains of causes only through
 * this class. Reports have their own index (`properties/programs/requests/requests.ts`), so that a mistake
 * there cannot hide a violation.
 */
import type { Cause, RequestFacts } from '../../../core/observe-requests.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import { factsOfRequest } from '../requests/facts.ts';
import type { Handlers, Watch, WatchContext } from '../../property.ts';

export interface IndexedRequest {
  readonly taken: ObservationOf<'requestTaken'>;
  readonly facts: RequestFacts;
  readonly server: number;
  readonly at: number;
  /** The request that its sender worked on. */
  readonly parent: IndexedRequest | null;
  /** The beginning of its chain of causes, and the host that sent the first request of that chain. */
  readonly root: Cause;
  readonly rootHost: number;
}

export class RequestIndex implements Watch {
  /** A request stays after its answer, because a program may go on with it. */
  readonly #requests = new Map<string, IndexedRequest>();

  static of(context: WatchContext): RequestIndex {
    return context.shared('requests', () => new RequestIndex());
  }

  readonly on: Handlers = { requestTaken: (o, e) => void this.add(o, e) };

  add(
    taken: ObservationOf<'requestTaken'>,
    { node: server, at }: Pick<Envelope, 'node' | 'at'>,
  ): IndexedRequest {
    const parent = this.#requests.get(taken.cause) ?? null;
    const root = parent?.root ?? taken.causedBy ?? causeWithId(taken.cause);
    const rootHost = parent?.rootHost ?? taken.from;
    const request = { taken, facts: factsOfRequest(taken), server, at, parent, root, rootHost };
    this.#requests.set(taken.request, request);
    return request;
  }

  get(id: string): IndexedRequest | undefined {
    return this.#requests.get(id);
  }

  /** @param id of a request, or of another cause. @returns the id of the call that led to it; null: none */
  callOf(id: string): number | null {
    const root = this.#requests.get(id)?.root ?? causeWithId(id);
    return root.kind === 'call' ? root.id : null;
  }
}
