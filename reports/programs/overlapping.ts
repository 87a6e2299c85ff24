/** The transactions of a timeline that overlap, and how their mistake is reported. */
import type { ObservationOf } from '../../core/observe.ts';
import { hostName } from '../../properties/run/hosts.ts';
import type { Request } from '../../properties/programs/requests/requests.ts';
import { requestsOf } from '../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { transactionsOf, type Transaction } from '../../properties/programs/requests/transactions.ts';
import type { Timeline } from '../timeline/step.ts';
import { requestWords } from './request-words.ts';

/** Transactions that begin like one of the timeline, and run at the same time as another one of them. */
export function overlappingIn(record: RunRecord, timeline: Timeline): readonly Transaction[] {
  const { steps, observations } = record;
  const told = new Set(timeline.map(({ seq, node }) => `${seq} ${node}`));
  const requests = new Set<string>();
  for (const { step, observation } of observations)
    if (/^(requestTaken|statement(Ran|Paused|Waited))$/.test(observation.kind))
      if (told.has(`${steps.seq[step]} ${steps.host[step]}`))
        requests.add((observation as ObservationOf<'statementRan'>).request);
  const texts = new Map(requestsOf(record).map(({ id, text }) => [id, text]));
  // The first request is BEGIN.
  const kindOf = ({ requests: [, first = ''] }: Transaction): string | undefined => texts.get(first);
  const all = transactionsOf(record);
  const kinds = new Set(all.filter((one) => one.requests.some((id) => requests.has(id))).map(kindOf));
  const alike = all.filter((one) => kinds.has(kindOf(one)));
  return alike.filter((one) =>
    alike.some((other) => other !== one && other.from <= one.to && other.to >= one.from),
  );
}

/**
 * Says what to do about transactions that overlap.
 * @param refused the database refuses its statement if they are SERIALIZABLE
 */
export function isolationAdvice(record: RunRecord, refused: Request): string {
  const { asker, place } = refused;
  const at = place === '' ? '' : ` (${place.slice(place.lastIndexOf('/') + 1)})`;
  return `Two transactions overlap; one after the other, they do no harm. Under SERIALIZABLE, the database refuses this statement of ${hostName(asker, record)}${at}: ${requestWords(refused)}. Lock a row that both need with SELECT … FOR UPDATE, or use SERIALIZABLE and try again after error 40001.`;
}
