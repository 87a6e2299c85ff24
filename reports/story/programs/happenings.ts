/** Describes the events of a recorded run of programs like lines of a log. */
import type { Observation } from '../../../core/observe.ts';
import { instant } from '../../words/figures.ts';
import { hostSpans, type HostSpan } from '../../../properties/run/host-states.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { oneLine, formatObservation } from '../../words/observation-words.ts';
import { behindEnd, type RunRecord } from '../../../properties/run/run-record.ts';
import { messageText } from '../../words/step-words.ts';

/** The most useful ones for finding a bug come first. */
export type HappeningKind = 'host' | 'log' | 'call' | 'write' | 'end' | 'request' | 'read';

export interface Happening {
  readonly step: number;
  readonly kind: HappeningKind;
  /** The text without host names. If an effect happens twice, the words are the same. */
  readonly words: string;
  /** A warning, an error, or a failed call. */
  readonly isBad?: boolean;
  /** The id of the operation, for a call and its end. */
  readonly call?: unknown;
  /** For a request: the host that sent it, and its second word, which is a key or a path. */
  readonly asker?: number;
  readonly key?: string | undefined;
  /** The rest of a sentence that begins with the host's name. */
  readonly text: string;
}

/** First words of HTTP, Redis and SQL requests that change nothing. */
const reading =
  /^(get|head|options|select|show|exists|type|p?ttl|keys|[hsz]?scan|strlen|mget|h(get|getall|mget|exists|keys|vals|len)|l(range|len|index)|s(card|ismember|members)|z(card|score|range|rank|count)\w*|x(len|range|revrange)|ping|info|watch)\b/i;

/** If a request took longer than this, its text says when it was sent. */
const lateUs = 100_000;

export function happeningsOf(record: RunRecord): readonly Happening[] {
  return [...observed(record), ...requested(record)].sort((a, b) => a.step - b.step);
}

function observed(record: RunRecord): Happening[] {
  const calls = new Map<unknown, string>();
  const pauses = hostSpans(record).filter(({ what }) => what === 'paused');
  const found: Happening[] = [];
  for (const { step, observation } of record.observations) {
    const told =
      observation.kind === 'paused' ? pauseIn(record, pauses, step) : toldOf(record, observation, calls);
    if (told !== null) found.push({ step, ...told });
  }
  return found;
}

/** Null if the host was down or paused already. */
function pauseIn(
  record: RunRecord,
  pauses: readonly HostSpan[],
  step: number,
): Omit<Happening, 'step'> | null {
  const { at, host } = record.steps;
  const pause = pauses.find((one) => one.host === host[step] && one.fromUs === at[step]);
  if (pause === undefined) return null;
  const lasts = pause.toUs === behindEnd(record);
  const text = lasts ? 'stood still from here on' : `stood still until ${instant(pause.toUs)}`;
  return { kind: 'host', words: text, text };
}

function toldOf(
  record: RunRecord,
  observation: Observation,
  calls: Map<unknown, string>,
): Omit<Happening, 'step'> | null {
  const { kind, id, outcome, level, text: line, code } = observation as { readonly [field: string]: unknown };
  const text = formatObservation(observation, record);
  switch (kind) {
    case 'printed':
      return { kind: 'log', words: oneLine(String(line)), text, isBad: level !== 'log' };
    case 'exited':
      return { kind: 'host', words: String(code), text };
    case 'childKilled':
    case 'crashed':
    case 'threw':
      return { kind: 'host', words: text, text };
    case 'invoked':
      calls.set(id, text.replace(/^asked: /, ''));
      return { kind: 'call', words: text, text, call: id };
    case 'completed': {
      const call = calls.get(id) ?? '';
      const what = outcome === 'ok' ? `${text}, for ${call}` : `got no good answer to ${call}`;
      return { kind: 'end', words: text, text: what, isBad: outcome !== 'ok', call: id };
    }
    default:
      return null;
  }
}

/** Requests that programs received, with the answer if it was sent in the same step. */
function requested(record: RunRecord): Happening[] {
  const { steps, messages } = record;
  const answers = new Map<string, number>();
  const resets = new Set<string>();
  messages.label.forEach((label, message) => {
    const sent = `${messages.step[message]!} ${messages.to[message]!}`;
    if (label === 'answer') answers.set(sent, message);
    if (label === 'reset') resets.add(sent);
  });
  const receivedIn = new Map<number, number>();
  steps.message.forEach((message, step) => {
    if (message >= 0 && !receivedIn.has(message)) receivedIn.set(message, step);
  });
  const found: Happening[] = [];
  steps.message.forEach((message, step) => {
    if (message < 0 || messages.label[message] !== 'request' || receivedIn.get(message) !== step) return;
    const asker = steps.host[messages.step[message]!]!;
    // The program that the connection belonged to has died, and its machine refuses what still arrives.
    if (resets.has(`${step} ${asker}`)) return;
    const answer = receivedIn.get(answers.get(`${step} ${asker}`) ?? -1);
    const sentUs = steps.at[messages.step[message]!]!;
    const late = steps.at[step]! - sentUs > lateUs ? `, sent at ${instant(sentUs)}` : '';
    const who = `${hostName(asker, record)}${late}`;
    // One message may have several commands, or several answers.
    const said = answer === undefined ? [] : messageText(record, answer).split('; ');
    messageText(record, step)
      .split('; ')
      .forEach((words, i) => found.push({ step, asker, ...requestOf(who, words, said[i] ?? null) }));
  });
  return found;
}

function requestOf(who: string, words: string, said: string | null): Omit<Happening, 'step'> {
  // A command that failed changed nothing, for example if another client holds the lock.
  const changes = !reading.test(words) && said !== 'nil' && said?.startsWith('error ') !== true;
  return {
    kind: !changes ? 'read' : said === null ? 'request' : 'write',
    key: words.split(' ')[1],
    words,
    text: said === null ? `got from ${who}: ${words}` : `answered ${who}: ${words} → ${said}`,
  };
}
