/**
 * Decides which message of the paper a struct of Go is. A struct has all of its fields, whether the program
 * has set them or not, so a field that is there may mean nothing.
 */
import { flat, type Flattened } from './fields.ts';
import { asHashicorpVote, hashicorpAppendOf, isOfHashicorp } from './hashicorp-form.ts';
import { meaningOf, paperFormOf, type Meaning, type PaperForm } from './paper-form.ts';

const ofVotes: readonly Meaning[] = ['candidate', 'lastIndex', 'lastTerm', 'granted'];
const ofAppends: readonly Meaning[] = ['leader', 'prevIndex', 'prevTerm', 'entries', 'commit', 'success'];
const verdicts: readonly Meaning[] = ['granted', 'success', 'rejected', 'matchIndex'];

/** As `paperFormOf`. */
export function goFormOf(message: Flattened, path: string, isResponse: boolean): PaperForm | null {
  const used = isForSeveralTypes(message) ? withoutUnusedFields(message, path, isResponse) : message;
  if (used === null) return null;
  const { fields } = used;
  const form = isOfHashicorp(fields) ? hashicorpAppendOf(fields) : paperFormOf(used, path, isResponse);
  // Such a request was never filled in, like a later chunk of a snapshot, or an unused part of an envelope.
  if (form === null || (form.term === 0 && form.type !== 'Reply')) return null;
  return form.type === 'RequestVote' ? asHashicorpVote(form, fields, path) : form;
}

/** Some programs have one struct for all messages. Each would look like an AppendEntries of a leader. */
function isForSeveralTypes({ fields }: Flattened): boolean {
  const meanings = new Set([...fields.keys()].map(meaningOf));
  const has = (meaning: Meaning): boolean => meanings.has(meaning);
  if (has('granted') && (has('success') || has('candidate'))) return true;
  return has('entries') && has('prevIndex') && (has('candidate') || has('granted') || has('success'));
}

/** Null if no text says which type it has, as when that is a number. */
function withoutUnusedFields(
  { fields, labels }: Flattened,
  path: string,
  isResponse: boolean,
): Flattened | null {
  const types = [...fields].flatMap(([name, value]) =>
    meaningOf(name) === 'label' && typeof value === 'string' ? value : [],
  );
  const words = [...types, ...labels, path.replace(/^.*[./]/, '')].map(flat).join(' ');
  const isVote = words.includes('vote');
  if (isVote === /append|heartbeat/.test(words)) return null;
  const isReply = isResponse || /resp|reply|result|ack( |$)/.test(words);
  const unused = [...(isVote ? ofAppends : ofVotes), ...(isReply ? (['entries'] as const) : verdicts)];
  const isUsed = ([name]: readonly [string, unknown]): boolean =>
    !unused.some((one) => one === meaningOf(name));
  return { fields: new Map([...fields].filter(isUsed)), labels };
}
