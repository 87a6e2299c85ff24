/** The simulator's side of a stub: it decides and notes which requests the stub treats badly. */
import type { Random } from '../../../../core/ports.ts';
import type { Guest } from '../../index.ts';
import { currentRequest, probeOf } from '../../index.ts';
import { streamOf } from '../../../random/random.ts';
import { graphQlOperationsIn, operationOf } from '../../wire/graphql.ts';
import { overridesHere } from '../overrides.ts';

export type StubFailure = 'error' | 'lost-answer' | 'late-answer';

export type Effect = 'reads' | 'writes';

export interface StubHost {
  /**
   * Numbers in [0, 1) that decide the fate of one request. They depend on its words, and on how often these
   * came before. So a run without other requests, or with another order of them, keeps that fate.
   */
  readonly randomFor: (words: string) => () => number;
  /** The fate of the current request. A script that steers the world overrules the drawn one. */
  readonly failureFor: (drawn: StubFailure | null) => StubFailure | null;
  /** The stub is about to treat the current request badly. @returns false if an override spares it */
  readonly fails: (how: StubFailure) => boolean;
  /**
   * Notes what the current request does, if that is known. GraphQL says so itself.
   * @param declared by the stub's option `reads`
   */
  readonly effectOf: (body: string, declared: Effect | undefined) => Effect | undefined;
}

/** Timestamps and random ids differ between runs with other timing. */
const timesAndIds = /\d{10,}|T\d\d:[\d:.]+|\b[\da-f]{8}-[\da-f-]{27}\b/g;

/** Failures so far, by the random stream of their host, which stays the same across boots. */
const failures = new WeakMap<Random, number>();

export function makeStubHost(guest: Guest): StubHost {
  const { ports } = guest;
  const counts = new Map<string, number>();
  let seed: number | undefined;
  return {
    randomFor(words) {
      seed ??= (ports.randomFor?.('stub') ?? ports.random).below(2 ** 31);
      const name = words.replaceAll(timesAndIds, '');
      counts.set(name, (counts.get(name) ?? 0) + 1);
      const stream = streamOf(seed, `${counts.get(name)} ${name}`);
      return () => stream.below(2 ** 31) / 2 ** 31;
    },
    failureFor(drawn) {
      const probe = probeOf(guest);
      if (probe === undefined) return drawn;
      return probe.stubFails(currentRequest(guest)) ? 'error' : null;
    },
    fails(how) {
      const nth = (failures.get(ports.random) ?? 0) + 1;
      failures.set(ports.random, nth);
      const { answersWell } = overridesHere();
      if (answersWell?.host === ports.node && (answersWell.nth ?? nth) === nth) return false;
      ports.note?.({ kind: 'stubFailed', request: currentRequest(guest), nth, how });
      return true;
    },
    effectOf(body, declared) {
      const operations = [
        ...graphQlOperationsIn(body),
        ...(/^\s*\w/.test(body) ? [operationOf(body) ?? []].flat() : []),
      ];
      const ofGraphQl = operations.every(({ isQuery }) => isQuery) ? 'reads' : 'writes';
      // The hash of a persisted query may stand for a mutation.
      const ofHash = body.includes('"persistedQuery"') ? 'writes' : undefined;
      const effect = operations.length > 0 ? ofGraphQl : (declared ?? ofHash);
      if (effect !== undefined) ports.note?.({ kind: 'stubAsked', request: currentRequest(guest), effect });
      return effect;
    },
  };
}
