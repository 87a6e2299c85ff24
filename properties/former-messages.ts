/**
 * Keeps a finding recognisable after its message is reworded. Users name findings by parts of their messages:
 * with `--ignore`, in the configuration, and in repro files, which store the texts that their run ignored. A
 * text that matched a finding in one release must match it in every later one.
 *
 * To change a fixed phrase, add a row to `rewordedPhrases`. To change how a message is put together from its
 * values, keep the code that wrote the old message, and pass both messages to `reworded()`.
 */
import type { Finding, Rewording, Violation } from './finding.ts';

type Message = Pick<Violation, 'message' | 'rewordings'>;

/**
 * These apply to the messages of all findings. Each row has a whole phrase, because a single word would make
 * an old text match findings that never had it.
 */
const rewordedPhrases: readonly Rewording[] = [
  ['has no timeout.', 'has no time limit.'],
  ['Add a timeout to what', 'Add a time limit to what'],
  ['Atomics.wait without a timeout', 'Atomics.wait without a time limit'],
  ['Give it a timeout.', 'Give it a time limit.'],
  ['ended without a response', 'ended without an answer'],
  ['waits for its first response', 'waits for its first answer'],
  ['the response names no committed', 'the answer names no committed'],
  ['there are no responses in', 'there are no answers in'],
  ['no response has given an id', 'no answer has given an id'],
  ['In a baseline run,', 'In a calm run,'],
  ['makes only some of its writes.', 'stays half done.'],
  ['It is unknown whether a request reads', 'No request reads'],
  ['made only some of its writes.', 'is half done.'],
  ['That release was not checked.', 'That release was not judged.'],
  ['Only the first round was checked.', 'Only the first round was judged.'],
  ['Operations whose outcome is unknown took', 'Operations of unknown result took'],
  ['This is a limit of this kind of lock, not a mistake.', 'This is a limit, and no mistake.'],
  [') and the following ', ') and '],
];

/**
 * The fields of a violation whose message has changed: `{ rule, ...reworded(message, messageOfRelease7) }`.
 * Other code may add text around the message later, such as `Group 2: `. The former messages then have that
 * text, too.
 *
 * @param former the messages that earlier releases wrote for the same violation, the newest first
 */
export function reworded(message: string, ...former: readonly string[]): Message {
  const rewordings = former.filter((one) => one !== message).map((one): Rewording => [message, one]);
  return rewordings.length === 0 ? { message } : { message, rewordings };
}

function formerMessagesOf({ message, rewordings = [] }: Message): readonly string[] {
  return rewordings.map((rewording) => undo(message, rewording));
}

function undo(text: string, [now, before]: Rewording): string {
  // A function, because a replacement text would give `$&` in a user's key a meaning.
  return text.replaceAll(now, () => before);
}

/** The message before its first `reworded()`. A fingerprint that is made of a message must use this one. */
export function oldestMessageOf(violation: Message): string {
  return formerMessagesOf(violation).at(-1) ?? violation.message;
}

/** Those of the texts that a finding has in its property, its rule, its message or a former message. */
export function textsIn(finding: Finding, texts: readonly string[]): readonly string[] {
  const { property, rule = '', message } = finding;
  const wordings = [message, ...formerMessagesOf(finding)]
    .map((one) => `${property}: ${rule}: ${one}`)
    .flatMap((one) => [one, rewordedPhrases.reduce(undo, one)]);
  return texts.filter((text) => wordings.some((wording) => wording.includes(text)));
}
