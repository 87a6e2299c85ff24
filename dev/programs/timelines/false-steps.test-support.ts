/**
 * Reads the steps of a timeline as a person would, and looks in the trace for what each one claims: who sent
 * what to whom, when, and whether it arrived.
 */
import { hostName, type RunHosts } from '../../../properties/run/hosts.ts';
import { timelineSentence, type TimelineStep } from '../../../reports/timeline/step.ts';
import type { Fault, Moment, Stream, Trace, Write } from './trace.test-support.ts';

/** A step mentions a delay if it is longer than this. */
const SILENT_US = 20_000;
/** A program may get its next turn so long after data has arrived for it. */
const TURN_US = 20_000;
/** After these faults, a program does not read what has arrived for it: for a while, or ever. */
const HOLDS = /^(pause|hiccup)/;
const BREAKS = /^(lost-answer|caller-leaves|connection-|crash|power-cut|kill)/;
/** Steps round their times to milliseconds. */
const ROUNDING_US = 500;
/** The programs of these tests put a word such as `mark12x7` into requests, where it travels as plain text. */
const MARK = /mark\d+x\d+x/;

const PEER = String.raw`(?<peer>[\w.-]+)(?: \([^)]*\))?`;
const TIME = String.raw`[\d,]+\.\d{3}(?= s)`;
const DATA = new RegExp(String.raw`^got from ${PEER} (on connection|in the|by WebSocket)`);
const LOST = new RegExp(String.raw`^sent to ${PEER}.*?, which never got it`);
const LATE = new RegExp(String.raw`^sent to ${PEER}.*?, which got it at (?<got>${TIME})`);
const REQUEST = new RegExp(
  String.raw`^(answered|got from) ${PEER}(, sent at (?<sent>${TIME}) s)?(?<waited>, after [^:]*)?: `,
);
const OPENED = new RegExp(String.raw`^opened its connection \d+ to ${PEER}`);
const IGNORED = new RegExp(String.raw`^began to connect to ${PEER}:\d+, and never got a response`);

export interface TracedRun {
  readonly trace: Trace;
  readonly hosts: RunHosts & { readonly hosts: number };
  /** The last event of the trace. A step that says "never" or "not yet" must be true until then. */
  readonly end: Moment;
}

/** A step, without the name of its subprocess, and with the host that it names. */
interface Claim extends TracedRun {
  readonly step: TimelineStep & { readonly node: number };
  readonly peer: number;
  readonly words: { readonly [name: string]: string | undefined };
}

/** A request in the trace: the write with its first byte, and the one that completes it. */
interface Sending {
  readonly stream: Stream;
  readonly first: Write;
  readonly last: Write;
}

const checks: readonly (readonly [RegExp, (claim: Claim) => string | null])[] = [
  [DATA, checkData],
  [LOST, checkLoss],
  [LATE, checkLateData],
  [REQUEST, checkRequest],
  [OPENED, checkOpening],
  [IGNORED, checkIgnoredAttempt],
];

/** @returns each step that the trace contradicts, with the reason, and how many steps named a message */
export function falseSteps(
  steps: readonly TimelineStep[],
  run: TracedRun,
): { readonly wrong: readonly string[]; readonly messages: number } {
  const wrong: string[] = [];
  let messages = 0;
  for (const step of steps) {
    const problems = [checkEvent(step, run), ...checkMessage(step, run)];
    messages += problems.length - 1;
    for (const problem of problems)
      if (problem !== null)
        wrong.push(`event ${step.seq}: ${timelineSentence(step, run.hosts)} — ${problem}`);
  }
  return { wrong, messages };
}

function checkEvent({ seq, at, node, text }: TimelineStep, { trace }: TracedRun): string | null {
  const event = trace.events.get(seq);
  if (event === undefined) return seq === 0 ? null : 'there is no such event';
  // A key expires between two events, and a finding may be about a time at which nothing happened.
  if (/^let .* expire|^was found wrong|^still |^did not show /.test(text)) return null;
  if (event.at !== at) return `that event was at ${event.at} µs, and not at ${at} µs`;
  const isOfHost = node === null || node === event.host || /^(fault|heal)/.test(event.kind);
  return isOfHost ? null : `that event was on host ${event.host}`;
}

/** Empty if the step names no message. */
function checkMessage(given: TimelineStep, run: TracedRun): readonly (string | null)[] {
  const { node, message, seq } = given;
  if (node === null) return [];
  const step = { ...given, node, text: given.text.replace(/^\((pid|thread) [^)]*\) /, '') };
  const names = Array.from({ length: run.hosts.hosts }, (_, host) => hostName(host, run.hosts));
  for (const [pattern, check] of checks) {
    const words = pattern.exec(step.text)?.groups;
    const peer = names.indexOf(words?.['peer'] ?? '');
    // The trace has no messages within a host.
    if (words !== undefined && peer >= 0) return peer === node ? [] : [check({ ...run, step, peer, words })];
  }
  if (message === undefined || message.label === 'request') return [];
  const delivered = run.trace.deliveries.get(seq);
  const isSame = delivered?.from === message.from && delivered.seq === message.seq && delivered.to === node;
  return [isSame ? null : 'that event delivered no such message'];
}

function checkOpening({ trace, step, peer }: Claim): string | null {
  const isAccepted = trace.streams(step.node, peer).some(({ accepted }) => accepted?.seq === step.seq);
  return isAccepted ? null : 'no connection was accepted then';
}

function checkIgnoredAttempt(claim: Claim): string | null {
  const { trace, step, peer } = claim;
  const attempts = trace.streams(step.node, peer).filter(({ opened }) => opened.seq === step.seq);
  const isIgnored =
    attempts.length === 0 ||
    attempts.some(({ accepted, back }) => mayBeUnread(claim, back, { arrived: accepted }));
  return isIgnored ? null : 'the connection was accepted';
}

function checkData(claim: Claim): string | null {
  const { step, peer } = claim;
  const isThen = sendingsOf(claim, peer, step.node).some(({ last }) =>
    isReadAt(claim, step.node, last, step.at),
  );
  return isThen ? null : 'no such data arrived then';
}

function checkLateData(claim: Claim): string | null {
  const { step, peer, words } = claim;
  const isThen = sendingsOf(claim, step.node, peer).some(({ last }) =>
    isReadAt(claim, peer, last, microseconds(words['got']!)),
  );
  return isThen ? null : 'no such data arrived then';
}

function checkLoss(claim: Claim): string | null {
  const { step, peer } = claim;
  const sendings = sendingsOf(claim, step.node, peer).filter(({ first }) => first.sent.seq === step.seq);
  const isLost =
    sendings.length === 0 || sendings.some(({ stream, last }) => mayBeUnread(claim, stream, last));
  return isLost ? null : `it arrived in event ${sendings[0]?.last.arrived?.seq}`;
}

function checkRequest(claim: Claim): string | null {
  const { step, peer } = claim;
  // The handshake of a WebSocket is no request, and has no event in which it was sent.
  if (step.text.startsWith('got from') && step.message === undefined) return checkData(claim);
  // The answer to a request of HTTP may be a step of its own, which does not say when the request came.
  const isOnlyAnswer = /^answered [^:]*: [A-Z]+ \//.test(step.text);
  const filters: readonly (readonly [string, (sending: Sending) => boolean])[] = [
    ['no such request had arrived', ({ last }) => (last.arrived?.seq ?? Infinity) <= step.seq],
    ['it was sent in another event', ({ first }) => first.sent.seq === (step.message?.seq ?? first.sent.seq)],
    ['it was sent at another time', (sending) => isOnlyAnswer || isSentAsClaimed(claim, sending)],
    ['it arrived earlier', (sending) => isOnlyAnswer || isTakenAsClaimed(claim, sending)],
    ['its response had another fate', (sending) => isAnsweredAsClaimed(claim, sending)],
  ];
  let left = sendingsOf(claim, peer, step.node);
  for (const [problem, fits] of filters) {
    left = left.filter(fits);
    if (left.length === 0) return problem;
  }
  return checkFolding(claim);
}

/** Lists the writes, or runs of writes without a response between them, that may be the step's message. */
function sendingsOf({ trace, step }: Claim, from: number, to: number): readonly Sending[] {
  const mark = MARK.exec(step.text.split(' → ')[0]!)?.[0];
  const all = trace.streams(from, to).flatMap((stream) =>
    stream.writes.flatMap((first, i) => {
      if (first.sent.seq > step.seq) return [];
      const response = stream.back.writes.find(({ sent }) => sent.seq >= (first.arrived?.seq ?? Infinity));
      const run = stream.writes.slice(i).filter(({ sent }) => sent.seq <= (response?.sent.seq ?? Infinity));
      return run.map((last, n) => ({
        stream,
        first,
        last,
        text: run
          .slice(0, n + 1)
          .map(({ text }) => text)
          .join(''),
      }));
    }),
  );
  return mark === undefined ? all : all.filter(({ text }) => text.includes(mark));
}

function isSentAsClaimed({ words }: Claim, { first, last }: Sending): boolean {
  if (words['sent'] !== undefined) return isAt(first.sent, words['sent']);
  return last.arrived!.at - first.sent.at <= SILENT_US;
}

function isTakenAsClaimed(claim: Claim, sending: Sending): boolean {
  const { step, words } = claim;
  return (
    words['waited'] !== undefined || isQueued(sending) || isReadAt(claim, step.node, sending.last, step.at)
  );
}

/** Whether the request before it on its connection had no response yet, which a server may wait for. */
function isQueued({ stream, first, last }: Sending): boolean {
  const earlier = stream.writes[stream.writes.indexOf(first) - 1]?.arrived;
  if (earlier === undefined) return false;
  return !stream.back.writes.some(({ sent }) => sent.seq >= earlier.seq && sent.seq < last.arrived!.seq);
}

/** The responses on a connection of HTTP/2 may belong to other requests. */
function isMultiplexed({ stream }: Sending): boolean {
  return stream.writes[0]?.text.startsWith('PRI * HTTP/2') === true;
}

function isAnsweredAsClaimed(claim: Claim, sending: Sending): boolean {
  const {
    stream: { back },
    last,
  } = sending;
  const { step, peer, end } = claim;
  const { text } = step;
  const responses = back.writes.filter(({ sent }) => sent.seq >= last.arrived!.seq && sent.seq <= end.seq);
  if (/, and (did not answer|had not answered yet)/.test(text))
    return responses.length === 0 || isQueued(sending) || isMultiplexed(sending);
  const afterwards = timeIn(text, ', and answered it later, at ');
  if (afterwards !== undefined) return responses.some(({ sent }) => isAt(sent, afterwards));
  if (!text.includes(' → ') || / gave up at /.test(text) || text.endsWith('…')) return true;
  const late = timeIn(text, ', answered at ');
  const answeredUs = late === undefined ? step.at : microseconds(late);
  const own = responses.filter(({ sent }) => sent.at >= answeredUs - ROUNDING_US);
  const heard = timeIn(text, ' got it at ');
  if (heard !== undefined) return own.some((one) => isReadAt(claim, peer, one, microseconds(heard)));
  if (/never got this response|had not got this response yet/.test(text))
    return own.length === 0 || own.some((one) => mayBeUnread(claim, back, one));
  if (end.at - answeredUs <= 2 * SILENT_US) return true;
  return own.some(({ arrived }) => arrived !== undefined && arrived.at - answeredUs <= 2 * SILENT_US);
}

/** The last of the folded requests must come from the same host. */
function checkFolding(claim: Claim): string | null {
  const { trace, step, peer } = claim;
  const until = timeIn(step.text, String.raw`(?:Again [\d,]+ times?|like this), until `);
  if (until === undefined) return null;
  const isOfPeer = trace
    .streams(peer, step.node)
    .some(
      ({ writes, back }) =>
        writes.some((one) => isReadAt(claim, step.node, one, microseconds(until))) ||
        back.writes.some(({ sent }) => Math.abs(sent.at - microseconds(until)) <= SILENT_US / 10),
    );
  return isOfPeer ? null : 'the last of the folded requests was not from that host';
}

/** A program reads data in its next turn, unless a fault stops the program until later. */
function isReadAt({ trace }: Claim, host: number, { arrived }: Write, atUs: number): boolean {
  if (arrived === undefined) return false;
  const released = trace
    .faultsOn(host, HOLDS)
    .filter(({ fromUs }) => fromUs <= arrived.at + TURN_US)
    .map(({ toUs }) => toUs);
  return [arrived.at, ...released].some(
    (readyUs) => readyUs >= arrived.at && atUs >= readyUs - ROUNDING_US && atUs <= readyUs + TURN_US,
  );
}

/** Data that the network has delivered is never read if its socket is closed, or its program stopped, by then. */
function mayBeUnread(
  { trace, end }: Claim,
  { to, back, opened }: Stream,
  { arrived }: { readonly arrived?: Moment | undefined },
): boolean {
  if (arrived === undefined || arrived.seq > end.seq || arrived.at + TURN_US > end.at) return true;
  if ((back.closed?.at ?? Infinity) <= arrived.at) return true;
  const isBefore = ({ fromUs }: Fault): boolean => fromUs <= arrived.at + TURN_US;
  return (
    trace.faultsOn(to, HOLDS).some((fault) => isBefore(fault) && fault.toUs > arrived.at) ||
    trace.faultsOn(to, BREAKS).some((fault) => isBefore(fault) && fault.fromUs >= opened.at)
  );
}

function timeIn(text: string, before: string): string | undefined {
  return new RegExp(`${before}(${TIME})`).exec(text)?.[1];
}

function microseconds(seconds: string): number {
  return Math.round(Number(seconds.replaceAll(',', '')) * 1_000_000);
}

function isAt({ at }: Moment, seconds: string): boolean {
  return Math.abs(at - microseconds(seconds)) <= ROUNDING_US;
}
