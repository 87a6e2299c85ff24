/** The context in which a program reads a chunk: it goes on with the work for which the chunk was sent. */
import { isBoot } from '../../../core/text/causes.ts';
import type { Guest } from '../program/guest.ts';
import type { Conversation, Flow } from './conversation.ts';
import type { Made } from './made.ts';
import { promisesOfAnswers } from './origins.ts';
import { collectSettled } from './promises.ts';
import type { Work } from './tracing.ts';
import { bootOf, contexts, note } from './tracing.ts';

/**
 * Call it when the flow has counted the chunk as read.
 * @param exchange the cause of the latest HTTP request on the connection
 */
export function workOfReader(
  guest: Guest,
  conversation: Conversation,
  flow: Flow,
  exchange: string | null,
): Work {
  const store = contexts.getStore();
  const request = store?.request;
  if (conversation.splitter.protocol === 'http' && exchange !== null)
    return { ...store, request, cause: exchange, isShared: flow === conversation.ofServer };
  const arrived = flow.takeArrived();
  const answers = arrived.flatMap((one) => one.answers ?? []);
  // The chunk may have only a part of a message. A handshake belongs to the one who connected.
  const { isWithDatabase, splitter } = conversation;
  const hasRequests = isWithDatabase || splitter.hasHandshake || splitter.protocol === 'http';
  const begun = hasRequests ? undefined : flow.markAt(flow.read - 1)?.writer?.cause;
  const cause = arrived[0]?.cause ?? begun;
  if (cause === undefined) return { ...store, request, isShared: true };
  // A chunk with the work of several belongs to none.
  const isOne = !isBoot(cause) && arrived.every((one) => one.cause === cause);
  const work = { request, cause: isOne ? cause : bootOf(guest) };
  if (answers.length === 0) return work;
  return { ...work, isShared: true, onSettled: noteAskers(guest, conversation, answers) };
}

/** The promise that an answer settles was made for the one who asked. */
function noteAskers(
  guest: Guest,
  conversation: Conversation,
  answers: readonly string[],
): (one: Made) => void {
  const noted: Made[] = [];
  return collectSettled((settled) =>
    promisesOfAnswers(settled, answers.length).forEach((promise, i) => {
      if (noted[i] === promise) return;
      noted[i] = promise;
      conversation.usesPromises = true;
      const { cause, place, stack } = promise;
      const origin = { cause, place, within: '', ...(stack !== undefined && { stack }) };
      note(guest, { kind: 'requestTraced', request: answers[i]!, ...origin });
    }),
  );
}
