/**
 * The rule `message`: messages that the hosts of the conflict received, and messages of theirs that were
 * lost.
 */
import type { Observation } from '../../core/observe.ts';
import type { Causes } from '../../properties/run/causality.ts';
import { hostName } from '../../properties/run/hosts.ts';
import { formatObservation } from '../words/observation-words.ts';
import { observationsOf, type RunRecord } from '../../properties/run/run-record.ts';
import { messageText, stepText } from '../words/step-words.ts';
import type { ConflictStep, TimelineSources, Subject } from './conflict.ts';
import { weigh, weightMin, type Candidate, type StepWords } from './rules.ts';

/** Messages that change nothing. */
const routine = /heartbeat|ping|keepalive/i;
const lookBackMax = 10_000;

export function isRoutine(label: string): boolean {
  return routine.test(label);
}

/** Describes a step by its event. If that event delivered a message, the step has the message's arrow. */
export function eventWords(record: RunRecord, step: number): StepWords {
  const text = stepText(record, step);
  const from = senderOf(record, step);
  if (from === undefined) return { text, namesInput: true };
  const to = record.steps.host[step]!;
  return { text, namesInput: true, arrow: { from, to, kind: 'request', text: messageText(record, step) } };
}

/** The host that sent the message which a step received. Undefined if the step received none. */
export function senderOf({ steps, messages }: RunRecord, step: number): number | undefined {
  const sent = messages.step[steps.message[step]!];
  return sent === undefined ? undefined : steps.host[sent];
}

export function heard(sources: TimelineSources): Candidate[] {
  const { record, causes, conflict, subject } = sources;
  const { steps, messages } = record;
  const found: Candidate[] = [];
  for (const { step } of conflict) {
    const answering = causes.sender[step]!;
    if (answering >= 0 && !isRoutine(messages.label[steps.message[step]!]!)) {
      const toClient = steps.host[step]! >= record.servers;
      const weight = subject.ofMachine && !toClient ? 22 : 68;
      const text = senderText(record, answering, subject);
      const words = text === null ? sentWords(record, answering, step) : { text };
      found.push({ rule: 'message', weight, step: answering, ...words });
    }
  }
  const counted = conflict.flatMap((one) =>
    countsAnswers(one, subject) ? countedWith(record, causes, one.step) : [],
  );
  return [...found, ...counted, ...lastHeard(sources)];
}

/**
 * Whether a step may be a decision that needed the answers of several hosts. Changes of a log and of its
 * objects are not.
 */
function countsAnswers({ observation }: ConflictStep, subject: Subject): boolean {
  const rule = observation === null ? undefined : weigh(observation, true, subject)?.rule;
  return rule !== 'entry' && rule !== 'object' && observation?.kind !== 'keyChanged';
}

/**
 * The other answers that a decision counted, for example votes: since the host sent its request, the last
 * answer of each other host that has the label of the deciding one.
 */
function countedWith(record: RunRecord, causes: Causes, decided: number): Candidate[] {
  const { steps, messages } = record;
  const deciding = steps.message[decided]!;
  if (deciding < 0) return [];
  const label = messages.label[deciding];
  const asked = questionBefore(record, causes, decided);
  const from = new Set([steps.host[messages.step[deciding]!]]);
  const found: Candidate[] = [];
  for (let step = causes.previous[decided]!; step > asked; step = causes.previous[step]!) {
    const message = steps.message[step]!;
    const sender = message < 0 ? undefined : steps.host[messages.step[message]!];
    if (sender === undefined || from.has(sender) || messages.label[message] !== label) continue;
    from.add(sender);
    found.push({ rule: 'message', weight: 67, step, ...eventWords(record, step) });
  }
  return found;
}

/** The step that sent the request of this answer; the step itself if there was no request. */
function questionBefore({ steps, messages }: RunRecord, causes: Causes, answered: number): number {
  let step = causes.sender[answered]!;
  for (let looked = 0; step >= 0 && looked < lookBackMax; looked += 1, step = causes.previous[step]!) {
    const message = steps.message[step]!;
    if (message >= 0 && steps.host[messages.step[message]!] === steps.host[answered])
      return messages.step[message]!;
  }
  return answered;
}

/**
 * The last messages between the hosts of the conflict, each before the receiver's last step in it. If a host
 * received none of them, the last message from any other server counts.
 */
function lastHeard({ record, causes, conflict, subject }: TimelineSources): Candidate[] {
  const { steps, messages } = record;
  const found: Candidate[] = [];
  const done = new Set<number>();
  for (const { step: of } of [...conflict].reverse()) {
    const host = steps.host[of]!;
    if (done.has(host)) continue;
    done.add(host);
    const from = new Set<number>();
    let last: number | null = null;
    let step = of;
    for (let looked = 0; step >= 0 && looked < lookBackMax; looked += 1, step = causes.previous[step]!) {
      const message = steps.message[step]!;
      if (message < 0 || isRoutine(messages.label[message]!)) continue;
      const sender = steps.host[messages.step[message]!]!;
      if (sender < record.servers && sender !== host) last ??= step;
      if (from.has(sender) || !subject.hosts.has(sender) || sender === host) continue;
      from.add(sender);
      found.push({ rule: 'message', weight: 45, step, ...eventWords(record, step) });
    }
    if (from.size === 0 && last !== null)
      found.push({ rule: 'message', weight: 66, step: last, ...eventWords(record, last) });
  }
  return found;
}

/** The observation of a sending step that explains its message best; null if there is none. */
export function senderText(record: RunRecord, step: number, subject: Subject): string | null {
  let best: Observation | null = null;
  let weight = 0;
  for (const { observation } of observationsOf(record, step)) {
    const weighed = weigh(observation, true, subject);
    // A transition of the object says more than its entry.
    const said =
      weighed?.rule === 'object'
        ? 100 + weighed.weight
        : (weighed?.weight ?? explaining.indexOf(observation.kind) + 1);
    if (said <= weight) continue;
    best = observation;
    weight = said;
  }
  return best === null ? null : formatObservation(best, record);
}

/** The message that a step received, in the words of its sender. */
export function sentWords(record: RunRecord, sent: number, received: number): StepWords {
  const from = record.steps.host[sent]!;
  const to = record.steps.host[received]!;
  const text = messageText(record, received);
  const arrow = { from, to, kind: 'request', text } as const;
  return { text: `sent ${hostName(to, record)}: ${text}`, namesOutput: true, arrow };
}

/** Further kinds that explain a message, the best one last. */
const explaining = ['applied', 'entryAppended', 'voted', 'readServed'];

/**
 * A loss matters if nothing else arrives on the link for this long: until then, the receiver knows nothing of
 * it.
 */
const silenceMinUs = 40_000;
/** Losses that ended earlier than this before the conflict do not matter. */
const lossLingersUs = 500_000;

/** A time in which all messages of a link were lost, from the first lost message on. */
interface Silence {
  readonly place: number;
  readonly silentUs: number;
  /** The silence lasted until the end of the conflict. */
  readonly goesOn: boolean;
}

/**
 * Lost messages of the hosts of the conflict, if a silence followed. If a host lost its links to several
 * others until the end, that is one step: the loss on the last of these links.
 */
export function sentInVain(sources: TimelineSources): Candidate[] {
  const { record, conflict } = sources;
  const { steps, messages } = record;
  const stepOf = ({ place }: Silence): number => messages.step[place]!;
  const beganUs = steps.at[conflict[0]!.step]!;
  const lastedUs = steps.at[conflict.at(-1)!.step]! - beganUs;
  // In a short conflict, a short silence matters, too.
  const isPart = (one: Silence): boolean => steps.at[stepOf(one)]! >= beganUs && one.silentUs > lastedUs / 4;
  const all = [...silences(sources)];
  const found: Candidate[] = [];
  for (const host of new Set(all.map((one) => steps.host[stepOf(one)]!))) {
    const mine = all.filter((one) => steps.host[stepOf(one)] === host);
    const cutOff = mine.filter((one) => one.goesOn).sort((a, b) => a.place - b.place);
    if (cutOff.length > 1) {
      const to = cutOff.map(({ place }) => messages.to[place]!).sort((a, b) => a - b);
      const names = to.map((one) => hostName(one, record)).join(', ');
      const text = `sent messages to ${names}, but all were lost from here on`;
      found.push({ rule: 'message', weight: 78, step: stepOf(cutOff.at(-1)!), text });
    }
    for (const one of cutOff.length > 1 ? mine.filter((each) => !each.goesOn) : mine) {
      const least = isPart(one) ? weightMin : 0;
      const weight = Math.max(least, Math.min(76, 34 + one.silentUs / 40_000));
      found.push({ rule: 'message', weight, step: stepOf(one), ...lossWords(record, one) });
    }
  }
  return found;
}

/**
 * For each link between hosts of the conflict and servers: the silence that lasted until the end, otherwise
 * the longest one.
 */
function silences({ record, conflict, subject }: TimelineSources): Iterable<Silence> {
  const { steps, messages, servers } = record;
  const untilUs = steps.at[conflict.at(-1)!.step]!;
  const fromUs = steps.at[conflict[0]!.step]! - lossLingersUs;
  const found = new Map<string, Silence>();
  const open = new Map<string, { readonly place: number; last: number }>();
  const keep = (link: string, place: number, untilUs: number, goesOn: boolean): void => {
    const silentUs = untilUs - steps.at[messages.step[place]!]!;
    if (silentUs >= silenceMinUs && (goesOn || silentUs > (found.get(link)?.silentUs ?? 0)))
      found.set(link, { place, silentUs, goesOn });
  };
  for (let place = 0; place < messages.step.length; place += 1) {
    const step = messages.step[place]!;
    const [atUs, host, to] = [steps.at[step]!, steps.host[step]!, messages.to[place]!];
    if (atUs < fromUs || !subject.hosts.has(host) || (to >= servers && !subject.hosts.has(to))) continue;
    if (atUs > untilUs) break;
    const link = `${host}>${to}`;
    const silent = open.get(link);
    if (messages.copies[place] === 0) {
      if (silent === undefined) open.set(link, { place, last: atUs });
      else silent.last = atUs;
    } else if (silent !== undefined) {
      keep(link, silent.place, atUs, false);
      open.delete(link);
    }
  }
  for (const [link, { place, last }] of open) keep(link, place, last, true);
  return found.values();
}

function lossWords(record: RunRecord, { place }: Silence): StepWords {
  const { steps, messages, lostTexts } = record;
  const from = steps.host[messages.step[place]!]!;
  const to = messages.to[place]!;
  const text = lostTexts.get(place) ?? messages.label[place]!;
  return {
    text: `sent ${hostName(to, record)} a message that was lost: ${text}`,
    arrow: { from, to, kind: 'lost', text },
  };
}
