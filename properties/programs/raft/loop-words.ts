/** The words and the evidence that both kinds of livelock share. */
import { lengthOfTime } from '../../../core/text/length-of-time.ts';
import { sentWords } from '../../../core/text/message-words.ts';
import type { Evidence } from '../../finding.ts';
import type { Passage } from './passage.ts';

export type NameOf = (host: number) => string;

/** `10 s, which is 50 election timeouts (about 200 ms each in this run)` */
export function spanWords(spanUs: number, timeoutUs: number): string {
  const timeouts = Math.floor(spanUs / timeoutUs);
  return `${lengthOfTime(spanUs)}, which is ${timeouts} election timeouts (about ${lengthOfTime(timeoutUs)} each in this run)`;
}

export function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

/** The timeline of a finding shows each message that it cites, with the line that has sent it. */
export function cited({ from, to, number, message, sentUs }: Passage, nameOf: NameOf): Evidence {
  const text = sentWords(message, nameOf(to));
  return { at: sentUs, node: from, text, observation: { kind: 'raftSent', number } };
}
