/**
 * Recovers typed facts from the sentences that releases 0.1 to 0.8 stored in results and repro files.
 *
 * Today a step or a finding gets such facts where it is made, for example the arrow that a sequence diagram
 * draws. Those releases stored only the text. Their wording can no longer change, so the patterns here
 * describe a stored format. Never apply them to a text that today's code writes, and do not adapt them when
 * you reword a sentence.
 */
import type { DetailRole } from '../../properties/finding.ts';
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import { isUpTo } from './releases.ts';
import type { DispensableParts, StepArrow, Timeline, TimelineStep } from '../timeline/step.ts';

/**
 * `answered shop: GET price → 100`, `got from client-1, sent at 3.148 s: POST /pay`,
 * `sent n1 a message that was lost: append`
 */
const oneMessage = /^(answered|sent|got from|heard from) ([^\s:,]+)([^:]*): (.+)$/;
/** `appended entry 8 (term 3), on append from n0` */
const causedByMessage = /^(.*), on (\S+) from (\S+)$/;
/** `ran for client-2: SELECT …`, `read cart:1 for client-2: GET cart:1` */
const carriedOut = /^(ran|read .+|changed .+|committed) for \S+/;

const editLineStart = 'It needs an account that was changed in the simulated database: ';
/** By the first character of a line of a history. */
const rolesByMark: { readonly [mark: string]: DetailRole } = { '✗': 'wrong', '•': 'proof', '(': 'legend' };

export interface Timelines {
  readonly timeline?: Timeline | undefined;
  readonly explanation?:
    | { readonly beside?: { readonly failing: Timeline; readonly holding: Timeline } | undefined }
    | undefined;
}

export interface StoredFinding {
  readonly message: string;
  readonly details?: readonly string[] | undefined;
}

/** Whether a release that stored only sentences wrote this result or repro file. */
export function hasOnlySentences(stored: { readonly version: string }): boolean {
  return isUpTo(7, stored);
}

/** Whether the release that wrote this result stored the details of a finding only as text. */
export function hasPlainDetails(stored: { readonly version: string }): boolean {
  return isUpTo(8, stored);
}

/** Adds the facts by which reports decide which details of a finding they may cut. */
export function withDetailFacts<Run extends { readonly finding: StoredFinding }>(run: Run): Run {
  const { details = [] } = run.finding;
  const editLine = details.find((line) => line.startsWith(editLineStart));
  const detailRoles = details.map((line) => rolesByMark[line.charAt(0)] ?? 'context');
  const facts = { ...(editLine && { editLine }), ...(detailRoles.includes('wrong') && { detailRoles }) };
  return { ...run, finding: { ...run.finding, ...facts } };
}

/** Adds the facts to the steps of a timeline, and to those of the passing run that is shown beside it. */
export function timelinesWithFacts<Stored extends Timelines>(stored: Stored, hosts: RunHosts): Stored {
  const { timeline, explanation } = stored;
  const beside = explanation?.beside;
  const withFacts = (steps: Timeline): Timeline => steps.map((step) => stepWithFacts(step, hosts));
  return {
    ...stored,
    ...(timeline !== undefined && { timeline: withFacts(timeline) }),
    ...(beside !== undefined && {
      explanation: {
        ...explanation,
        beside: { ...beside, failing: withFacts(beside.failing), holding: withFacts(beside.holding) },
      },
    }),
  };
}

export function findingWithFacts(finding: StoredFinding): StoredFinding {
  const shortMessage = /^Although [^,]* in force, (.*)$/s.exec(finding.message)?.[1];
  const acceptLine = finding.details?.find((line) => line.startsWith('To accept it'));
  return {
    ...finding,
    ...(shortMessage !== undefined && { shortMessage }),
    ...(acceptLine !== undefined && { acceptLine }),
  };
}

function stepWithFacts(step: TimelineStep, hosts: RunHosts): TimelineStep {
  const arrow = arrowIn(step, hosts);
  const dispensable = dispensableIn(step.text);
  return {
    ...(arrow !== null && { arrow }),
    ...(Object.keys(dispensable).length > 0 && { dispensable }),
    ...step,
  };
}

function dispensableIn(text: string): DispensableParts {
  const connection = / \(connection \d+[^)]*\)/.exec(text)?.[0];
  const sentAt = /, sent at [\d.,]+ s/.exec(text)?.[0];
  const failedRequest = /^[^:]*: (.+?) → error /.exec(text)?.[1];
  return {
    ...(connection !== undefined && { connection }),
    ...(sentAt !== undefined && { sentAt }),
    ...(failedRequest !== undefined && { failedRequest }),
  };
}

function arrowIn({ node, text, message }: TimelineStep, hosts: RunHosts): StepArrow | null {
  if (node === null) return null;
  const [, verb, name = '', how = '', content = ''] = oneMessage.exec(text) ?? [];
  const other = hostNamed(name, hosts);
  if (other !== null) {
    if (verb === 'got from' || verb === 'heard from')
      return { from: other, to: node, kind: 'request', text: content };
    const kind = /\blost\b/.test(how) ? 'lost' : verb === 'answered' ? 'response' : 'request';
    return { from: node, to: other, kind, text: content };
  }
  if (message === undefined) return null;
  const { from, label } = message;
  const response = /^was answered: (.*)$/.exec(text)?.[1];
  if (response !== undefined) return { from, to: node, kind: 'response', text: response };
  if (label === 'request' && carriedOut.test(text)) return { from, to: node, kind: 'request', text };
  // In a run of programs, a message that matters is a step of its own.
  if (hosts.hostNames !== undefined) return null;
  const [, action = text] = causedByMessage.exec(text) ?? [];
  return { from, to: node, kind: 'request', text: `${label} → ${action}` };
}

function hostNamed(name: string, hosts: RunHosts): number | null {
  if (hosts.hostNames !== undefined) {
    const host = hosts.hostNames.indexOf(name);
    return host < 0 ? null : host;
  }
  const [, kind, number] = /^([nc])(\d{1,6})$/.exec(name) ?? [];
  const host = kind === 'c' ? hosts.servers + Number(number) : Number(number);
  return kind !== undefined && hostName(host, hosts) === name ? host : null;
}
