/** How reports and properties show the messages of other people's Rafts. */
import type { MessageOf, RaftMessage } from '../observe-messages.ts';
import { entriesWords } from './protocol-words.ts';

/** The rest of a sentence that begins with the sender: `granted raft-2 its vote in term 3`. */
export function sentWords(message: RaftMessage, to: string): string {
  const term = termWords(message);
  switch (message.type) {
    case 'RequestVote':
      return `asked ${to} for a ${voteWord(message)} in ${term}${lastEntryWords(message)}`;
    case 'VoteReply':
      return `${message.isGranted ? 'granted' : 'refused'} ${to} its ${voteWord(message)} in ${term}`;
    case 'AppendEntries':
      return `sent ${to} AppendEntries as leader of ${term}${appendWords(message)}`;
    case 'AppendReply':
      return `${replyWords(message)} to ${to} in ${term}`;
    case 'InstallSnapshot':
      return `sent ${to} a snapshot up to entry ${message.lastIndex} as leader of ${term}`;
  }
}

/** Says when its sender did something: `as leader of term 3`. */
export function occasionWords(message: RaftMessage, to: string): string {
  const isOfLeader = message.type === 'AppendEntries' || message.type === 'InstallSnapshot';
  if (isOfLeader) return `as leader of ${termWords(message)}`;
  if (message.type !== 'RequestVote') return `when it ${sentWords(message, to)}`;
  const end =
    message.lastIndex === null
      ? ''
      : ` with a log that ends at ${indexWords(message.lastIndex, message.lastTerm)}`;
  return `when it asked for votes in ${termWords(message)}${end}`;
}

/** The rest of a sentence that begins with the receiver. */
export function gotWords(message: RaftMessage, from: string): string {
  const term = termWords(message);
  switch (message.type) {
    case 'RequestVote':
      return `got the request of ${from} for a ${voteWord(message)} in ${term}${lastEntryWords(message)}`;
    case 'VoteReply':
      return `got the ${message.isGranted ? voteWord(message) : 'refusal'} of ${from} for ${term}`;
    case 'AppendEntries':
      return `got AppendEntries of ${term} from ${from}${appendWords(message)}`;
    case 'AppendReply':
      return `got a reply of ${term} from ${from}, which ${replyWords(message)}`;
    case 'InstallSnapshot':
      return `got a snapshot up to entry ${message.lastIndex} from ${from}`;
  }
}

/** A few characters for an arrow: `vote t3`, `append 4–5`. */
export function messageLabel(message: RaftMessage): string {
  switch (message.type) {
    case 'RequestVote':
      return `${voteWord(message)}? t${message.term}`;
    case 'VoteReply':
      return `${message.isGranted ? '' : 'no '}${voteWord(message)} t${message.term}`;
    case 'AppendEntries': {
      const indexes = new Set([message.entries[0]?.index, message.entries.at(-1)?.index]);
      return message.entries.length === 0 ? `heartbeat t${message.term}` : `append ${[...indexes].join('–')}`;
    }
    case 'AppendReply':
      return message.isSuccess ? `ok${message.upTo === null ? '' : ` to ${message.upTo}`}` : 'refused';
    case 'InstallSnapshot':
      return `snapshot ${message.lastIndex}`;
  }
}

/** Whether `messageLabel` has made this label. */
export function isMessageLabel(label: string): boolean {
  return /^((no )?(pre-)?vote|heartbeat|append|ok|refused|snapshot)\b/.test(label);
}

function termWords({ term, group }: RaftMessage): string {
  return group === null ? `term ${term}` : `term ${term} of group ${group}`;
}

function voteWord({ isPreVote }: { readonly isPreVote: boolean }): string {
  return isPreVote ? 'pre-vote' : 'vote';
}

function lastEntryWords({ lastIndex, lastTerm }: MessageOf<'RequestVote'>): string {
  return lastIndex === null ? '' : `; its log ends at ${indexWords(lastIndex, lastTerm)}`;
}

function appendWords(message: MessageOf<'AppendEntries'>): string {
  const content = appendContent(message);
  return content === null ? '' : `: ${content}`;
}

/** The entries of a message and the index that they follow. Null if the message does not name that index. */
export function appendContent({
  entries,
  prevIndex,
  prevTerm,
  commit,
}: MessageOf<'AppendEntries'>): string | null {
  if (prevIndex === null) return null;
  const committed = commit === null ? '' : `, commit index ${commit}`;
  return `${entriesWords(entries)} after ${indexWords(prevIndex, prevTerm)}${committed}`;
}

function replyWords({ isSuccess, upTo }: MessageOf<'AppendReply'>): string {
  if (!isSuccess) return 'refused AppendEntries';
  return upTo === null ? 'acknowledged AppendEntries' : `acknowledged the entries up to ${upTo}`;
}

function indexWords(index: number, term: number | null): string {
  return term === null || term <= 0 ? `index ${index}` : `index ${index} (term ${term})`;
}
