/**
 * Records a run for reports as plain data: steps of hosts, messages with their causes, and observations. It
 * listens to the observations, messages and events of a world.
 */
import type { Envelope, KnownObservation, Observation, ObservationOf } from '../../../core/observe.ts';
import type { Codec, Process } from '../../../core/ports.ts';
import { messageLabel } from '../../../core/text/message-words.ts';
import { hostsOf, type RunHosts } from '../../../properties/run/hosts.ts';
import { LogRecorder } from '../../../properties/run/log-recorder.ts';
import { protocolNoteIn } from '../../../properties/run/protocol-notes.ts';
import type {
  MissedCopy,
  ObservedStep,
  RecordedFault,
  RunRecord,
} from '../../../properties/run/run-record.ts';
import { carriedBy } from '../../../sim/rounds/message-type.ts';
import type { Stacks } from '../../../sim/faults/steering.ts';
import type { DeliveredMessage, MissedMessage, RecordedEvent, SentMessage } from '../../../sim/observer.ts';
import { labelOf } from './message-label.ts';
import { allStates, type AffordsStates } from './state-focus.ts';
import { StateRecorder } from './state-recorder.ts';
import type { Traits } from '../../../properties/data/traits.ts';

/** Kinds that occur several times for every entry or fsync. */
const frequent = new Set([
  'fsyncStarted',
  'fsynced',
  'folderSynced',
  'recordsWritten',
  'journaled',
  'entryAppended',
  'applied',
  'committed',
  'readServed',
  'refused',
  'timerRan',
]);
/** How many of them are kept at least, the latest ones: minutes of a busy cluster. */
const frequentKept = 400_000;
/** Number of steps whose text is kept. */
const textsKept = 65_536;
/** Number of lost messages whose text is kept. */
const lostTextsKept = 4_096;
/** Observations about the whole run, which belong to no host. */
const worldWide = new Set(['faultStarted', 'faultEnded', 'healed', 'pauseBegan', 'pauseEnded']);
/** Kinds of events that are not a step of the host with their number. */
const ofNobody = new Set(['fault', 'fault-end', 'fault-tick', 'heal']);

/** The labels of the segments and datagrams that carry data of programs. */
const withData = new Set(['request', 'response', 'datagram']);

/** The label of a message whose earlier copy had already arrived. */
const repeated = 'repeat';

/** Gathers the record of one run. */
export class RunRecorder {
  readonly #describe: (message: unknown) => string;
  readonly #labelOf: (message: unknown) => string;
  readonly #identityOf: (message: unknown) => string | null;
  /**
   * Messages that may be sent again: first copy by sender, receiver and identity; first copy by place; first
   * copies that arrived.
   */
  readonly #firstCopies = new Map<string, number>();
  readonly #copyOf = new Map<number, number>();
  readonly #arrived = new Set<number>();
  /** As in `Detail`. @internal */
  wantsStacks = true;
  /** @internal */
  skipsLines = false;
  /** @internal */
  stacks: Stacks = 'all';
  /** Whether a recorded state has the whole message that led to it. @internal */
  keepsMessages = false;
  /** At which events it records the states of a user's protocol. @internal */
  affordsStates: AffordsStates = allStates;
  /** As in `RunRecord`. @internal */
  plannedFaults: number | undefined;
  /** Follows the source map of a line. @internal */
  inSource: ((place: string) => string) | undefined;
  /** Another recorder that hears all that this one hears. @internal */
  copyTo: RunRecorder | undefined;
  readonly #hosts: number;
  readonly #traits: Traits | undefined;
  readonly #steps = {
    seq: [] as number[],
    at: [] as number[],
    host: [] as number[],
    kind: [] as string[],
    message: [] as number[],
  };
  readonly #messages = {
    step: [] as number[],
    to: [] as number[],
    number: [] as number[],
    copies: [] as number[],
    label: [] as string[],
  };
  /** For each link, the places of its messages in order of their numbers. */
  readonly #links: (number[] | undefined)[] = [];
  readonly #missed: MissedCopy[] = [];
  readonly #labels = new Map<string, string>();
  readonly #faults: { -readonly [K in keyof RecordedFault]: RecordedFault[K] }[] = [];
  readonly #running = new Map<number, number>();
  readonly #linksCut: (episode: number, targets: readonly number[]) => RecordedFault['cut'];
  readonly #argsOf: (episode: number) => RecordedFault['args'];
  readonly #texts = new Map<number, string>();
  readonly #lostTexts = new Map<number, string>();
  readonly #log = new LogRecorder();
  /** The number of each Raft group that programs have named. */
  readonly #notedGroups = new Map<string | null, number>();
  /** The hosts that note their logs. */
  readonly #notesLog = new Set<number>();
  /** By link: the labels of the messages of Raft that were written in a step, and have not left yet. */
  readonly #raftLabels = new Map<string, { readonly step: number; readonly labels: string[] }>();
  readonly #states = new StateRecorder((size, seq, atUs) => this.affordsStates(size, seq, atUs));
  #observations: ObservedStep[] = [];
  #frequent = 0;
  #events = 0;
  #untilUs = 0;
  /** Null until it is closed. */
  #tracedLate: Set<string> | null = null;

  /**
   * @param hosts number of servers and clients
   * @param words a codec, or only its `describe`: it describes a message in words that begin with its type
   * @param linksCut the one-way links that an episode with these targets cuts; null: not known
   * @param argsOf the amounts of an episode
   */
  constructor(
    hosts: number,
    words: Pick<Codec, 'describe' | 'label' | 'identity'> | ((message: unknown) => string) | undefined,
    linksCut: (episode: number, targets: readonly number[]) => RecordedFault['cut'] = () => null,
    traits?: Traits,
    argsOf: (episode: number) => RecordedFault['args'] = () => undefined,
  ) {
    const codec = typeof words === 'function' ? { describe: words } : (words ?? {});
    this.#traits = traits;
    this.#hosts = hosts;
    this.#linksCut = linksCut;
    this.#argsOf = argsOf;
    this.#describe = (message) => codec.describe?.(message) ?? '';
    this.#identityOf = (message) => codec.identity?.(message) ?? null;
    this.#labelOf = (message) => codec.label?.(message) ?? labelOf(message, this.#describe);
  }

  /** Serves as the `observe` option of a world. */
  observe(observation: Observation, envelope: Envelope): void {
    this.copyTo?.observe(observation, envelope);
    const { seq, at, node, group } = envelope;
    if (this.#tracedLate !== null) {
      const note = observation as KnownObservation;
      if (note.kind !== 'requestTraced') return;
      this.#tracedLate.add(note.request);
      this.#observations.push({ step: this.#steps.seq.length - 1, group, observation });
      return;
    }
    if (worldWide.has(observation.kind)) {
      this.#observeWorld(observation, seq, at);
      return;
    }
    const step = this.#stepOf(seq, at, node);
    const note = protocolNoteIn(observation);
    if (note !== undefined && 'group' in note) {
      const number = this.#numberOf(note.group);
      if ('entries' in note) this.#notesLog.add(node);
      this.#log.note(step, node, number, note);
      this.#observations.push({ step, group: number, observation });
      return;
    }
    if (observation.kind === 'raftSent' && 'shows' in observation)
      return this.#hear(step, node, observation as ObservationOf<'raftSent'>);
    this.#log.observe(step, node, group, observation);
    this.#observations.push({ step, group, observation: { ...observation } as Observation });
    if (!frequent.has(observation.kind)) return;
    this.#frequent += 1;
    if (this.#frequent > 2 * frequentKept) this.#leaveOut();
  }

  /** Receives each message that is sent. */
  sent(sent: Omit<SentMessage, 'delayUs'> & Partial<SentMessage>): void {
    this.copyTo?.sent(sent);
    const { seq, at, from, to, number, copies, message } = sent;
    if (this.#tracedLate !== null) return;
    const { step, to: tos, number: numbers, copies: all, label: labels } = this.#messages;
    (this.#links[from * this.#hosts + to] ??= []).push(step.length);
    const sendingStep = this.#stepOf(seq, at, from);
    step.push(sendingStep);
    tos.push(to);
    numbers.push(number);
    all.push(copies);
    const hasStates = this.#states.states.length > 0;
    const carried = hasStates ? carriedBy(message) : [];
    const plain = carried.length > 0 ? labelOf(carried.at(-1)) : this.#labelOf(message);
    const label = this.#raftLabelOf(sendingStep, from, to, plain) ?? plain;
    const known = this.#labels.get(label);
    if (known === undefined) this.#labels.set(label, label);
    labels.push(known ?? label);
    const place = labels.length - 1;
    const identity = this.#identityOf(message);
    if (identity !== null) {
      const key = `${from} ${to} ${identity}`;
      const first = this.#firstCopies.get(key) ?? place;
      this.#firstCopies.set(key, first);
      this.#copyOf.set(place, first);
    }
    if (copies === 0) this.#keepLost(place, message);
    else if (carried.length === 1) this.#states.sent(place, carried[0]);
    else if (this.keepsMessages) this.#states.sent(place, message);
  }

  /** Serves as the hook `missed` of an observer. @internal */
  missed(missed: MissedMessage, envelope: Envelope): void {
    this.copyTo?.missed(missed, envelope);
    if (this.#tracedLate !== null) return;
    this.#missed.push({ message: this.#placeOf(missed, envelope.node), atUs: envelope.at, why: missed.why });
  }

  /** Serves as the hook `stepped` of an observer. @internal */
  stepped(process: Process, envelope: Envelope): void {
    if (process.describe === undefined) return;
    this.#states.stepped(process, this.#stepOf(envelope.seq, envelope.at, envelope.node), envelope);
  }

  /** Serves as the hook `ended` of an observer. */
  event(event: RecordedEvent, delivered: DeliveredMessage | null): void {
    this.copyTo?.event(event, delivered);
    const { seq, at } = event;
    if (this.#tracedLate !== null) return;
    this.#events = seq;
    this.#untilUs = at;
    this.#completeStep(event, delivered);
    this.#states.ended(this.#steps.seq.length - 1, seq, at);
  }

  /** Only the end of an event says of which kind it was, and which message it has delivered. */
  #completeStep({ seq, at, host, kind, text }: RecordedEvent, delivered: DeliveredMessage | null): void {
    const { seq: seqs, kind: kinds, message } = this.#steps;
    if (ofNobody.has(kind)) {
      for (let step = seqs.length - 1; step >= 0 && seqs[step] === seq; step -= 1) {
        kinds[step] = kind;
        this.#keep(step, text);
      }
      return;
    }
    const step = this.#stepOf(seq, at, host);
    kinds[step] = kind;
    this.#keep(step, text);
    if (delivered === null) return;
    const place = this.#placeOf(delivered, host);
    message[step] = place;
    this.#states.received(step, place);
    const first = this.#copyOf.get(place);
    if (first === undefined) return;
    if (this.#arrived.has(first)) this.#messages.label[place] = repeated;
    else this.#arrived.add(first);
  }

  /**
   * From now on, it records only the stacks of requests that come late. @internal
   * @returns those requests; the set grows
   */
  close(): ReadonlySet<string> {
    return (this.#tracedLate ??= new Set());
  }

  /** @param run the hosts, or only the number of servers */
  record(scenario: string, seed: number, run: RunHosts | number): RunRecord {
    // One fault may cause steps of several hosts, with alternating observations.
    this.#observations.sort((a, b) => a.step - b.step);
    return {
      scenario,
      seed,
      ...hostsOf(typeof run === 'number' ? { servers: run } : run),
      traits: this.#traits,
      hosts: this.#hosts,
      events: this.#events,
      untilUs: this.#untilUs,
      steps: this.#steps,
      messages: this.#messages,
      observations: this.#observations,
      faults: this.#faults,
      plannedFaults: this.plannedFaults,
      log: this.#log.columns,
      texts: this.#texts,
      lostTexts: this.#lostTexts,
      firstCopies: this.#copyOf,
      missed: this.#missed,
      ...(this.#states.states.length > 0 && { states: this.#states.states, stateSpan: this.#states.span }),
      ...(this.inSource !== undefined && { sourceLines: sourceLinesIn(this.#observations, this.inSource) }),
    };
  }

  /** The index of a message that has reached a host. */
  #placeOf({ from, number }: DeliveredMessage, to: number): number {
    return this.#links[from * this.#hosts + to]?.[number - 1] ?? -1;
  }

  #numberOf(group: string | null): number {
    return this.#notedGroups.getOrInsertComputed(group, () => this.#notedGroups.size);
  }

  /** The page draws a replica's log from its notes, or else from its messages. */
  #hear(step: number, node: number, sent: ObservationOf<'raftSent'>): void {
    const group = this.#numberOf(sent.message.group);
    if (!this.#notesLog.has(node)) for (const note of sent.shows) this.#log.heard(step, node, group, note);
    this.#observations.push({ step, group, observation: sent });
    const link = `${node} ${sent.to}`;
    const waiting = this.#raftLabels.get(link);
    const labels = waiting?.step === step ? waiting.labels : [];
    this.#raftLabels.set(link, { step, labels: [...labels, messageLabel(sent.message)] });
  }

  /** A message of Raft leaves in the event in which it is written, unless its connection is stuck. */
  #raftLabelOf(step: number, from: number, to: number, label: string): string | undefined {
    const waiting = this.#raftLabels.get(`${from} ${to}`);
    return waiting?.step === step && withData.has(label) ? waiting.labels.shift() : undefined;
  }

  /** The step of a host during an event. Several observations and messages share it. */
  #stepOf(seq: number, at: number, host: number): number {
    const { seq: seqs, at: ats, host: hosts, kind, message } = this.#steps;
    for (let step = seqs.length - 1; step >= 0 && seqs[step] === seq; step -= 1) {
      if (hosts[step] === host) return step;
    }
    seqs.push(seq);
    ats.push(at);
    hosts.push(host);
    kind.push('');
    message.push(-1);
    return seqs.length - 1;
  }

  #observeWorld(observation: Observation, seq: number, at: number): void {
    const { kind, episode } = observation as { kind: string; episode: number };
    if (kind === 'faultStarted') {
      const { fault, targets } = observation as { fault: string; targets: readonly number[] };
      this.#running.set(episode, this.#faults.length);
      const cut = this.#linksCut(episode, targets);
      const args = this.#argsOf(episode);
      const planned = args !== undefined && { episode, args };
      this.#faults.push({ fault, hosts: [...targets], seq, fromUs: at, toUs: Infinity, cut, ...planned });
    }
    if (kind === 'faultEnded') {
      const fault = this.#faults[this.#running.get(episode) ?? -1];
      if (fault === undefined) return;
      fault.toUs = at;
      if (fault.episode !== undefined) fault.endSeq = seq;
    }
  }

  #keep(step: number, text: string): void {
    this.#texts.set(step, text);
    this.#texts.delete(step - textsKept);
  }

  #keepLost(place: number, message: unknown): void {
    this.#lostTexts.set(place, this.#describe(message));
    if (this.#lostTexts.size <= lostTextsKept) return;
    for (const oldest of this.#lostTexts.keys()) {
      this.#lostTexts.delete(oldest);
      break;
    }
  }

  /** Drops the older half of the frequent observations. */
  #leaveOut(): void {
    let spare = this.#frequent - frequentKept;
    this.#observations = this.#observations.filter(({ observation }) => {
      if (spare === 0 || !frequent.has(observation.kind)) return true;
      spare -= 1;
      return false;
    });
    this.#frequent = frequentKept;
  }
}

function sourceLinesIn(
  observations: readonly ObservedStep[],
  inSource: (place: string) => string,
): ReadonlyMap<string, string> {
  const places = new Set<unknown>();
  for (const { observation } of observations) {
    const note = observation as KnownObservation;
    if ('place' in note) places.add(note.place);
    if (note.kind === 'errorSeen') places.add(note.thrown.place).add(note.thrown.caller);
  }
  return new Map(
    [...places].flatMap((place) =>
      typeof place === 'string' && place !== '' ? [[place, inSource(place)]] : [],
    ),
  );
}
