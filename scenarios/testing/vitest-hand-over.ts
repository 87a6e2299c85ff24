/**
 * Passes results of `expectHolds` to the reporter: one file for each call, in a folder that the reporter puts
 * into the environment. Files, because tests run in separate processes or threads, pages have megabytes, and
 * Vitest is not imported. Without a reporter nothing is written.
 */
import { randomUUID } from 'node:crypto';
import type { ScenarioTest } from '../../reports/words/commands.ts';
import { toRunDocument } from '../../reports/result/json.ts';
import type { CampaignTally } from '../../reports/result/tally.ts';
import { writeWhole } from '../engine/input/whole-file.ts';
import type { ShrunkRun } from '../engine/replay/shrunk-repro.ts';
import type { Attempt, CurrentTest } from './current-test.ts';

/** Environment variable with the folder. Workers inherit it from the process of the reporter. */
export const handOverVariable = 'STORMGLASS_HAND_OVER';

/** The result of one call so far. */
export interface HandOver {
  readonly test: ScenarioTest;
  readonly attempt?: Attempt | undefined;
  /** Number of the call in its worker, from 1. */
  readonly order: number;
  /** The campaign of one scenario; `complete` says whether all its seeds ran. */
  readonly campaign: CampaignTally;
  /** Hash of the run of the failing seed, 12 hex digits; null if none failed. */
  readonly hash: string | null;
  /** The error of the call; null if it held or has not ended. */
  readonly failure: string | null;
  /** Why the call has no verdict; null if it has one. */
  readonly problem: string | null;
  /** The HTML page of the failing seed. */
  readonly page: string | null;
  /** Why there is no page, in a sentence. */
  readonly pageProblem: string | null;
  /** The run of that page, if it is not the seed's own: the smallest one, with its experiments. */
  readonly shrunk?: ShrunkRun | undefined;
}

/** These facts about a call are known only at its end. */
export type CallEnd = Pick<HandOver, 'failure' | 'hash' | 'page' | 'pageProblem' | 'shrunk'>;

const NOT_ENDED =
  'The test has ended before its call of expectHolds. It has run into its timeout, or it did not await the call.';

let calls = 0;

/**
 * Writes the result of a call. The first write is at its start, so that a call that never ends appears in the
 * report.
 */
export class HandingOver {
  readonly #folder: string;
  readonly #name = randomUUID();
  readonly #order: number;
  readonly #current: CurrentTest;
  #campaign: CampaignTally | null = null;
  #hasEnded = false;

  constructor(folder: string, current: CurrentTest) {
    this.#folder = folder;
    this.#current = current;
    calls += 1;
    this.#order = calls;
  }

  /** @throws InputError OUT_NOT_WRITABLE */
  report(campaign: CampaignTally, rest: CallEnd | null = null): void {
    this.#campaign = campaign;
    this.#hasEnded = rest !== null;
    this.#write(campaign, rest, this.#hasEnded ? null : NOT_ENDED);
  }

  /** The call rejects with this message. Unless that is its verdict, the reports say that it has none. */
  rejects(message: string): void {
    if (this.#campaign !== null && !this.#hasEnded) this.#write(this.#campaign, null, message);
  }

  #write(campaign: CampaignTally, rest: CallEnd | null, problem: string | null): void {
    const { page = null, hash = null, failure = null, pageProblem = null, shrunk } = rest ?? {};
    if (page !== null) writeWhole(this.#folder, `${this.#name}.html`, page);
    const kept = {
      test: this.#current.test,
      attempt: this.#current.attempt,
      problem,
      order: this.#order,
      failure,
      hash,
      pageProblem,
      shrunk,
      paged: page !== null,
      document: toRunDocument(campaign),
    };
    writeWhole(this.#folder, `${this.#name}.json`, JSON.stringify(kept));
  }
}

/** The folder that a reporter reads; null without a reporter. */
export function handOverFolder(): string | null {
  return process.env[handOverVariable] || null;
}
