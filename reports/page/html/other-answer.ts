/** Finds the words in which two runs answer the same request differently. */
import type { Timeline, TimelineStep } from '../../timeline/step.ts';

const arrow = ' → ';

/**
 * The text of a step in three parts, of which the middle one differs; null if the other run shows no other
 * answer to its request.
 */
export function otherAnswer(step: TimelineStep, others: Timeline): readonly [string, string, string] | null {
  const asked = step.text.slice(0, step.text.indexOf(arrow) + arrow.length);
  if (step.differs !== true || !asked.endsWith(arrow)) return null;
  const other = others.find(
    ({ node, strand, text }) => node === step.node && strand === step.strand && text.startsWith(asked),
  );
  if (other === undefined) return null;
  const [own, theirs] = [step.text.split(' '), other.text.split(' ')];
  const from = own.findIndex((word, i) => word !== theirs[i]);
  if (from < 0) return null;
  const to =
    1 +
    Math.max(
      from,
      own.findLastIndex((word, i) => word !== theirs[i + theirs.length - own.length]),
    );
  return [own.slice(0, from).join(' '), own.slice(from, to).join(' '), own.slice(to).join(' ')];
}
