/**
 * For `show --emit script`: finds the requests that reproduce a race, by rehearsing them in a simulation.
 * Real servers cannot restore their data, so each run of the script must create the state that it needs.
 */
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { isSafe } from '../requests/operations.ts';
import type { PairTrial } from '../search/pairs.ts';
import type { Script } from '../world/harness.ts';
import type { SavedData } from '../world/server-data.ts';
import { Obstacle, restore } from '../world/starts.ts';
import type { AccountValues } from './account-values.ts';
import type { Exchange } from './exchanges.ts';
import { fit, guess, NAMINGS, type Naming } from './fit.ts';
import type { Player } from './player.ts';
import { chooseReads, type Read, type Readable } from './reads.ts';
import { gistOf, runEachWay, runPair, sendEarlier, WAYS, type Run, type Steps, type Way } from './runs.ts';
import { Secrets } from './secrets.ts';
import { Templates, type Template } from './templates.ts';

/** The requests of the repro, and further ones that the survey knows. */
export interface Recording {
  readonly earlier: readonly Exchange[];
  readonly pair: readonly [Exchange, Exchange];
  /** The runs of the pair, each way. */
  readonly runs: readonly Run[];
  readonly reads: readonly Exchange[];
  /** Each list may undo what the pair has done. */
  readonly undos: readonly (readonly Exchange[])[];
  /** The data before the first call, with the accounts that the script asks for. */
  readonly start: SavedData;
  readonly accounts: AccountValues;
}

export interface Rehearsed {
  readonly steps: Steps;
  readonly reads: readonly Read[];
  readonly runs: readonly Run[];
  /** Of all runs, with their earlier requests. */
  readonly allSteps: readonly Step[];
  readonly mails: number;
  /** No requests make the state again. */
  readonly needsReset: boolean;
  readonly needsTwo: boolean;
  readonly templates: Templates;
}

type Proof = Pick<Rehearsed, 'steps' | 'reads' | 'runs' | 'allSteps' | 'mails'>;

/** Each way comes twice, and follows two different ways. */
const WAYS_IN_TURN: readonly Way[] = [0, 1, 'together', 1, 0, 'together'];
/** The most runs that look for needless requests. */
const SHORTENINGS_MAX = 24;
/** So many of the requests that a first run does not need are tried for later runs. */
const ONE_MORE_MAX = 3;

/** @returns why there is no script, as the rest of a sentence. @throws Obstacle */
export function* rehearse(
  player: Player,
  trial: PairTrial,
  recording: Recording,
  databases: readonly Readable[],
): Script<Rehearsed | string> {
  let withReset: Rehearsed | null = null;
  let leftOut: Exchange | undefined;
  const tried = new Set<string>();
  for (const naming of NAMINGS) {
    if (naming === 'none' && withReset !== null) break;
    const rehearsal = new Rehearsal(player, trial, recording, databases);
    const steps = yield* rehearsal.fitAll(naming);
    leftOut ??= rehearsal.leftOut.find(({ needsMail }) => needsMail) ?? rehearsal.leftOut[0];
    const key = JSON.stringify(steps && [...steps.earlier, ...steps.pair].map(({ texts }) => texts));
    if (steps === null || tried.has(key)) continue;
    tried.add(key);
    const found: Rehearsed | null = yield* rehearsal.prove(steps, withReset === null);
    if (found?.needsReset === false) return found;
    withReset ??= found;
  }
  if (withReset !== null) return withReset;
  if (leftOut?.needsMail === true) return whyNoMail(leftOut);
  return leftOut === undefined
    ? 'when its requests are sent again, no status, route or query shows the race in each run'
    : `${leftOut.request.route} does not work when it is sent again with live ids`;
}

export function whyNoMail({ request }: Exchange): string {
  return `${request.route} needs a code from a mail, and a script cannot read mails`;
}

class Rehearsal {
  /** The requests for which no template works. */
  readonly leftOut: Exchange[] = [];
  readonly #player: Player;
  readonly #recording: Recording;
  readonly #databases: readonly Readable[];
  readonly #templates: Templates;
  #trial: PairTrial;
  /** The data after the logins. Programs limit their number, so they are sent once. */
  #start: SavedData;
  /** All that may come before the pair, in their order. */
  #all: readonly Template[] = [];

  constructor(player: Player, trial: PairTrial, recording: Recording, databases: readonly Readable[]) {
    this.#player = player;
    this.#trial = trial;
    this.#recording = recording;
    this.#databases = databases;
    this.#start = recording.start;
    this.#templates = new Templates(
      new Secrets([...recording.earlier, ...recording.pair, ...recording.reads]),
      recording.accounts,
    );
  }

  /** Null: one of the pair is left out. */
  *fitAll(naming: Naming): Script<Steps | null> {
    const player = this.#player;
    const all: Template[] = [];
    yield* player.beginRun(this.#start);
    for (const source of this.#recording.earlier) {
      const template = yield* this.#fit(source, naming, true);
      if (template !== null) all.push(template);
    }
    const saved = yield* player.save();
    const a = yield* this.#fit(this.#recording.pair[0], naming, false);
    yield* restore(player.bench.harness, saved);
    const b = yield* this.#fit(this.#recording.pair[1], naming, false);
    saved.release();
    this.#all = all;
    return a && b && this.#stepsWith(all.filter(mayMatter), [a, b]);
  }

  *#fit(source: Exchange, naming: Naming, gives: boolean): Script<Template | null> {
    const template = yield* fit(this.#player, this.#templates, source, { naming, gives });
    if (template === null) this.leftOut.push(source);
    return template;
  }

  /** @param mayReset whether a script that needs `--reset` will do */
  *prove(whole: Steps, mayReset: boolean): Script<Rehearsed | null> {
    yield* this.#logIn();
    const { isOnOne } = this.#trial;
    this.#trial = { ...this.#trial, isOnOne: true };
    const needsTwo = !(yield* this.#isAsRecorded(whole));
    this.#trial = { ...this.#trial, isOnOne: !needsTwo };
    if (needsTwo && (isOnOne || !(yield* this.#isAsRecorded(whole)))) return null;
    const short = yield* this.#shortened(whole);
    const both = short.earlier.length < whole.earlier.length ? [short, whole] : [short];
    const rest = { needsTwo, templates: this.#templates };
    for (const steps of this.#repeatable(both)) {
      const proof = yield* this.#proofOf(steps, false);
      if (proof !== null) return { ...proof, ...rest, needsReset: false };
    }
    for (const steps of mayReset ? both : []) {
      const proof = yield* this.#proofOf(steps, true);
      if (proof !== null) return { ...proof, ...rest, needsReset: true };
    }
    return null;
  }

  *#logIn(): Script {
    const player = this.#player;
    yield* player.beginRun(this.#recording.start);
    for (const login of this.#all.filter(isLogin)) yield* player.send(login);
    this.#start = yield* player.save();
  }

  /** A program that leaks connections hangs after so many requests. A script sends far fewer. */
  *#withRestart<T>(attempt: () => Script<T>): Script<T> {
    try {
      return yield* attempt();
    } catch (error) {
      if (!(error instanceof Obstacle)) throw error;
      yield* this.#player.restartPrograms();
      yield* this.#logIn();
      return yield* attempt();
    }
  }

  /** Adds the requests whose responses these need. */
  #stepsWith(wanted: readonly Template[], pair: Steps['pair'], more: readonly Template[] = []): Steps {
    const needed = new Set(wanted);
    const addGivers = ({ live }: Template): void => {
      for (const one of this.#all) if (live.some(({ giver }) => giver === one.source)) needed.add(one);
    };
    [...pair, ...more].forEach(addGivers);
    // A set also visits what is added meanwhile.
    needed.forEach(addGivers);
    const own = this.#all.filter((one) => needed.has(one));
    return {
      logins: own.filter(isLogin),
      earlier: own.filter((one) => !isLogin(one)),
      undos: [],
      pair,
      reads: [],
    };
  }

  #isAsRecorded(steps: Steps): Script<boolean> {
    return this.#withRestart(() => this.#runsAsRecorded(steps));
  }

  *#runsAsRecorded(steps: Steps): Script<boolean> {
    yield* this.#player.beginRun(this.#start);
    if ((yield* sendEarlier(this.#player, steps)) === null) return false;
    for (const way of WAYS.toReversed()) {
      const [run] = yield* runEachWay(this.#player, this.#trial, steps, [way]);
      if (run === undefined || !this.#isLikeRecorded(run)) return false;
    }
    return true;
  }

  #isLikeRecorded(run: Run): boolean {
    return this.#recording.runs.some((one) => one.way === run.way && gistOf(one) === gistOf(run));
  }

  /** Leaves out all requests, then halves, then quarters, as delta debugging does. */
  *#shortened(whole: Steps): Script<Steps> {
    let kept = whole.earlier.filter(mayMatter);
    let best = this.#stepsWith(kept, whole.pair);
    const tried = new Set<string>();
    const keyOf = ({ earlier }: Steps): string => earlier.map((one) => this.#all.indexOf(one)).join();
    for (let size = kept.length; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2))
      for (let end = kept.length; end > 0 && tried.size < SHORTENINGS_MAX; end -= size) {
        const fewer = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
        const steps = this.#stepsWith(fewer, whole.pair);
        if (keyOf(steps) !== keyOf(best)) {
          if (tried.has(keyOf(steps))) continue;
          tried.add(keyOf(steps));
          if (!(yield* this.#isAsRecorded(steps))) continue;
        }
        kept = fewer;
        best = steps;
      }
    return best;
  }

  /** The steps that may make the state again and again, the shortest first. */
  #repeatable([short, ...longer]: readonly Steps[]): readonly Steps[] {
    if (short === undefined) return [];
    const withUndos = this.#recording.undos.map((sources): Steps => {
      const undos = firstOfEach(
        sources.map((source) => guess(this.#templates, source)),
        ({ texts }) => texts.join(),
      );
      const { logins, earlier } = this.#stepsWith(short.earlier, short.pair, undos);
      const needsEarlier = undos.some(({ live }) =>
        live.some(({ giver }) => earlier.some(({ source }) => source === giver)),
      );
      return {
        ...short,
        logins,
        undos,
        earlier: needsEarlier ? [...earlier, ...undos] : [...undos, ...earlier],
      };
    });
    const withOneMore = (longer[0]?.earlier ?? [])
      .filter((one) => !short.earlier.includes(one))
      .slice(-ONE_MORE_MAX)
      .map((one) => this.#stepsWith([...short.earlier, one], short.pair))
      .reverse();
    // The pair may use up its login.
    const loggingIn = { ...short, logins: [], earlier: [...short.logins, ...short.earlier] };
    return [short, ...withUndos, ...withOneMore, ...longer, ...(short.logins.length > 0 ? [loggingIn] : [])];
  }

  /**
   * Makes all runs as the script does. Null: they differ from the recorded ones, or no read shows the race.
   */
  *#proofOf(steps: Steps, hasReset: boolean): Script<Proof | null> {
    const isKnown = ({ giver }: Template['live'][number]): boolean =>
      [...steps.earlier, ...this.#all.filter(isLogin)].some(({ source }) => source === giver);
    const routes = this.#recording.reads
      .map((source) => guess(this.#templates, source))
      .filter(({ live }) => live.every(isKnown));
    // A read may fill a cache, and so change the race.
    for (const reads of routes.length > 0 ? [routes, []] : [[]]) {
      const played = yield* this.#withRestart(() => this.#runAll({ ...steps, reads }, hasReset));
      const chosen = played && chooseReads(played.runs, reads, this.#databases, this.#player.bench.roles);
      if (played === null || chosen === null) continue;
      const used = chosen.flatMap(({ route }) => route ?? []);
      const { logins } = this.#stepsWith([], steps.pair, [...steps.earlier, ...used]);
      const once = logins.filter((one) => !steps.earlier.includes(one));
      return { ...played, steps: { ...steps, logins: once, reads: used }, reads: chosen };
    }
    return null;
  }

  *#runAll(steps: Steps, hasReset: boolean): Script<Omit<Proof, 'steps' | 'reads'> | null> {
    const player = this.#player;
    const runs: Run[] = [];
    const allSteps: Step[] = [];
    let mails = 0;
    for (const way of WAYS_IN_TURN) {
      yield* player.beginRun(hasReset || runs.length === 0 ? this.#start : null);
      const saved = yield* player.save();
      const earlier = yield* sendEarlier(player, steps);
      const run = earlier && (yield* runPair(player, this.#trial, steps, way));
      mails = Math.max(mails, saved.changes(0).filter(({ kind }) => kind === 'mail').length);
      saved.release();
      if (run === null || !this.#isLikeRecorded(run)) return null;
      runs.push(run);
      allSteps.push(...(earlier ?? []), ...run.steps);
    }
    return { runs, allSteps, mails };
  }
}

function mayMatter({ source }: Template): boolean {
  return source.commits.length > 0 || !isSafe(source.request);
}

/** It logs in to an account that was there before. */
function isLogin({ variables, live, hasNames, texts: [, body = ''] }: Template): boolean {
  return live.length === 0 && !hasNames && variables.some(({ name }) => body.includes(`{{${name}`));
}
