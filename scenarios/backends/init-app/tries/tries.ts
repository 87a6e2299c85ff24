/** Runs the attempts (*tries*) of `init app` to start an application, and limits their number and time. */
import { ownFile } from '../../../engine/input/own-files.ts';
import type { LoginOrder, SeenLogin, TryResult } from '../../../programs/try-start/contract.ts';
import { usedSeconds, type TryThread } from '../../../programs/try-start/try-thread.ts';
import type { App, Guess } from '../app.ts';
import { makeApp } from '../make-app.ts';
import type { Reading } from '../read-app.ts';
import { orderOf } from './order.ts';
import { maskedResult, maskFor } from './private-mask.ts';
import type { Tried } from './tried.ts';

/** The file of the thread that makes the tries. */
export const triesEntry = ownFile('scenarios/backends/init-app/tries/worker');

/** Times are processor times, so that a busy machine writes the same scenario. */
export const budget = { tries: 40, seconds: 420, secondsPerTry: 180, secondsPerLogin: 60 } as const;

export interface TryListener {
  /** It must write the files of the scenario, because programs load some of them. */
  begins(number: number, title: string, app: App): void;
  ended(tried: Tried): void;
}

interface Candidate {
  readonly title: string;
  readonly guess: Guess;
}

export class Tries {
  readonly reading: Reading;
  /** Why a candidate is left out, by its title. */
  readonly leftOut = new Map<string, string>();
  /** `NAME=value`: a change that was kept once is not made again. */
  readonly usedValues = new Set<string>();
  /** A guess that needs a package which is not installed. No try follows it. */
  blocked: Guess | undefined;
  readonly #listener: TryListener;
  readonly #thread: TryThread;
  readonly #results = new Map<string, TryResult>();
  readonly #until = usedSeconds() + budget.seconds;
  #forwarded: string | undefined;

  constructor(reading: Reading, thread: TryThread, listener: TryListener) {
    this.reading = reading;
    this.#thread = thread;
    this.#listener = listener;
  }

  get isSpent(): boolean {
    return this.#results.size >= budget.tries || usedSeconds() >= this.#until;
  }

  /** Null: no further try can run. A scenario that has had its try costs nothing. */
  run(candidate: Candidate): Promise<Tried | null> {
    return this.#run(candidate);
  }

  /**
   * Null: it has no login, or the search for one could not run.
   * @param started has shown the routes. The result keeps all that it has seen
   */
  async logIn(candidate: Candidate, started: Tried): Promise<(Tried & { login: SeenLogin }) | null> {
    const routes = started.router?.ofLogin ?? [];
    const tried = routes.length === 0 ? null : await this.#run(candidate, { url: started.app.url, routes });
    if (tried?.login === undefined) return null;
    return { ...started, guess: tried.guess, app: tried.app, login: tried.login };
  }

  async #run({ title, guess }: Candidate, login?: LoginOrder): Promise<Tried | null> {
    const app = makeApp(this.reading, guess);
    const order = { ...orderOf(this.reading, app), ...(login && { login }) };
    const forwarded = app.forwarded && JSON.stringify(app.forwarded);
    const key = JSON.stringify([order, forwarded]);
    const known = this.#results.get(key);
    if (known !== undefined) return { ...known, guess, app };
    if (app.missingPackages.length > 0) this.blocked ??= guess;
    if (this.isSpent || this.blocked !== undefined) return null;
    // The thread has compiled the earlier text of that preload.
    if (forwarded !== undefined && forwarded !== (this.#forwarded ?? forwarded)) await this.#thread.stop();
    this.#forwarded = forwarded ?? this.#forwarded;
    this.#listener.begins(this.#results.size + 1, title, app);
    const seconds = Math.min(
      login ? budget.secondsPerLogin : budget.secondsPerTry,
      this.#until - usedSeconds(),
    );
    const result = maskedResult(await this.#thread.run(order, seconds), maskFor(this.reading.project));
    this.#results.set(key, result);
    this.#listener.ended({ ...result, guess, app });
    return { ...result, guess, app };
  }
}
