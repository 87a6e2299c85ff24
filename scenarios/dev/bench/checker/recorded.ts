/**
 * Measures the time for judging recorded histories of real systems, without reading the files; also with one
 * technique of the search switched off.
 *
 * The folder has a file `verdicts.tsv` with a heading and a line for each history: file, `true` or `false`
 * (whether it is linearizable), and the microseconds that another checker took.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sum } from 'd3-array';
import { checkLinearizable, parseHistory, writeHistory } from '../../../../properties/index.ts';
import type { Operation } from '../../../../properties/index.ts';
import { componentsOf } from '../../../../properties/history/linearizability/components.ts';
import type { AnyModel } from '../../../../properties/history/linearizability/model.ts';
import { modelNamed } from '../../../../properties/history/linearizability/models-by-name.ts';
import { search } from '../../../../properties/history/linearizability/search.ts';
import { everyTechnique } from '../../../../properties/history/linearizability/techniques.ts';
import type { Techniques } from '../../../../properties/history/linearizability/techniques.ts';

/** A history with its known verdict. */
interface Recorded {
  readonly file: string;
  readonly format: string;
  readonly model: AnyModel;
  readonly operations: readonly Operation[];
  readonly isLinearizable: boolean;
  /** Time of another checker, in microseconds. */
  readonly referenceUs: number;
}

export interface RecordedFigures {
  readonly files: readonly {
    readonly file: string;
    readonly referenceUs: number;
    readonly us: readonly number[];
  }[];
  /** Times with each technique switched off in turn; the first with all of them. */
  readonly without: readonly ({ readonly technique: string | null } & Judged)[];
}

interface Judged {
  readonly us: readonly number[];
  readonly states: number;
  /** Histories for which the search ran out of budget. */
  readonly undecided: number;
}

/** Number of timed rounds, after as many for warming up. */
const ROUNDS = 60;
const MAX_STATES = 2_000_000;
/** If judging all of them takes longer, one round is enough. */
const SLOW_US = 2e6;

/** @param once judge all histories only once, without warming up */
export function measure({
  folder,
  once,
}: {
  readonly folder: string;
  readonly once: boolean;
}): RecordedFigures {
  const all = recordedIn(folder);
  if (!once) for (const one of all) verify(folder, one);
  const rounds = once ? 1 : ROUNDS;
  if (!once) for (let i = 0; i < rounds; i += 1) for (const one of all) judge(one);
  const us = all.map(() => [] as number[]);
  for (let i = 0; i < rounds; i += 1) all.forEach((one, at) => us[at]!.push(judge(one).us));
  const techniques = once ? [] : [null, ...(Object.keys(everyTechnique) as (keyof Techniques)[])];
  return {
    files: all.map(({ file, referenceUs }, at) => ({ file, referenceUs, us: us[at]! })),
    without: techniques.map((technique) => ({ technique, ...judgeWithout(all, technique) })),
  };
}

function recordedIn(folder: string): readonly Recorded[] {
  const lines = readFileSync(join(folder, 'verdicts.tsv'), 'utf8').trim().split('\n').slice(1);
  return lines.map((line) => {
    const [file, verdict, us] = line.split('\t') as [string, string, string];
    const { operations, model, format } = parseHistory(readFileSync(join(folder, file)), { name: file });
    return {
      file,
      format,
      model: modelNamed(model ?? ''),
      operations,
      isLinearizable: verdict === 'true',
      referenceUs: Number(us),
    };
  });
}

/**
 * The repository has no histories of others, so its tests cannot check these.
 * @throws Error if the public checker gives another verdict, or Porcupine's text is not written as it was
 *   read
 */
function verify(folder: string, { file, format, model, operations, isLinearizable }: Recorded): void {
  const { verdict } = checkLinearizable(model, operations);
  if (verdict !== (isLinearizable ? 'ok' : 'violation')) throw wrongVerdict(file, verdict, isLinearizable);
  if (format === 'porcupine' && writeHistory(operations, format) !== readFileSync(join(folder, file), 'utf8'))
    throw new Error(`${file} is not written as it was read.`);
}

const wrongVerdict = (file: string, verdict: string, isLinearizable: boolean): Error =>
  new Error(`${file}: judged ${verdict}, but it is ${isLinearizable ? '' : 'not '}linearizable.`);

function judgeWithout(all: readonly Recorded[], technique: keyof Techniques | null): Judged {
  const round = () => all.map((one) => judge(one, technique === null ? {} : { [technique]: false }));
  const first = round();
  const took = [sum(first, ({ us }) => us)];
  if (took[0]! < SLOW_US) for (let i = 0; i < 10; i += 1) took.push(sum(round(), ({ us }) => us));
  return {
    us: took,
    states: sum(first, ({ states }) => states),
    undecided: first.filter(({ isDecided }) => !isDecided).length,
  };
}

/** @throws Error if the verdict differs from the known one */
function judge(
  { file, model, operations, isLinearizable }: Recorded,
  techniques: Partial<Techniques> = {},
): { readonly us: number; readonly states: number; readonly isDecided: boolean } {
  const beganMs = performance.now();
  let verdict = 'ok';
  let states = 0;
  for (const part of componentsOf(model, model.prepare?.(operations) ?? operations)) {
    const result = search(model, part.operations, MAX_STATES, techniques);
    states += result.states;
    ({ verdict } = result);
    if (verdict !== 'ok') break;
  }
  const us = (performance.now() - beganMs) * 1e3;
  const isDecided = verdict !== 'undecided';
  if (isDecided && (verdict === 'ok') !== isLinearizable) throw wrongVerdict(file, verdict, isLinearizable);
  return { us, states, isDecided };
}
