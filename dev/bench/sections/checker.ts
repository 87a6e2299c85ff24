/**
 * The checker for linearizability. Each history is checked in a process of its own, because the memory that a
 * process has used never gets less.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { mean, sum, transpose } from 'd3-array';
import type { CollectionHistory } from '../checker/collection-history.ts';
import type { CoordinatedHistory } from '../checker/coordinated.ts';
import type { GrowingFigures, GrowingHistory } from '../checker/growing.ts';
import type { RecordedFigures } from '../checker/recorded.ts';
import { measureInOwnProcess } from '../own-process.ts';
import { figure, repeated, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';
import { compact } from '../table.ts';

export const name = 'checker';
export const about =
  'Checking histories: a million operations of 50 clients on 100 keys while they come, 100,000 operations of locks and of barriers by search, queues and sets of up to a million operations as `check` reads and explains them, and recorded histories, if a folder is given.';

/** By default V8 fills three times 16 MB before it collects garbage, which would be most of the memory. */
const smallYoung = ['--max-semi-space-size=4'];
const growingHistories = [
  { id: 'distinct', label: 'distinct values', values: 0 },
  { id: 'distinct-small-young', label: 'the same, frequent collection', values: 0, nodeFlags: smallYoung },
  { id: 'values-1000', label: '1,000 values', values: 1_000 },
  { id: 'values-100', label: '100 values', values: 100 },
  { id: 'values-5', label: '5 values', values: 5 },
] as const;
const collectionSizes = [10_000, 100_000, 1_000_000];
/** A shorter history may end before it has lost an element. */
const collectionSizeMin = 100;

export async function measure(measuring: Measuring): Promise<Measured> {
  const growing = await checkGrowing(measuring);
  const coordinated = await checkCoordinated(measuring);
  const collections = await checkCollections(measuring);
  const { histories } = measuring;
  const recorded = histories === undefined ? {} : await checkRecorded(measuring, resolve(histories));
  return {
    figures: [...growing.figures!, ...coordinated, ...collections, ...(recorded.figures ?? [])],
    notes: [...growing.notes!, ...(recorded.notes ?? [])],
  };
}

async function checkGrowing(measuring: Measuring): Promise<Measured> {
  const figures: Figure[] = [];
  const notes: string[] = [];
  for (const { id, label, values, ...flags } of growingHistories) {
    const history: GrowingHistory = { values, operations: sized(measuring, 1_000_000) };
    const all = await repeated(
      measuring,
      label,
      () =>
        measureInOwnProcess<GrowingFigures>('checker/growing', history, { ...flags, stop: measuring.stop }),
      0,
    );
    figures.push(
      figure(id, label, 'wallSeconds', all, ({ seconds }) => seconds),
      figure(`${id}-memory`, label, 'residentMegabytes', all, ({ residentMb }) => residentMb),
    );
    notes.push(`${label}: ${all[0]!.verdict}, ${compact(all[0]!.states)} states`);
  }
  return { figures, notes };
}

async function checkCoordinated({ repeats, stop, ...measuring }: Measuring): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const model of ['lock', 'barrier'] as const) {
    measuring.onProgress(`${model}s`);
    const history: CoordinatedHistory = { model, operations: sized(measuring, 100_000), repeats };
    const seconds = await measureInOwnProcess<readonly number[]>('checker/coordinated', history, { stop });
    figures.push(figure(`${model}s`, `${model}s, by search`, 'wallSeconds', seconds, Number));
  }
  return figures;
}

/** Each history takes seconds in a process of its own, so it is measured once. */
async function checkCollections(measuring: Measuring): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const collection of ['queue', 'set'] as const) {
    for (const losesElement of [false, true]) {
      for (const size of collectionSizes) {
        const label = `${collection} of ${compact(size)}${losesElement ? ', one element lost' : ''}`;
        measuring.onProgress(label);
        const operations = Math.max(collectionSizeMin, sized(measuring, size));
        const history: CollectionHistory = { collection, operations, losesElement };
        const seconds = await measureInOwnProcess<number>('checker/collections', history, {
          stop: measuring.stop,
        });
        const id = `${collection}-${size}${losesElement ? '-lost' : ''}`;
        figures.push(figure(id, label, 'cpuSeconds', [seconds], Number));
      }
    }
  }
  return figures;
}

async function checkRecorded(measuring: Measuring, folder: string): Promise<Measured> {
  if (!existsSync(join(folder, 'verdicts.tsv')))
    return { notes: [`no recorded histories: ${folder} has no verdicts.tsv`] };
  const check = (once: boolean): Promise<RecordedFigures> =>
    measureInOwnProcess('checker/recorded', { folder, once }, { stop: measuring.stop });
  const fresh = await repeated(measuring, 'recorded, in fresh processes', () => check(true), 0);
  measuring.onProgress('recorded, warm');
  const { files } = await check(false);
  const referenceUs = sum(files, (one) => one.referenceUs);
  /** The time for all files, round by round. */
  const rounds = (all: RecordedFigures['files']): number[] =>
    transpose(all.map(({ us }) => us)).map((us) => sum(us));
  const logs = transpose(files.map((one) => one.us.map((us) => Math.log(us / one.referenceUs))));
  const unit = 'partOfReference';
  const part = (us: number): number => us / referenceUs;
  const inFresh = fresh.flatMap((one) => rounds(one.files));
  return {
    figures: [
      figure('recorded-warm', 'recorded, warm', unit, rounds(files), part),
      figure('recorded-warm-mean', '  geometric mean of files', unit, logs, (all) => Math.exp(mean(all)!)),
      figure('recorded-fresh', 'recorded, in a fresh process', unit, inFresh, part),
      ...files.map(({ file, referenceUs: reference, us }) =>
        figure(`recorded-${file}`, `${file}, reference ${compact(reference)}`, 'wallUs', us, Number),
      ),
    ],
  };
}
