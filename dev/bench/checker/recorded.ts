/**
 * Measures the time for checking recorded histories of real systems, without reading the files.
 *
 * The folder has a file `verdicts.tsv` with a heading and a line for each history: file, `true` or `false`
 * (whether it is linearizable), and the microseconds that another checker took.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkLinearizable, parseHistory, writeHistory } from '../../../properties/index.ts';
import type { Operation } from '../../../properties/index.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { modelNamed } from '../../../properties/history/linearizability/models-by-name.ts';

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
}

/** Number of timed rounds, after as many for warming up. */
const ROUNDS = 60;

/** @param once check all histories only once, without warming up */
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
  if (!once) for (let i = 0; i < rounds; i += 1) for (const one of all) check(one);
  const us = all.map(() => [] as number[]);
  for (let i = 0; i < rounds; i += 1) all.forEach((one, at) => us[at]!.push(check(one)));
  return {
    files: all.map(({ file, referenceUs }, at) => ({ file, referenceUs, us: us[at]! })),
  };
}

export function recordedIn(folder: string): readonly Recorded[] {
  const lines = readFileSync(join(folder, 'verdicts.tsv'), 'utf8').trim().split('\n').slice(1);
  return lines.map((line) => {
    const [file, verdict, us] = line.split('\t') as [string, string, string];
    const { operations, model, format } = parseHistory(readFileSync(join(folder, file)), {
      name: file,
      strictCas: true,
    });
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
  new Error(`${file}: checked ${verdict}, but it is ${isLinearizable ? '' : 'not '}linearizable.`);

/** Wall microseconds. */
function check({ model, operations }: Recorded): number {
  const beganMs = performance.now();
  checkLinearizable(model, operations, { verdictOnly: true });
  return (performance.now() - beganMs) * 1e3;
}
