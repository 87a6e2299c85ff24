/** A promise that never settles is a step of the timeline, and so is the event that dropped it. */
import type { Line } from '../../../../reports/programs/log/line.ts';
import { strandsOf } from '../../../../reports/programs/log/strands.ts';
import { exact } from '../../../../reports/words/figures.ts';
import type { Candidate } from './candidate.ts';
import type { Drop } from './dropped.ts';
import type { Look } from './look.ts';

/** Each step stands at the end of its event, before a violation in it. */
const ORDER = Number.MAX_SAFE_INTEGER - 1;

export function stepsOf(look: Look, candidate: Candidate, drop: Drop | undefined): readonly Line[] {
  if (candidate.began === undefined) return [];
  const {
    node: host,
    began: { text: began, cause },
  } = candidate;
  const strand = strandsOf(look.record, look.requests)(cause);
  const step = ({ seq, at }: Pick<Line, 'seq' | 'at'>, text: string): Line => {
    const id = `wait ${host} ${seq} ${text}`;
    return {
      kind: 'detail',
      seq,
      at,
      order: ORDER,
      host,
      text,
      isBad: true,
      strand,
      processes: id,
      shape: id,
      id,
    };
  };
  if (drop === undefined) return [step(candidate, `${began}. It never settled`)];
  if (drop.seq === candidate.seq) return [step(candidate, `${began}. Nothing kept a way to settle it`)];
  const where = drop.statement === null ? '' : `: it was dropped ${drop.statement}`;
  const lost = `lost the last way to settle the promise of event ${exact(candidate.seq)}${where}`;
  return [step(candidate, began), step(drop, lost)];
}
