/**
 * Cut links that make no wall: one way only, or between hosts that a third one still reaches. Each stands at
 * one of its ends, so that few nodes have a mark: a node that nobody hears has one, not all who do not hear
 * it.
 */
import { hostName, type RunHosts } from '../../../properties/run/hosts.ts';
import type { FaultSpan, RunAbout } from '../run-page.ts';

export interface CutMark {
  readonly host: number;
  /** The hosts that do not receive its messages, and those whose messages it does not receive; ascending. */
  readonly notHeardBy: readonly number[];
  readonly notHearing: readonly number[];
}

const namedMax = 4;

/** The marks of a fault, at servers; links between two clients have none. */
export function cutMarks({ cut }: Pick<FaultSpan, 'cut'>, servers: number): readonly CutMark[] {
  let rest = cut.filter(([from, to]) => Math.min(from, to) < servers);
  const marks: CutMark[] = [];
  while (rest.length > 0) {
    const counts = new Array<number>(servers).fill(0);
    for (const end of rest.flat()) if (end < servers) counts[end]! += 1;
    const host = counts.indexOf(Math.max(...counts));
    const rising = (hosts: readonly number[]) => [...hosts].sort((a, b) => a - b);
    marks.push({
      host,
      notHeardBy: rising(rest.flatMap(([from, to]) => (from === host ? [to] : []))),
      notHearing: rising(rest.flatMap(([from, to]) => (to === host ? [from] : []))),
    });
    rest = rest.filter(([from, to]) => from !== host && to !== host);
  }
  return marks.sort((a, b) => a.host - b.host);
}

/** A mark in words: `not heard by n0, n2`; without names where there is no room for them. */
export function formatCut(
  { notHeardBy, notHearing }: CutMark,
  run: RunHosts & Pick<RunAbout, 'hosts'>,
  named = true,
): string {
  const bothWays = notHeardBy.filter((host) => notHearing.includes(host));
  const only = (some: readonly number[]) => some.filter((host) => !bothWays.includes(host));
  const parts = [
    ['cut off', 'from', 'cut off from all', bothWays],
    ['not heard', 'by', 'heard by no host', only(notHeardBy)],
    ['does not hear', '', 'hears no host', only(notHearing)],
  ] as const;
  return parts
    .filter(([, , , some]) => some.length > 0)
    .map(([what, preposition, all, some]) => {
      if (some.length === run.hosts - 1) return all;
      return named ? `${what} ${preposition === '' ? '' : `${preposition} `}${names(some, run)}` : what;
    })
    .join(', ');
}

function names(hosts: readonly number[], run: RunHosts): string {
  const more = hosts.length - namedMax;
  const named = hosts.slice(0, namedMax).map((host) => hostName(host, run));
  return `${named.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
