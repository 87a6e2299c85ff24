/**
 * Says how far an edit has got: never sent, lost on the way, or arrived and ignored. An encoding may hide the
 * id, so a sentence claims only what the messages show, and counts the bytes of the others.
 */
import { hostName } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { counted, exact, instant } from '../../words/figures.ts';
import type { EditTrail, FollowedEdit, Message } from './edit-trail.ts';

const listed = new Intl.ListFormat('en-GB');

/** The rest of a sentence that begins with the name of the replica, and further sentences. */
export function trailWords(record: RunRecord, stuck: FollowedEdit, trail: EditTrail): string {
  const { replica, edit } = stuck;
  const { carriers, fromAuthor, toReplica, startedUs, shownUs } = trail;
  const name = (host: number): string => hostName(host, record);
  const names = (hosts: readonly number[]): string => listed.format([...new Set(hosts)].map(name));
  const [author, own] = [name(edit.author), name(replica)];
  const offered = carriers.filter(({ to, readUs }) => to === replica && (readUs ?? Infinity) >= startedUs);
  const read = offered.filter(isRead);
  const arrived = carriers.filter((one) => isRead(one) && one.to !== replica);
  const readAmount = amountOf(toReplica.filter(isRead));
  const got = `Since the edit, ${own} has read ${readAmount}`;
  const sent = `Since the edit, ${author} has sent ${amountOf(fromAuthor)}`;

  // An author shows its own edit at once, which says nothing of where that got lost.
  const isUnread = carriers.length > 0 && !carriers.some(isRead) && !trail.hasSpread;
  if (shownUs !== null && !(replica === edit.author && isUnread))
    return `had first shown ${edit.id} in its state by ${instant(shownUs)}. It read ${counted(read.length, 'message')} with that id`;
  const lacks = `${shownUs === null ? 'did not show' : 'no longer showed'} ${edit.id}.`;
  if (replica === edit.author && startedUs > edit.at && !carriers.some(isRead) && !trail.hasSpread)
    return `${lacks} The edit was lost at the restart of ${author} at ${instant(startedUs)}. No other replica had shown it, and the new process did not bring it back`;
  if (read[0] !== undefined)
    return `${lacks} A message with its id arrived at ${instant(read[0].readUs ?? 0)}, and was ignored`;
  if (offered[0] !== undefined)
    return `${lacks} The edit was lost on the way from ${name(offered[0].from)}, and no later message to ${own} shows its id. ${got}`;
  if (arrived.length > 0)
    return `${lacks} The edit reached ${names(arrived.map(({ to }) => to))}, but no message to ${own} shows its id${startedUs > edit.at ? ' since its restart' : ''}. ${got}`;
  if (trail.hasSpread) return `${lacks} The edit reached other replicas in messages that hide its id. ${got}`;
  if (carriers[0] !== undefined)
    return `${lacks} The edit was lost on the way from ${author} to ${name(carriers[0].to)}, and no later message shows its id. ${sent}`;
  if (!trail.hasConnections)
    return `${lacks} ${author} has never had a TCP connection, and edits are followed only through those`;
  if (fromAuthor.length === 0)
    return `${lacks} The edit was never sent: ${author} has sent nothing on its connections since`;
  const why = trail.showsIds
    ? 'although the ids of some other edits can be read'
    : 'but the encoding may hide all ids';
  const arrivals = `${exact(fromAuthor.filter(isRead).length)} of them arrived`;
  return `${lacks} No message shows its id, ${why}. ${sent}, and ${arrivals}. ${own} has read ${readAmount}`;
}

function isRead({ readUs }: Message): boolean {
  return readUs !== null;
}

function amountOf(messages: readonly Message[]): string {
  const last = messages.at(-1);
  if (last === undefined) return 'nothing, apart from pings';
  const long = messages.filter(({ isCut }) => isCut).length;
  const unsearched = long === 0 ? '' : `; ${exact(long)} too long to be searched for the id to their end`;
  const bytes = messages.reduce((sum, one) => sum + one.bytes, 0);
  return `${counted(messages.length, 'message')} (${counted(bytes, 'byte')}, the last at ${instant(last.readUs ?? last.sentUs)}${unsearched})`;
}
