/**
 * Defines a property as a function of the states of all servers, so that a protocol need not emit anything.
 */
import type { Envelope } from '../core/observe.ts';
import { shown } from '../core/text/bad-option.ts';
import { isError, isPromise } from '../core/text/realms.ts';
import { checkedCount } from './checked-count.ts';
import { violationOf, type Violation } from './finding.ts';
import { nameThrower, type Fail } from './fold.ts';
import { badProperty, type Handlers, type Property, type Watch, type WatchContext } from './property.ts';
import { hostNamer, seconds } from './words.ts';

/**
 * Reports a violation by calling `fail`, or by returning false.
 * @param states by the number of a server: what its `describe()` returns, or null while it is down
 */
export type InvariantCheck<State> = (states: readonly (State | null)[], fail: Fail) => boolean | void;

/** The options of `invariant()`. */
export interface InvariantOptions {
  /** The rule, for reports. */
  readonly sentence?: string;
  /**
   * `'always'` (default): it must hold after each step and each crash of a server. `'settled'`: it must come
   * to hold once the faults are healed and the clients have stopped, within the scenario's `progressBoundMs`.
   */
  readonly when?: 'always' | 'settled';
}

/** `scenario()` gives a settled invariant the time of `progressBoundMs`. */
const SETTLE_MS = 10_000;

/**
 * Defines a property of your own protocol over the states of its servers.
 *
 * ```ts
 * invariant<{ leads: boolean }>('one-leader', (states) => states.filter((one) => one?.leads).length <= 1)
 * ```
 * @throws Error with code `BAD_SCENARIO` if an argument is wrong
 */
export function invariant<State>(
  id: string,
  check: InvariantCheck<State>,
  options: InvariantOptions = {},
): Property {
  checkArguments(id, check, options);
  const isSettled = options.when === 'settled';
  const when = isSettled ? 'once the system has settled' : 'after each step';
  return {
    id,
    sentence: options.sentence ?? `The invariant ${id} holds for the states of the servers ${when}.`,
    assumes: [],
    needs: 'virtual-time',
    hears: ['states'],
    ...(isSettled && { settleMs: SETTLE_MS }),
    watch: (context) => (isSettled ? watchSettled : watchEachStep)(new States(id, check, context), context),
  };
}

function checkArguments(
  id: unknown,
  check: unknown,
  { when, sentence: _, ...others }: InvariantOptions,
): void {
  const example = "Write invariant('one-leader', (states, fail) => { … }).";
  if (typeof id !== 'string' || !/^[A-Za-z0-9][\w-]*$/.test(id))
    throw badProperty(String(id), 'the id of an invariant may contain letters, digits, "-" and "_"', example);
  if (typeof check !== 'function')
    throw badProperty(id, `its check is ${shown(check)}, and no function`, example);
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw badProperty(id, `there is no option ${unknown}`, 'The options are when and sentence.');
  if (when !== undefined && when !== 'always' && when !== 'settled')
    throw badProperty(id, `when is ${shown(when)}`, "Write when: 'always', or when: 'settled'.");
}

/** Thrown by `fail` to leave the check. */
class Broken extends Error {
  readonly violation: Violation;

  constructor(violation: string | Violation) {
    super();
    this.violation = violationOf(violation);
  }
}

const leave: Fail = (violation) => {
  throw new Broken(violation);
};

/** The latest state of each server, and the user's verdict on them. */
class States<State> {
  readonly #id: string;
  readonly #check: InvariantCheck<State>;
  readonly #context: WatchContext;
  readonly #states: (State | null)[];
  /** The event in which a process has thrown. Its state is that of half a step. */
  #threwIn = 0;

  constructor(id: string, check: InvariantCheck<State>, context: WatchContext) {
    this.#id = id;
    this.#check = check;
    this.#context = context;
    this.#states = context.servers.map(() => null);
  }

  /** @param changed called after each step and each crash of a server */
  handlers(changed: (envelope: Envelope) => void): Handlers {
    const lose = (_o: unknown, { node }: Envelope): void => {
      if (node < this.#states.length) this.#states[node] = null;
    };
    return {
      stateShown: ({ state }, e) => {
        if (e.seq === this.#threwIn) return;
        if (state === undefined) throw this.#withoutState(e.node);
        this.#states[e.node] = state as State;
        changed(e);
      },
      crashed: (o, e) => {
        lose(o, e);
        if (e.node < this.#states.length) changed(e);
      },
      threw: (o, e) => {
        this.#threwIn = e.seq;
        lose(o, e);
      },
    };
  }

  get areAllUp(): boolean {
    return !this.#states.includes(null);
  }

  /** Null: the invariant holds. */
  violation(): Violation | null {
    const id = this.#id;
    let holds: unknown;
    try {
      holds = this.#check([...this.#states], leave);
    } catch (error) {
      if (error instanceof Broken) return error.violation;
      if (isError(error) && error.name === 'AssertionError') return violationOf(error.message);
      throw this.#withDownServers(nameThrower(error, id, 'its check'));
    }
    if (holds === true || holds === undefined) return null;
    if (holds === false) return violationOf(`The states of the servers break the invariant ${id}.`);
    if (isPromise(holds)) holds.catch(() => undefined);
    const what = isPromise(holds) ? 'a promise' : shown(holds);
    throw badProperty(
      id,
      `its check returned ${what}`,
      'Return true or false, or call fail() with a message.',
    );
  }

  #withDownServers(error: unknown): unknown {
    const down = this.#context.servers.filter((node) => this.#states[node] === null);
    if (isError(error) && down.length > 0)
      error.message += ` (the state of a server that is down is null: ${down.map(hostNamer(this.#context)).join(', ')})`;
    return error;
  }

  #withoutState(node: number): Error {
    const name = hostNamer(this.#context)(node);
    return badProperty(
      this.#id,
      `it reads the states of the servers, but the process of ${name} has no describe(), or that returned nothing`,
      'Add describe: () => ({ … }) to the process.',
    );
  }
}

function watchEachStep<State>(states: States<State>, context: WatchContext): Watch {
  const checked = checkedCount(context, 'steps');
  let hasFailed = false;
  let haveStarted = false;
  return {
    on: states.handlers(({ at, node }) => {
      // The servers start one after the other at the first instant, and none is down meanwhile.
      haveStarted ||= states.areAllUp || at > 0;
      if (!haveStarted || hasFailed) return;
      checked.count += 1;
      const violation = states.violation();
      if (violation === null) return;
      hasFailed = true;
      const step = { at, node, text: 'took the step that broke the invariant' };
      context.fail({ ...violation, evidence: [...(violation.evidence ?? []), step] });
    }),
  };
}

/** A run goes on while the invariant does not hold, so one that fails at the end has had its time. */
function watchSettled<State>(states: States<State>, context: WatchContext): Watch {
  const checked = checkedCount(context, 'final states');
  let restsSince = Infinity;
  return {
    on: states.handlers(() => {}),
    waits(at, isLoadOver) {
      if (isLoadOver === false) return true;
      restsSince = Math.min(restsSince, at);
      return states.violation() !== null;
    },
    end({ at }) {
      if (restsSince === Infinity) return;
      checked.count += 1;
      const violation = states.violation();
      if (violation === null) return;
      const message = `${violation.message} The faults were healed, and the clients had stopped ${seconds(at - restsSince)} before.`;
      context.fail({ ...violation, message, lastsToEnd: true });
    },
  };
}
