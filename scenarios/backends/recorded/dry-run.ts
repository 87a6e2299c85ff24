/**
 * Tries each journey (a short sequence of recorded requests) without faults, and corrects the guesses about
 * its values. It only asks for requests and gets their responses; `dry-run-world.ts` sends them.
 */
import type { Words } from '../../../sim/random/distributions.ts';
import type { Field } from '../../programs/services/journeys/fields.ts';
import { givenFieldsOf } from '../../programs/services/journeys/in-texts.ts';
import type { Fresh } from '../../programs/services/journeys/journey.ts';
import {
  lackOf,
  liveRequest,
  mismatchOf,
  type LiveResponse,
  type Mismatch,
} from '../../programs/services/journeys/replay-step.ts';
import { NOT_SENT, type DryRunRequest } from '../../programs/services/journeys/send-journey.ts';
import { freshValue, type Chosen } from './fresh.ts';
import { journeysOf, mayLack, nameOfJourney, type Journey } from './journeys.ts';
import {
  formOf,
  freshIn,
  sessionIn,
  withNeeds,
  withOtherLinks,
  withOtherValues,
  withRecordedValue,
  type Form,
  type Script,
} from './script.ts';

/** It gets a response, or the reason why there is none. */
export type Asking<T> = Generator<DryRunRequest, T, LiveResponse | string>;

export interface Verdict {
  readonly name: string;
  /** Null: nothing is left of the journey. */
  readonly form: Form | null;
  /** The steps that have failed. The journey has lost them, and the steps that need them. */
  readonly failures: readonly Failure[];
  /** The steps that it should have tested, and has lost. */
  readonly dropped: readonly number[];
}

export interface Failure extends Mismatch {
  readonly at: number;
  /** It has worked before, so it has used something up. */
  readonly worksOnce: boolean;
}

/** One call of a journey. */
interface Pass {
  readonly id: string;
  readonly all: readonly number[];
  readonly given: Map<number, readonly Field[]>;
  readonly values: Map<Chosen, string>;
}

const THINK_US = 1_000;
/** Most rate limits count for a minute. */
const RATE_LIMIT_US = 61_000_000;
/** An application may listen before it is ready. */
const RETRY_US = 3_000_000;
/** Corrections that undo each other would never end. */
const CORRECTIONS_MAX = 3;

export class DryRun {
  #script: Script;
  readonly #variables: ReadonlyMap<string, string>;
  readonly #random: Words;
  /** By their steps. No journey tries these again. */
  readonly #failures: Map<number, Failure>;
  /** For each step, the earlier ones without which it has failed. */
  readonly #hidden = new Map<number, readonly number[]>();
  readonly #corrections = new Map<number, number>();
  readonly #worked = new Set<number>();
  readonly #sessions = new Map<number, readonly Field[]>();
  /** What the steps of `Script.once` have given. */
  readonly #madeOnce = new Map<number, readonly Field[]>();
  /** For each journey, the steps that have failed after a login that was kept. */
  readonly #failedInSession = new Map<Journey, number[]>();
  #passes = 0;

  /** @param variables by their placeholders. @param known those of an earlier dry run */
  constructor(
    script: Script,
    variables: ReadonlyMap<string, string>,
    random: Words,
    known: readonly Failure[],
  ) {
    this.#script = script;
    this.#variables = variables;
    this.#random = random;
    this.#failures = new Map(known.map((one) => [one.at, one]));
  }

  *verdicts(): Asking<readonly Verdict[]> {
    const verdicts: Verdict[] = [];
    for (const [i, journey] of journeysOf(this.#script).entries()) {
      // The clients repeat a journey, so it must work twice, and the last time without a correction.
      for (let whole = 0, isSettled = false; whole < 2 || !isSettled;) {
        const script = this.#script;
        const failures = this.#failures.size;
        whole = (yield* this.#pass(journey)) ? whole + 1 : 0;
        isSettled = script === this.#script && failures === this.#failures.size;
      }
      verdicts.push(this.#verdictOf(journey, i));
    }
    return verdicts;
  }

  #verdictOf(journey: Journey, position: number): Verdict {
    const script = this.#script;
    const all = this.#stepsOf(journey);
    const left = journey.own.filter((at) => all.includes(at));
    const tried = withNeeds(script, journey.own).flatMap((at) => [at, ...(this.#hidden.get(at) ?? [])]);
    return {
      name: nameOfJourney(script, left.length > 0 ? left : journey.own, position),
      form: left.length > 0 ? formOf(script, all, this.#sessionOf(journey, all)) : null,
      failures: withNeeds(script, tried).flatMap((at) => this.#failures.get(at) ?? []),
      dropped: journey.own.filter((at) => !all.includes(at)),
    };
  }

  /** A step that fails twice after a kept login may need a new one: its cookie may rotate. */
  #sessionOf(journey: Journey, all: readonly number[]): readonly number[] {
    const failed = this.#failedInSession.get(journey) ?? [];
    return new Set(failed).size < failed.length ? [] : sessionIn(this.#script, all, journey.own);
  }

  #isPossible(at: number): boolean {
    return withNeeds(this.#script, [at]).every((one) => !this.#failures.has(one));
  }

  #stepsOf({ own }: Journey): readonly number[] {
    const possible = (some: readonly number[] = []): readonly number[] =>
      withNeeds(
        this.#script,
        some.filter((at) => this.#isPossible(at)),
      );
    const all = new Set(possible(own));
    for (const at of all) for (const other of possible(this.#hidden.get(at))) all.add(other);
    return [...all].sort((a, b) => a - b);
  }

  /** @returns false if the journey must begin again */
  *#pass(journey: Journey): Asking<boolean> {
    const all = this.#stepsOf(journey);
    this.#passes += 1;
    const pass: Pass = { id: `t${this.#passes}`, all, given: new Map(), values: new Map() };
    const session = this.#sessionOf(journey, all);
    const kept = session.every((at) => this.#sessions.has(at)) ? session : [];
    for (const at of kept) pass.given.set(at, this.#sessions.get(at)!);
    for (const [at, given] of this.#madeOnce) pass.given.set(at, given);
    for (const at of all) {
      if (pass.given.has(at) || !this.#isPossible(at)) continue;
      const mismatch = yield* this.#send(this.#script, at, pass);
      if (mismatch === undefined) continue;
      // The session may have ended.
      this.#sessions.clear();
      if (kept.length > 0) this.#failedInSession.getOrInsertComputed(journey, () => []).push(at);
      if (kept.length > 0 || !(yield* this.#correct(journey, at, mismatch, pass))) return false;
    }
    if (session.every((at) => pass.given.has(at)))
      for (const at of session) this.#sessions.set(at, pass.given.get(at)!);
    return true;
  }

  /** Finds a way in which the step works, or gives it up. @returns false if the journey must begin again */
  *#correct(journey: Journey, at: number, mismatch: Mismatch, pass: Pass): Asking<boolean> {
    const said = `${this.#script.steps[at]!.name} ${mismatch.why}`;
    if (yield* this.#adoptOneOf(withOtherValues(this.#script, at, said), at, pass)) return true;
    const lacking = mayLack(this.#script, journey, at).find((some) =>
      some.some((one) => !pass.all.includes(one) && this.#isPossible(one)),
    );
    if (lacking !== undefined) {
      this.#hidden.set(at, [...(this.#hidden.get(at) ?? []), ...lacking]);
      return false;
    }
    // These come last, because the id or the name of another thing may fit by chance.
    const others = [
      ...withOtherLinks(
        this.#script,
        at,
        pass.all.filter((one) => pass.given.has(one)),
      ),
      ...withRecordedValue(this.#script, at),
    ];
    if (yield* this.#adoptOneOf(others, at, pass)) return true;
    this.#failures.set(at, { at, ...mismatch, worksOnce: this.#worked.has(at) });
    return true;
  }

  /** A refused request has mostly changed nothing, so the pass goes on with the first script that works. */
  *#adoptOneOf(scripts: readonly Script[], at: number, pass: Pass): Asking<boolean> {
    const corrections = this.#corrections.get(at) ?? 0;
    for (const script of corrections < CORRECTIONS_MAX ? scripts : []) {
      if ((yield* this.#send(script, at, pass)) !== undefined) continue;
      this.#script = script;
      this.#corrections.set(at, corrections + 1);
      return true;
    }
    return false;
  }

  /** @returns why the step has failed; undefined: it has worked */
  *#send(script: Script, at: number, pass: Pass): Asking<Mismatch | undefined> {
    const step = script.steps[at]!;
    const lack = lackOf(step, script.steps, pass.given);
    if (lack !== undefined) return { why: lack };
    const sent = {
      method: step.method,
      request: liveRequest(step, at, pass.given, this.#valuesOf(script, pass)),
    };
    let response = yield { ...sent, afterUs: THINK_US };
    if (typeof response === 'string' || response.status >= 500)
      response = yield { ...sent, afterUs: RETRY_US };
    else if (response.status === 429 && step.status !== 429)
      response = yield { ...sent, afterUs: RATE_LIMIT_US };
    if (typeof response === 'string')
      return { why: `${response.startsWith(NOT_SENT) ? '' : 'got no response: '}${response}` };
    const mismatch = mismatchOf(step, response);
    const logged = response.status >= 500 && response.logged !== undefined ? `. ${response.logged}` : '';
    if (mismatch !== undefined) return { ...mismatch, why: mismatch.why + logged };
    const given = givenFieldsOf(response);
    pass.given.set(at, given);
    if (script.once.has(at)) this.#madeOnce.set(at, given);
    this.#worked.add(at);
    return undefined;
  }

  #valuesOf(script: Script, { id, all, values }: Pass): readonly Fresh[] {
    const fresh = freshIn(script, all);
    for (const one of fresh) if (!values.has(one)) values.set(one, freshValue(one, fresh, id, this.#random));
    return [...fresh.map((one): Fresh => [one.value, values.get(one)!, one.step]), ...this.#variables];
  }
}
