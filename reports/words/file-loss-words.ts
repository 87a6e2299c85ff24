/** Says what a power cut has done to files, and why it could. */
import type { FileLoss } from '../../core/text/file-loss.ts';
import { counted } from './figures.ts';

const namedMax = 3;

/** `the power cut removed /journal: its folder was not synced` */
export function fileLossWords(losses: readonly FileLoss[]): string {
  const tornFirst = losses.toSorted((a, b) => Number(isTorn(b)) - Number(isTorn(a)));
  const more = losses.length > namedMax ? [`changed ${counted(losses.length - namedMax, 'more file')}`] : [];
  return `the power cut ${[...tornFirst.slice(0, namedMax).map(wordsOf), ...more].join('. It ')}`;
}

function isTorn(loss: FileLoss): boolean {
  return loss.how === 'shortened' && loss.isTorn === true;
}

function shortenedWords(loss: Extract<FileLoss, { how: 'shortened' }>): string {
  const file = loss.isEarlier === true ? `an earlier ${loss.path}` : loss.path;
  const bytes = counted(loss.bytes, 'byte');
  return isTorn(loss)
    ? `left ${file} torn, without its last ${bytes}: its data was not synced`
    : `removed ${bytes} from the end of ${file}: the write was not synced`;
}

function wordsOf(loss: FileLoss): string {
  const { path } = loss;
  switch (loss.how) {
    case 'removed':
      return `removed ${path}: its folder was not synced`;
    case 'restored':
      return `brought back ${path}: its folder was not synced`;
    case 'replaced':
      return `brought back the earlier ${path}: its folder was not synced`;
    case 'shortened':
      return shortenedWords(loss);
    case 'reverted':
      return `undid a change of ${path}: it was not synced`;
  }
}
