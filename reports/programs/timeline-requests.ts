/** Finds the requests of programs that a timeline tells. */
import type { Request } from '../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import type { Task } from '../../properties/programs/requests/tasks.ts';
import type { Timeline } from '../timeline/step.ts';
import { requestWords } from './request-words.ts';

/**
 * Finds for each request the first step of the timeline that tells it. One event may take several requests,
 * so the words decide.
 */
export function reportedRequests(
  record: RunRecord,
  tasks: readonly Task[],
  timeline: Timeline,
): ReadonlyMap<string, number> {
  const { seq } = record.steps;
  const bySeq = new Map<number, Request[]>(timeline.map((step) => [step.seq, []]));
  for (const { requests } of tasks)
    for (const one of requests)
      for (const step of new Set([one.taken, one.answered])) bySeq.get(seq[step] ?? -1)?.push(one);
  const told = new Map<string, number>();
  for (const { seq: at, number, text } of timeline) {
    const there = bySeq.get(at)!.sort((a, b) => a.order - b.order);
    const named = there.filter((one) => text.includes(requestWords(one)));
    const isNew = ({ id }: Request): boolean => !told.has(id);
    const found = named.length === 0 ? there.filter(isNew) : named.filter(isNew).slice(0, 1);
    for (const { id } of found) told.set(id, number);
  }
  return told;
}
