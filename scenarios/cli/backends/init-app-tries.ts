/** Lets `init app` try its candidates, and prints each try. */
import { resolve } from 'node:path';
import { inOneLine } from '../../../core/text/visible.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { App, Guess } from '../../backends/init-app/app.ts';
import type { Reading } from '../../backends/init-app/read-app.ts';
import { formatTry } from '../../backends/init-app/tries/result-words.ts';
import { search } from '../../backends/init-app/tries/search.ts';
import type { Tried } from '../../backends/init-app/tries/tried.ts';
import { budget, Tries, triesEntry } from '../../backends/init-app/tries/tries.ts';
import { maskedBeforeRun } from '../../engine/secrets/mask.ts';
import { installationOf } from '../../programs/runtime/around-plan.ts';
import { TryThread, unfinishedTry } from '../../programs/try-start/try-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { loadSource } from '../../worker/load.ts';
import { paragraphs } from './init-app-words.ts';

const maxLength = 240;

export interface TriedGuess {
  readonly guess: Guess;
  /** Null: no try has run this guess. */
  readonly tried: Tried | null;
  readonly notes: readonly string[];
}

export async function tryCandidates(
  reading: Reading,
  first: Guess,
  write: (app: App) => void,
  outlet: Outlet,
): Promise<TriedGuess> {
  const warning = `init app now runs your project's code in the simulation, without your .env files and without a network. It stops after ${budget.tries} start attempts, or ${budget.seconds / 60} minutes of CPU time. --no-start skips this.`;
  outlet.say([...paragraphs('Start:', [warning]), '']);
  const thread = new TryThread(triesEntry, unfinishedTry);
  const tries = new Tries(reading, thread, {
    begins(number, title, app) {
      write(app);
      outlet.say(paragraphs(`Attempt ${number}:`, [short(maskedBeforeRun(title))]));
    },
    ended: (tried) => outlet.say(paragraphs('', [short(formatTry(tried))])),
  });
  const tried = await search(tries, first).finally(() => thread.stop());
  outlet.say(['']);
  if (tries.blocked !== undefined) return { guess: tries.blocked, tried: null, notes: [] };
  const notes = [...tries.leftOut].map(
    ([title, why]) => `${maskedBeforeRun(title)} is left out. ${short(why)}`,
  );
  if (tries.isSpent)
    notes.push('The limit of start attempts was reached, so some possible settings were not tried.');
  return { guess: tried?.guess ?? first, tried, notes };
}

/**
 * Loads the written scenario and runs its set-up, so that the first run finds that in the cache.
 * @returns the lines of its error
 */
export async function prepareFirstRun(file: string): Promise<string[]> {
  try {
    for (const { scenario } of await loadSource({ from: 'file', file: resolve(file) }))
      installationOf(scenario.system).prepare?.();
    return [];
  } catch (error) {
    // The scenario is written by now, so an error in it is printed, and the exit code stays 0.
    if (error instanceof CannotRun || error instanceof InputError || error instanceof ScenarioError)
      return error.message.split('\n');
    throw error;
  }
}

function short(text: string): string {
  const line = inOneLine(text);
  return line.length > maxLength ? `${line.slice(0, maxLength)}…` : line;
}
