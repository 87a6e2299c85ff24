/** Connections that pile up, that are idle in a transaction, or on which a program waits for an answer. */
import { hostName } from '../../../../properties/run/hosts.ts';
import { counted, instant } from '../../../../reports/words/figures.ts';
import type { WatchedConnection } from '../../../../sim/programs/index.ts';
import type { Candidate } from './candidate.ts';
import { atLine, beganAt, bestLine, folded, isAlive, isAnsweredNow, isOld, OLD_US } from './candidate.ts';
import { observed, type Look } from './look.ts';

/** Pools of healthy programs often have fewer. */
const MANY = 5;

/** @param hanging the hosts on which an await hangs */
export function openConnections(look: Look, hanging: ReadonlySet<number>): Candidate[] {
  const open = look.connections.filter(({ closed, origin }) => closed === undefined && isAlive(look, origin));
  const inTransaction = transactionsOf(look);
  return folded(open, ({ origin, peer }) => [origin.process.node, peer]).flatMap((all): Candidate | [] => {
    const idle = all.filter((one) => isOld(look, lastUse(one)));
    const stuck = idle.filter(inTransaction);
    const silent = idle.filter((one) => isSilent(one) && !isAnsweredNow(look, one.wrote!));
    const hangs = hanging.has(all[0].origin.process.node);
    const streams = folded(all.filter(isStream), (one) => [one.origin.stack.lines[0]?.place]);
    const words = (
      some: readonly WatchedConnection[],
      state: string,
      rank: Candidate['rank'],
    ): Candidate => ({
      kind: 'connection',
      ...beganAt(all[0].origin),
      text: `has ${openWords(look, all)}; ${stateWords(some, all.length, state)}`,
      rank,
    });
    if (stuck.length > 0) return words(stuck, 'idle in a transaction', 'holdsUp');
    if (hangs && silent.length > 0) return words(silent, 'without a response', 'unanswered');
    if (hangs && idle.length > 1) return words(idle, 'idle', 'leak');
    if (idle.length >= MANY) return words(idle, 'idle', 'usual');
    const doubled = streams.find(({ length }) => length > 1);
    if (doubled === undefined) return [];
    const text = `has ${openWords(look, doubled)}, and receives data on each`;
    return { kind: 'connection', ...beganAt(doubled[0].origin), text, rank: 'usual' };
  });
}

function lastUse({ origin, wrote = origin, read = origin }: WatchedConnection): { readonly at: number } {
  return wrote.at > read.at ? wrote : read;
}

/** One that Node has made, as for `fetch`, would only repeat its request. */
function isSilent({ origin, wrote, read }: WatchedConnection): boolean {
  return origin.stack.lines.length > 0 && wrote !== undefined && wrote.seq > (read?.seq ?? 0);
}

/** Data still arrives long after the program last asked. */
function isStream({ origin, wrote = origin, read = origin }: WatchedConnection): boolean {
  return read.at - wrote.at >= OLD_US;
}

/** @returns whether the last statement of a connection has left a transaction open */
function transactionsOf({ record, requests }: Look): (connection: WatchedConnection) => boolean {
  const ran = observed(record, 'statementRan').map(({ observation }) => observation);
  const goesOn = new Set(ran.filter(({ inTransaction }) => inTransaction).map(({ request }) => request));
  const { seq, host } = record.steps;
  return ({ wrote, peer }) => {
    const last = requests.findLast(({ sent, taken }) => seq[sent] === wrote?.seq && host[taken] === peer);
    return last !== undefined && goesOn.has(last.id);
  };
}

/** `5 connections to db open, made at coupons.ts:6` */
function openWords({ record }: Look, all: readonly WatchedConnection[]): string {
  const made = placesOf(all.map(({ origin }) => origin));
  const what = all.length === 1 ? 'a connection' : counted(all.length, 'connection');
  return `${what} to ${hostName(all[0]!.peer!, record)} open${made === '' ? '' : `, made ${made}`}`;
}

/** `all have been idle since 1.218 s, last used at coupons.ts:15` */
function stateWords(some: readonly WatchedConnection[], of: number, state: string): string {
  const who = of === 1 ? 'it has' : some.length === of ? 'all have' : counted(some.length, 'has', 'have');
  const since = instant(Math.max(...some.map((one) => lastUse(one).at)));
  const used = placesOf(some.flatMap(({ wrote }) => wrote ?? []));
  return `${who} been ${state} since ${since}${used === '' ? '' : `, last used ${used}`}`;
}

/** The two most frequent lines. */
function placesOf(origins: readonly WatchedConnection['origin'][]): string {
  const lines = origins.flatMap((origin) => bestLine(origin) ?? []);
  return folded(lines, ({ place }) => [place])
    .sort((a, b) => b.length - a.length)
    .slice(0, 2)
    .map(([line]) => atLine(line))
    .join(' and ');
}
