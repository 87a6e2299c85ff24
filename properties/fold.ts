/** Defines properties as folds over observations. */
import { isError, isPromise } from '../core/text/realms.ts';
import type {
  CustomObservation,
  KnownObservation,
  Observation,
  ObservationOf,
  Envelope,
} from '../core/observe.ts';
import { evidence, violationOf, type Evidence, type Violation } from './finding.ts';
import { checkedCount } from './checked-count.ts';
import { countingCalls } from './heard-handlers.ts';
import {
  describeMessage,
  isMessage,
  MESSAGE_RECEIVED,
  MESSAGE_SENT,
  RecentMessages,
  type MessageReceived,
  type MessageSent,
} from './heard-messages.ts';
import {
  badProperty,
  type Assumption,
  type Need,
  type OwnHandler,
  type Property,
  type Watch,
  type WatchContext,
} from './property.ts';
import { hostNamer } from './words.ts';

/**
 * Stops the fold with a violation. Never returns. A sentence is enough: `fail('applied 7 after 5')`.
 * Structured data gives better reports: expected and observed values, what the violation is about, and
 * earlier observations as evidence (`evidence`).
 */
export type Fail = (violation: string | Violation) => never;

/** One step of a fold: the state after the observation. */
export type FoldStep<S, O> = {
  // A method, because methods may narrow their parameters.
  step(state: S, observation: O, fail: Fail, envelope: Envelope): S;
}['step'];

/** A property as a fold over observations. */
export interface FoldSpec<S> {
  readonly start: (node: number) => S;
  /** Whether there is one state for each boot of a host (default), for each host, or for the world. */
  readonly scope?: 'boot' | 'node' | 'world';
  readonly sentence?: string;
  /** The heading in reports, as in `Property`. */
  readonly family?: string;
  readonly assumes?: readonly Assumption[];
  readonly needs?: Need;
  /** As in `Property`. */
  readonly acrossGroups?: boolean;
  /**
   * Set it if the property only waits for something bad. By default, a campaign has not passed if none of the
   * handlers has run.
   */
  readonly mayNeverRun?: boolean;
  /** In a protocol of your own: gets each message that a server or a client sends. */
  readonly sent?: FoldStep<S, MessageSent>;
  /** In a protocol of your own: gets each message just before its receiver handles it. */
  readonly received?: FoldStep<S, MessageReceived>;
  readonly on?: {
    readonly [K in KnownObservation['kind']]?: FoldStep<S, ObservationOf<K>>;
  } & { readonly [kind: string]: FoldStep<S, CustomObservation> | undefined };
  /**
   * Called with the final state of each scope. For servers without observations, that is the result of
   * `start`.
   */
  readonly end?: (state: S, fail: Fail) => void;
}

/** Thrown by `fail` to leave the step, and caught by the fold. */
class FoldFailure extends Error {
  readonly violation: Violation;

  constructor(violation: string | Violation) {
    super();
    this.violation = violationOf(violation);
  }
}

const failFold: Fail = (violation) => {
  throw new FoldFailure(violation);
};

/** The states of a fold, by host. A state that all hosts share has number 0. */
class FoldStates<S> {
  readonly all: S[] = [];
  private readonly boots: number[] = [];
  private readonly spec: FoldSpec<S>;

  constructor(spec: FoldSpec<S>) {
    this.spec = spec;
  }

  /** The number of the state for a host in this boot. Creates the state if necessary. */
  slotOf({ node, boot }: Pick<Envelope, 'node' | 'boot'>): number {
    const { scope = 'boot', start } = this.spec;
    const slot = scope === 'world' ? 0 : node;
    const number = scope === 'boot' ? boot : 1;
    if (this.boots[slot] !== number) {
      this.all[slot] = start(node);
      this.boots[slot] = number;
    }
    return slot;
  }

  /** The last states. Servers without observations have one, too. */
  last(servers: readonly number[]): readonly S[] {
    for (const node of this.spec.scope === 'world' ? [servers[0] ?? 0] : servers) {
      const slot = this.spec.scope === 'world' ? 0 : node;
      this.slotOf({ node, boot: this.boots[slot] ?? 1 });
    }
    // There are no states of hosts that are no servers and observed nothing.
    return this.all.filter((_, slot) => this.boots[slot] !== undefined);
  }
}

/**
 * Defines a property of your own, which keeps a state and reads observations.
 *
 * ```ts
 * property('no-gap', { start: () => 0, on: {
 *   applied: (last, o, fail) => (o.index === last + 1 ? o.index : fail(`applied ${o.index} after ${last}`)),
 *   snapshotRestored: (_, o) => o.index } })
 * ```
 *
 * @param id letters, digits and `-`: the name in reports and repro files
 * @throws Error with code `BAD_SCENARIO`, and the correction in `next`, if the id is invalid, if no
 *   observation is handled, or if a field has the wrong type: scenario files are loaded without a type check
 */
export function property<S>(id: string, spec: FoldSpec<S>): Property {
  checkSpec(id, spec);
  return {
    id,
    sentence: spec.sentence ?? id,
    ...(spec.family !== undefined && { family: spec.family }),
    assumes: spec.assumes ?? [],
    needs: spec.needs ?? 'nothing',
    ...(spec.acrossGroups === undefined ? {} : { acrossGroups: spec.acrossGroups }),
    ...(spec.mayNeverRun === true && { mayNeverRun: true }),
    ...((spec.sent ?? spec.received) !== undefined && { hears: ['messages'] }),
    watch: (context) => watchFold(id, spec, context),
  };
}

const specNames: { readonly [K in keyof FoldSpec<unknown>]-?: true } = {
  start: true,
  scope: true,
  sentence: true,
  family: true,
  assumes: true,
  needs: true,
  acrossGroups: true,
  mayNeverRun: true,
  sent: true,
  received: true,
  on: true,
  end: true,
};

function checkSpec<S>(id: string, spec: FoldSpec<S>): void {
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/i.test(id)) {
    throw badProperty(id, 'an id is made of letters, digits and "-"', "Write property('no-gap', { … }).");
  }
  const example = `Write property('${id}', { start: () => 0, on: { applied: (state, o, fail) => state } }).`;
  const unknown = Object.keys(spec).find((name) => !(name in specNames));
  if (unknown !== undefined) {
    throw badProperty(id, `it has no "${unknown}"`, `Write one of ${Object.keys(specNames).join(', ')}.`);
  }
  const { start, sent, received, end, scope = 'boot' } = spec as Partial<FoldSpec<S>>;
  const readsMessages = (sent ?? received) !== undefined;
  const { on = readsMessages ? {} : undefined } = spec;
  if (typeof start !== 'function') {
    throw badProperty(id, 'it has no function start, which makes the first state', example);
  }
  if (typeof on !== 'object' || (on as unknown) === null) {
    throw badProperty(id, 'it has no on, which names the kinds of observations and what each does', example);
  }
  for (const { name, step } of [...stepsOf(spec), { name: 'end', step: end }]) {
    if (step !== undefined && typeof step !== 'function') {
      throw badProperty(id, `${name} is no function`, example);
    }
  }
  if (spec.mayNeverRun !== undefined && typeof spec.mayNeverRun !== 'boolean') {
    throw badProperty(id, 'mayNeverRun takes true or false', 'Write mayNeverRun: true, or leave it out.');
  }
  if (!['boot', 'node', 'world'].includes(scope)) {
    throw badProperty(id, `there is no scope "${scope}"`, 'Write boot, node or world.');
  }
  if (Object.keys(on).length === 0 && end === undefined && !readsMessages) {
    throw badProperty(id, 'it watches nothing', 'Name a kind of observation in on.');
  }
}

interface NamedStep<S> {
  readonly kind: string;
  /** As the user has written it: `on.applied`, `sent`. */
  readonly name: string;
  readonly step: FoldStep<S, CustomObservation> | undefined;
}

function stepsOf<S>({ on = {}, sent, received }: FoldSpec<S>): readonly NamedStep<S>[] {
  return [
    ...Object.entries(on).map(([kind, step]) => ({ kind, name: `on.${kind}`, step })),
    { kind: MESSAGE_SENT, name: 'sent', step: sent as NamedStep<S>['step'] },
    { kind: MESSAGE_RECEIVED, name: 'received', step: received as NamedStep<S>['step'] },
  ];
}

/** Adds to an error which function of a property threw it. */
export function nameThrower(error: unknown, id: string, name: string): unknown {
  if (isError(error) && !('next' in error)) {
    error.message = `property "${id}": ${name} threw ${error.name}: ${error.message}`;
  }
  return error;
}

/** A timeline has one line for each step, and a host may get a request and answer it in the same step. */
function joinedByStep(all: readonly Evidence[]): readonly Evidence[] {
  return [...Map.groupBy(all, ({ at, node }) => `${at} ${node}`).values()].map((ofStep) =>
    ofStep.reduce((first, next) => ({ ...next, text: `${first.text}, and ${next.text}` })),
  );
}

function watchFold<S>(id: string, spec: FoldSpec<S>, context: WatchContext): Watch {
  const states = new FoldStates(spec);
  /** For a state that all hosts share: the last change, and the last one by another host. */
  let last: Evidence | null = null;
  let other: Evidence | null = null;
  const on: { [kind: string]: OwnHandler } = {};
  /** By the number of a state. */
  const messages: RecentMessages[] = [];
  const cite = (observation: Observation, where: Pick<Envelope, 'at' | 'node'>): Evidence =>
    isMessage(observation)
      ? evidence(observation, where, describeMessage(observation, hostNamer(context)))
      : evidence(observation, where);
  for (const { kind, name, step } of stepsOf(spec)) {
    if (step === undefined) continue;
    on[kind] = (observation, envelope) => {
      const slot = states.slotOf(envelope);
      const { at, node } = envelope;
      try {
        const before = states.all[slot] as S;
        const after = step(before, observation, failFold, envelope);
        // Otherwise the next comparison might always be false, and the property would seem to hold.
        if (after === undefined && before !== undefined && before !== null) {
          throw badProperty(id, `${name} returned no state`, 'Return the state, changed or not.');
        }
        if (after !== before && isPromise(after)) {
          // Avoid an unhandled rejection: nothing uses this promise.
          after.catch(() => undefined);
          throw badProperty(id, `${name} returned a promise`, 'Return the state itself: no async, no await.');
        }
        states.all[slot] = after;
        if (isMessage(observation)) {
          messages[slot] ??= new RecentMessages();
          return messages[slot].add({ observation, at, node }, after !== before);
        }
        if (spec.scope !== 'world' || after === before) return;
        if (last !== null && last.node !== node) other = last;
        last = evidence(observation, envelope);
      } catch (error) {
        if (!(error instanceof FoldFailure)) throw nameThrower(error, id, name);
        const { violation } = error;
        const against = last?.node === node ? other : last;
        const heard = (messages[slot]?.before(observation) ?? []).map((one) => cite(one.observation, one));
        const before = violation.evidence ?? [...heard, ...(against === null ? [] : [against])];
        const isGiven = violation.evidence?.some((one) => one.at === at && one.node === node) === true;
        context.fail({
          ...violation,
          ...(violation.evidence === undefined && { detail: { kind: 'heard', heardKinds: Object.keys(on) } }),
          evidence: isGiven ? before : joinedByStep([...before, cite(observation, envelope)]),
        });
      }
    };
  }
  const end = spec.end;
  const counted = countingCalls(id, on, context);
  if (end === undefined) return { on: counted };
  // Without a call of a handler, `end` sees only what `start` has made, which checks nothing.
  const checked = Object.keys(on).length === 0 ? checkedCount(context, 'final states') : { count: 0 };
  return {
    on: counted,
    end: () => {
      states.last(context.servers).forEach((state) => {
        checked.count += 1;
        try {
          end(state, failFold);
        } catch (error) {
          if (!(error instanceof FoldFailure)) throw nameThrower(error, id, 'end');
          context.fail({ ...error.violation, lastsToEnd: true });
        }
      });
    },
  };
}
