/**
 * An observation of a host, as the rest of a sentence that begins with its name: `n2` "appended entry 118
 * (term 3)".
 */
import type { KnownObservation, Observation, ObservationOf, LayerObservations } from '../../core/observe.ts';
import { FINAL_CHECK_BEGAN, FINAL_CHECK_ENDED } from '../../core/final-check.ts';
import { cutApart, ellipsized } from '../../core/text/cut-apart.ts';
import { callWords } from '../../core/text/machine-words.ts';
import { outcomeWords } from '../../core/text/outcome-words.ts';
import { gotWords, sentWords } from '../../core/text/message-words.ts';
import { noteWords } from '../../core/text/note-words.ts';
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import { clientName, sessionName } from '../../properties/run/session-hosts.ts';
import { counted, exact, preciseDuration } from './figures.ts';
import { fileLossWords } from './file-loss-words.ts';
import { roundWords } from './round-words.ts';

/** Values and names are cut at this length. */
const valueMax = 40;

type Name = (host: number) => string;
type Words = {
  readonly [K in Exclude<KnownObservation, LayerObservations[keyof LayerObservations]>['kind']]: (
    o: ObservationOf<K>,
    name: Name,
    run: RunHosts,
  ) => string;
};

const us = (value: number): string => `${exact(value / 1_000)} ms`;
const hex = (digest: number): string => (digest >>> 0).toString(16).padStart(8, '0');
const span = (from: number, last: number): string =>
  from === last ? `entry ${from}` : `entries ${from}–${last}`;

/** A text without line breaks, colours, and what else a terminal would obey. */
export function oneLine(text: string): string {
  return text
    .replaceAll(/\u001b\[[\d;]*m/g, '')
    .replaceAll(/[\u0000-\u001f\u007f-\u009f\u2028\u2029]+/g, ' ');
}

/** A value of anybody's, in a line of at most 40 characters. */
export function shortValue(value: unknown): string {
  return shortValues(value)[0]!;
}

/** A response has more room than other values, because any of its fields may be the wrong one. */
export function responseWords(value: unknown): string {
  return ellipsized(plainValue(value), responseMax);
}

const responseMax = 200;

function plainValue(value: unknown): string {
  return oneLine(typeof value === 'string' ? value : (JSON.stringify(value) ?? 'undefined'));
}

/** Like `shortValue`, for values that a reader compares. They keep the place where they differ. */
export function shortValues(...values: readonly unknown[]): readonly string[] {
  return cutApart(values.map(plainValue), valueMax);
}

const raft = {
  recovered: (o) =>
    `recovered term ${o.term} and a log up to ${o.base + o.terms.length}${o.repairing ? ', less than it had acknowledged' : ''}`,
  damageFound: (o) => `found its disk damaged (${shortValue(o.code)})`,
  snapshotRewritten: (o) => `wrote its snapshot of ${o.index} anew`,
  rejoined: (o) => `rejoined with its log durable up to ${o.index}`,
  campaigned: (o) =>
    `started ${o.pre ? 'a pre-vote' : 'an election'} in term ${o.term}${o.byTransfer ? ', at the request of the leader' : ''}`,
  termChanged: (o) => `moved to term ${o.term}`,
  voted: (o, name) => `voted for ${name(o.candidate)} in term ${o.term}`,
  appendRefused: (o, name) =>
    `was refused an append after ${o.prev} by ${name(o.by)}, which holds its log up to ${o.match}`,
  leaderElected: (o) => `became leader of term ${o.term}, last entry ${o.lastIndex} (term ${o.lastTerm})`,
  steppedDown: (o) =>
    `stepped down in term ${o.term} (${o.reason}), ${o.uncommitted === 0 ? 'nothing' : exact(o.uncommitted)} uncommitted`,
  attemptArrived: (o) => `received attempt ${o.attempt} of a client`,
  attemptAnswered: (o) => `responded to attempt ${o.attempt} of a client`,
  staleAttemptAnswered: () => 'responded to a request that was meant for its earlier boot',
  renewalTried: () => 'tried to renew its session',
  heartbeatArrived: (o) => `received a heartbeat of term ${o.term}`,
  roundSent: (o) => `sent heartbeat ${o.round} of term ${o.term}`,
  leaderConfirmed: (o, name) => `confirmed ${name(o.leader)} as the leader of term ${o.term}`,
  roundAnswered: (o, name) => `received the response of ${name(o.follower)} to heartbeat ${o.round}`,
  appendSent: (o, name) => `sent ${name(o.follower)} the entries after ${o.prev}`,
  appendAnswered: (o, name) => `received the response of ${name(o.follower)} to an append`,
  appendUnderstated: (o, name) => `acknowledged only entry ${o.index} of ${o.last} to ${name(o.leader)}`,
  appendRejected: (o, name) => `rejected the entries after ${o.prev} from ${name(o.leader)}`,
  chunkSent: (o, name) => `sent ${name(o.follower)} its snapshot from byte ${o.offset}`,
  chunkAnswered: (o, name) => `heard that ${name(o.follower)} has ${o.held} bytes of its snapshot`,
  preVoteGranted: (o, name) => `granted ${name(o.candidate)} a pre-vote for term ${o.term}`,
  sessionHeard: (o) => `received a command of session ${o.session}`,
  stateChecked: () => 'checked its state',
  recoveryRehearsed: () => 'had its recovery rehearsed',
  readArrived: (o, name) => `received a read of ${name(o.reader)}`,
  readAnswered: (o, name) => `served a read of ${name(o.reader)}`,
  readServed: (o) =>
    `served a read from its state at index ${o.index}${o.leading ? ', as leader' : ''}${o.byLease === true ? ' with a lease' : ''}`,
  transferStarted: (o, name) => `began to hand its leadership of term ${o.term} to ${name(o.target)}`,
  transferGivenUp: (o, name) => `gave up handing its leadership of term ${o.term} to ${name(o.target)}`,
  membersChanged: (o, name) => {
    const all = (hosts: readonly number[]): string => hosts.map(name).join(', ');
    if (o.since === 0)
      return o.voters.length === 0 ? 'belongs to no group yet' : `founds a group of ${all(o.voters)}`;
    const before = o.outgoing.length === 0 ? '' : ` and still ${all(o.outgoing)}`;
    const learners = o.learners.length === 0 ? '' : `, learners ${all(o.learners)}`;
    return `changed the members by entry ${o.since}: voters ${all(o.voters)}${before}${learners}`;
  },
  removed: (o) => `heard that it is no member any more, since entry ${o.since}`,
  entryAppended: (o) => `appended entry ${o.index} (term ${o.term})${o.leading ? ' as leader' : ''}`,
  logTruncated: (o) => `removed ${span(o.from, o.last)} from its log`,
  committed: (o) => `${o.leading ? 'committed' : 'heard committed'} up to ${o.index} in term ${o.term}`,
  applied: (o) => `applied entry ${o.index} (term ${o.term})${o.repeated ? ', a repeated request' : ''}`,
  snapshotBegun: (o) => `began its snapshot at ${o.index}, in slices`,
  snapshotTaken: (o) => `made its snapshot at ${o.index} durable (state ${hex(o.digest)})`,
  snapshotRestored: (o) =>
    `restored the snapshot at ${o.index} from ${o.from === 'disk' ? 'its disk' : 'the leader'} (state ${hex(o.digest)})`,
  snapshotAttempt: (o, name) => `sent ${name(o.to)} the snapshot at ${o.index} from byte ${exact(o.offset)}`,
  snapshotSuperseded: (o) => `gave up the arriving snapshot at ${o.index} for the one at ${o.by}`,
  journaled: (o) => `copied ${shortValue(o.file)} up to byte ${exact(o.end)} into its journal`,
  journalReplayed: (o) =>
    `restored ${exact(o.restored)} of ${exact(o.writes)} writes from its ${o.damaged ? 'damaged ' : ''}journal`,
  journalFailed: (o) => `could not use its journal (${shortValue(o.code)})`,
  recordsWritten: (o) => `wrote its log up to entry ${o.lastIndex}, not durable yet`,
  stopped: (o) => `stopped for good (${shortValue(o.code)})`,
  refused: (o, name) => `refused a request of ${name(o.client)} (${shortValue(o.code)})`,
} satisfies Partial<Words>;

const locks = {
  sessionOpened: (o, _, run) => `opened ${sessionName(o, run)}, for ${us(o.ttlUs)}`,
  limitsSet: (o) => `changed the limits of the group to ${JSON.stringify(o.asked)}`,
  sessionRefused: (o) => `refused to open a session (${o.error})`,
  sessionRenewed: (o, _, run) => `renewed ${sessionName(o, run)}`,
  keyChanged: (o) =>
    o.value === null ? `removed ${shortValue(o.key)}` : `set ${shortValue(o.key)} to ${shortValue(o.value)}`,
  sessionEnded: (o, _, run) => `ended ${sessionName(o, run)} (${o.reason})`,
  lockQueued: (o, _, run) => `put ${clientName(o, run)} in line for ${shortValue(o.lock)}`,
  lockGranted: (o, _, run) =>
    `granted ${shortValue(o.lock)} to ${clientName(o, run)}, token ${o.token}, for ${us(o.ttlUs)}`,
  lockReentered: (o, _, run) =>
    `let ${clientName(o, run)} re-enter ${shortValue(o.lock)} with token ${o.token} (hold count ${o.count})`,
  lockRenewed: (o) => `renewed the lease of ${shortValue(o.lock)}, token ${o.token}, for ${us(o.ttlUs)}`,
  lockFreed: (o, _, run) =>
    `freed ${shortValue(o.lock)}, token ${o.token} of ${clientName(o, run)} (${o.reason})`,
  lockWaitEnded: (o, _, run) =>
    o.reason === 'evicted'
      ? `put ${clientName(o, run)} out of line for ${shortValue(o.lock)}, though it still waited`
      : `ended ${clientName(o, run)}'s wait for ${shortValue(o.lock)} (${o.reason})`,
  answeredLate: (o, _, run) => `answered request ${o.number} of ${clientName(o, run)}, which had waited`,
  waitStranded: (o, _, run) =>
    `told request ${o.number} of ${clientName(o, run)} to wait, which was in no queue`,
  fenceChecked: (o) =>
    `${o.passed ? 'let through' : 'refused'} a write under token ${o.token} of ${shortValue(o.lock)}, whose token was ${o.current}`,
} satisfies Partial<Words>;

const at = (o: { barrier: string; generation: number }): string =>
  `generation ${o.generation} of ${shortValue(o.barrier)}`;

const barriers = {
  barrierCreated: (o) => `created barrier ${shortValue(o.barrier)}, generation ${o.generation}`,
  barrierDestroyed: (o) => `destroyed barrier ${shortValue(o.barrier)}`,
  barrierJoined: (o) => `registered ${shortValue(o.participant)} at ${shortValue(o.barrier)}`,
  barrierLeft: (o) => `took ${shortValue(o.participant)} off ${shortValue(o.barrier)}`,
  barrierArrived: (o) => `counted ${shortValue(o.participant)}, arrived for ${at(o)}`,
  barrierTripped: (o) => `tripped ${at(o)}: ${o.arrived} of ${o.participants} had arrived`,
  barrierBroken: (o) => `broke ${at(o)} (${o.reason})`,
  barrierMoved: (o) =>
    `moved ${shortValue(o.barrier)} to generation ${o.generation}${o.broken ? ', broken' : ''}`,
  barrierAnswered: (o, _, run) => `told ${clientName(o, run)} that ${at(o)} was ${o.outcome}`,
  siblingsWritten: (o) =>
    `${o.operation === 'delete' ? 'deleted' : 'wrote'} ${shortValue(o.key)} as ${o.actor}:${o.counter}${o.value === null ? '' : ` = ${shortValue(o.value)}`}, ${o.kept.length} beside it`,
} satisfies Partial<Words>;

const userMachine = {
  commandRan: (o) => oneLine(`ran ${callWords(o)} as entry ${o.index}, which ${outcomeWords(o)}`),
  functionVaried: (o) => oneLine(`ran ${callWords(o)} twice, with two outcomes`),
  functionLeftWork: (o) => oneLine(`ran ${callWords(o)}, which ${o.work}`),
  attemptQueued: ({ entry }) =>
    entry === undefined ? 'put a request into its queue' : `logged a queued request as entry ${entry.index}`,
  commandStale: (o) => `skipped entry ${o.index}, whose command the leader must run again`,
  functionCrashed: (o) => oneLine(`ran ${callWords(o)}, which crashed`),
} satisfies Partial<Words>;

const clients = {
  invoked: (o) => `asked: ${formatOperation(o.op)}`,
  queued: (o) => `heard that operation ${o.id} waits`,
  completed: (o) =>
    o.outcome === 'ok'
      ? `got the response: ${responseWords(o.value)}`
      : o.outcome === 'fail'
        ? `heard that operation ${o.id} failed`
        : `gave up on operation ${o.id}: its outcome is unknown`,
} satisfies Partial<Words>;

const printedAs = { log: 'printed', warn: 'warned', error: 'printed an error' } as const;

const stubFailures = {
  error: 'answered with an error to',
  'lost-answer': 'lost its response to',
  'late-answer': 'delayed its response to',
};

const connectionChanges = {
  connects: 'began to connect to',
  connected: 'was connected with',
  ends: 'ended its connection with',
  closes: 'closed its connection with',
  resets: 'reset its connection with',
  exits: 'left its connection with',
  'peer-ended': 'saw the end of its connection with',
  refused: 'was refused by',
  reset: 'saw a reset of its connection with',
  'timed-out': 'saw a timeout of its connection with',
  unreachable: 'found nobody at the old address of',
} as const;

const programs = {
  printed: (o) => `${printedAs[o.level]}: ${oneLine(o.text).trim()}`,
  exited: (o) => {
    if (o.signal !== undefined) return `was ended by ${o.signal}`;
    return o.code === 0
      ? 'ended'
      : `ended with code ${o.code}${o.message === '' ? '' : `: ${oneLine(o.message)}`}`;
  },
  sigterm: (o) => `got ${o.signal ?? 'SIGTERM'}, with ${preciseDuration(o.graceUs)} to end`,
  closedEarly: (o, name) => `could not pass ${oneLine(o.request)} to ${name(o.replica)}, which had shut down`,
  graceOutlasted: (o, name) =>
    `still ran ${preciseDuration(o.graceUs)} after SIGTERM${o.peers.length === 0 ? '' : `, connected to ${o.peers.map(name).join(', ')}`}`,
  deployed: (o) => `started anew with ${oneLine(o.file)}`,
  recorded: (o) => oneLine(noteWords(o)),
  inGroup: (o, _, run) => formatObservation(o.observation, run),
  raftSent: (o, name) => oneLine(sentWords(o.message, name(o.to))),
  raftGot: (o, name) => oneLine(gotWords(o.message, name(o.from))),
  fileCalled: ({ call, path, dest, flags, error }) =>
    `called ${call}(${oneLine([path, dest ?? flags ?? []].flat().join(', '))}) → ${error || 'ok'}`,
  recorderEnded: () => 'saw the end of a process or thread that had recorded notes',
  sometimes: (o) => `${o.isReached ? 'reached' : 'may reach'}: ${oneLine(o.text)}`,
  workerDied: ({ error }) =>
    `lost a worker of its cluster: it died of ${oneLine(`${error.name}: ${error.message}`)}`,
  childKilled: (o) => `lost its child process ${o.pid} (${oneLine(o.command)}): it was killed`,
  timerRan: (o) => `ran the timer that it had set in ${oneLine(o.within ?? o.place)}`,
  connectionChanged: (o, name) => `${connectionChanges[o.change]} ${name(o.peer)}`,
  dataSent: (o) => `sent ${shortValue(o.text)}`,
  dataRead: (o) => `read a connection up to byte ${exact(o.to)}`,
  requestTraced: (o) => `traced request ${o.request} to ${o.cause}`,
  stoodStill: (o) =>
    `stood still for ${preciseDuration(o.us)} inside a callback, between two looks at its clock`,
  stalled: (o) => `was held up ${oneLine(o.what)}`,
  clockRead: () => 'read its wall clock after a jump',
  fileEmptied: (o) =>
    `opened ${oneLine(o.path)} for writing, which ${o.wasThere ? 'truncated it' : 'created it empty'}`,
  fileWritten: ({ path, bytes, text, isTruncation }) =>
    isTruncation
      ? `truncated ${oneLine(path)} to ${counted(bytes, 'byte')}`
      : `wrote ${counted(bytes, 'byte')} to ${oneLine(path)}${text === '' ? '' : `: ${oneLine(text)}`}`,
  filesLost: (o) => `lost data: ${oneLine(fileLossWords(o.losses))}`,
  fileSynced: (o) => `finished an fsync of ${oneLine(o.path)}`,
  handlerRan: (o) => `ran the handler at ${oneLine(o.place)}`,
  timerSet: () => 'set a timer',
  timerCancelled: (o) => `cancelled the timer that it had set in ${oneLine(o.timer.within || o.timer.place)}`,
  statementWaited: (o) => `let the statement of request ${o.request} wait for a lock`,
  statementPaused: (o) => `let the statement of request ${o.request} yield to others`,
  errorSeen: (o) => `met the error ${shortValue(o.thrown.text)}`,
  requestTaken: (o, name) => `got from ${name(o.from)}: ${shortValue(o.text)}`,
  requestCancelled: () => 'cancelled a request',
  headersPassed: (o) => `${o.how} headers of HTTP/2`,
  requestAnswered: (o) => `answered request ${o.request}`,
  dataUsed: (o) =>
    o.before === o.after
      ? `read ${shortValue(o.key)}`
      : `changed ${shortValue(o.key)} from ${shortValues(o.before, o.after).join(' to ')}`,
  statementRan: (o) => `ran the statement of request ${o.request}`,
  dataExpired: (o) => `removed ${shortValue(o.key)}, which had expired ${us(o.agoUs)} before`,
  stubAsked: (o) => `request ${o.request} ${o.effect === 'reads' ? 'only reads' : 'writes'}`,
  stubFailed: (o) => `${stubFailures[o.how]} request ${o.request}`,
  callRejected: (o) => `saw call ${o.id} fail with ${oneLine(o.error)}`,
  rested: (o) => `let the system rest for ${preciseDuration(o.restUs)}`,
  restEnded: (o) => `let the system rest for ${preciseDuration(o.restUs)}`,
  handlerWaits: (o, name) => `saw ${name(o.host)} still wait in request ${o.request}`,
  keptAlive: () => 'still had work that kept it alive',
  listened: () => 'began to listen',
  errorPrinted: (o) => `printed the error ${shortValue(o.text)}`,
  loopRan: (o) => `ran the loop of ${oneLine(o.place)}`,
  connectionOpened: (o, name) => `began to connect to ${name(o.peer)}`,
  connectionClosed: () => 'closed a connection',
  workedOn: (o) => `worked on request ${o.request}`,
  [FINAL_CHECK_BEGAN]: (o) => `called ${shortValue(o.name)}()`,
  [FINAL_CHECK_ENDED]: (o) =>
    o.problem === null
      ? `found nothing wrong in ${shortValue(o.name)}()`
      : o.problem.couldNotRun === undefined
        ? `found: ${oneLine(o.problem.message)}`
        : `could not run ${shortValue(o.name)}(): ${oneLine(o.problem.couldNotRun.obstacle)}`,
} satisfies Partial<Words>;

const world = {
  started: () => 'started',
  crashed: (o) => (o.power ? 'lost power' : 'crashed'),
  paused: () => 'stood still from here',
  resumed: () => 'ran on after its pause',
  fsyncStarted: (o) => `began an fsync of ${o.file === '' ? 'its top folder' : shortValue(o.file)}`,
  fsynced: (o) => `had ${exact(o.length)} bytes of ${shortValue(o.file)} durable`,
  folderSynced: (o) => `had the names in ${shortValue(o.folder === '' ? '/' : o.folder)} durable`,
  damaged: (o) => `had bytes ${exact(o.from)}–${exact(o.to - 1)} of ${shortValue(o.file)} damaged`,
  diskRefused: (o) =>
    `${o.call === undefined ? 'was refused by its disk' : `could not ${oneLine(o.call)} ${oneLine(o.file)}`} (${shortValue(o.code)})`,
  connectionHit: (o, name) => `had its connection to ${name(o.server)}:${o.port} ${o.how}`,
  addressChanged: (o) => `moved from ${shortValue(o.from)} to ${shortValue(o.to)}`,
  readinessTold: (o) => (o.whyNot === null ? 'was ready' : `was not ready: ${o.whyNot}`),
  stateShown: () => 'took a step',
  roundBegan: (o, name) => ['took the step at which a round began', ...roundWords(o, name, '')].join('; '),
  faultStarted: (o) => `saw ${shortValue(o.fault)} begin`,
  faultEnded: (o) => `saw ${shortValue(o.fault)} end`,
  pauseBegan: () => 'saw the faults and the load stop',
  pauseEnded: () => 'saw the faults and the load go on',
  healed: (o) => `saw ${o.phase === 'all' ? 'everything' : 'a quorum'} healed`,
  threw: (o) =>
    o.how === 'not-synchronous'
      ? 'left work that goes on after the event'
      : `threw: ${shortValue(o.message)}`,
} satisfies Partial<Words>;

const words: Words = {
  ...raft,
  ...locks,
  ...barriers,
  ...userMachine,
  ...clients,
  ...programs,
  ...world,
};

/** Adds the words for the observations of a lower layer. */
export function addWords(more: { readonly [kind: string]: (observation: never) => string }): void {
  Object.assign(words, more);
}

/** @forTests The kinds that have words here, without those that only the simulator emits. */
export const kindsOfProcesses: readonly string[] = Object.keys(words).filter((kind) => !(kind in world));

/**
 * Tells an observation, without its host's name; one of an unknown kind by its fields. Values are cut at 40
 * characters and hold no control characters.
 * @param run whose hosts the observation names
 */
export function formatObservation(observation: Observation, run: RunHosts): string {
  const known = knownWords(observation, run);
  if (known !== null) return known;
  const { kind, ...fields } = observation;
  const said = Object.entries(fields).map(([key, value]) => `${shortValue(key)} ${shortValue(value)}`);
  return `emitted the observation "${shortValue(kind)}"${said.length === 0 ? '' : `: ${said.join(', ')}`}`;
}

/** What JavaScript prints for a field that is missing, and for a sum with one. */
const missingField = /undefined|NaN/;

/**
 * Null for a kind that we do not know. Users choose their kinds freely, so `{ kind: 'voted', tx: 7 }` may
 * have the name of one of ours without its fields. That gives null too.
 */
function knownWords(observation: Observation, run: RunHosts): string | null {
  if (!Object.hasOwn(words, observation.kind)) return null;
  const format = words[observation.kind as keyof Words] as (
    o: Observation,
    name: Name,
    run: RunHosts,
  ) => string;
  try {
    const text = format(observation, (host) => hostName(host, run), run);
    return missingField.test(text) && !missingField.test(JSON.stringify(observation)) ? null : text;
  } catch {
    return null;
  }
}

/** `put k7 = 41`, `acquire l0 with token 5`: an operation of the package's clients, or anybody's as it is. */
export function formatOperation(op: unknown): string {
  if (typeof op !== 'object' || op === null || typeof (op as { f?: unknown }).f !== 'string')
    return shortValue(op);
  // A trial sends a recorded request again. Its route says enough.
  if ('$resend' in op && 'f' in op) return shortValue(op.f);
  const { f, key, value, lock, barrier, token, generation, guard, target, ...rest } = op as Record<
    string,
    unknown
  >;
  if ((f === 'command' || f === 'query') && typeof rest['name'] === 'string')
    return oneLine(callWords({ name: rest['name'], args: JSON.stringify(rest['args']) }));
  if (f === 'cancelOf') return `cancel operation ${shortValue(rest['id'])}`;
  const on = key ?? lock ?? barrier;
  const isOwn = on === undefined && value === undefined && target === undefined;
  const guarded = typeof guard === 'object' && guard !== null ? (guard as { token?: unknown }).token : token;
  return [
    shortValue(f),
    ...(on === undefined ? [] : [` ${shortValue(on)}`]),
    ...(value === undefined ? [] : [` = ${shortValue(value)}`]),
    ...(generation === undefined ? [] : [` for generation ${shortValue(generation)}`]),
    ...(target === undefined
      ? []
      : [` to ${typeof target === 'number' ? `n${target}` : shortValue(target)}`]),
    ...(guarded === undefined ? [] : [` under token ${shortValue(guarded)}`]),
    // Fields of a call as its author named them: `pay order 7`.
    ...(isOwn
      ? Object.entries(rest).map(([name, field]) => ` ${shortValue(name)} ${shortValue(field)}`)
      : []),
  ].join('');
}
