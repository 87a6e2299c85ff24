/**
 * Describes what programs did besides their requests: calls of clients, printed lines, timers, ends and
 * restarts.
 */
import { isRoute, shownCall } from '../../../core/text/call-names.ts';
import type { Observation, ObservationOf } from '../../../core/observe.ts';
import { FINAL_CHECK_ENDED } from '../../../core/final-check.ts';
import { idOfCall, idOfCheck } from '../../../core/text/causes.ts';
import { countWhile } from '../../../core/text/count-while.ts';
import { subprocessIn } from '../../../properties/run/processes.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { preciseDuration } from '../../words/figures.ts';
import { formatObservation, oneLine, shortValue } from '../../words/observation-words.ts';
import { ellipsized } from '../../../core/text/cut-apart.ts';
import type { Draft } from './line.ts';

const valueMax = 120;
const printedMax = 300;

type Said = Omit<Draft, 'seq' | 'at' | 'order' | 'host'> & Partial<Pick<Draft, 'seq' | 'at' | 'order'>>;

export function programEntries(record: RunRecord): readonly Draft[] {
  const { steps, observations } = record;
  const faultEvents = new Set(record.faults.map(({ seq }) => seq));
  const functions = new Map<number, string>();
  let work: {
    readonly step: number;
    readonly cause: string;
    readonly subprocess: string | undefined;
  } | null = null;
  const found: Draft[] = [];
  for (const [order, { step, observation }] of observations.entries()) {
    const where = { seq: steps.seq[step]!, at: steps.at[step]!, order, host: steps.host[step]! };
    if (observation.kind === 'workedOn')
      work = {
        step,
        cause: (observation as ObservationOf<'workedOn'>).request,
        subprocess: subprocessIn(observation),
      };
    // The entry of the fault says it.
    if (faultEvents.has(where.seq)) continue;
    const said =
      ofCall(observation, functions, observations[order - 1]?.observation) ??
      ofProgram(record, observation, where.at);
    if (said === null) continue;
    if (said.kind === 'result' && said.isBad === true && found.at(-1)?.order === order - 1) found.pop();
    const printer = said.kind === 'printed' &&
      work?.step === step && { cause: work.cause, subprocess: work.subprocess };
    const before = found.at(-1);
    // One call of `console.log` may print many lines.
    if (said.kind === 'printed' && before?.kind === 'printed' && continues(observations, order))
      found[found.length - 1] = { ...before, text: withLine(before.text, observation) };
    else found.push({ ...where, ...printer, ...said });
  }
  return found;
}

/** Whether a printed line belongs to the one before it: it is indented, or closes a bracket. */
function continues(observations: RunRecord['observations'], at: number): boolean {
  const back = observations[at - 1]!.observation.kind === 'workedOn' ? 2 : 1;
  const [before, own] = [observations[at - back]!, observations[at]!];
  const { text } = own.observation as ObservationOf<'printed'>;
  return before.step === own.step && before.observation.kind === 'printed' && /^([\s}\]]|$)/.test(text);
}

/** Frames of a stack are left out. The step of the error has its line. */
function withLine(text: string, printed: Observation): string {
  const line = oneLine((printed as ObservationOf<'printed'>).text).trim();
  return line.startsWith('at ') ? text : ellipsized(`${text} ${line}`, printedMax);
}

/** @param before a client prints the error with which a call ends just before */
function ofCall(observation: Observation, functions: Map<number, string>, before?: Observation): Said | null {
  if (observation.kind === 'invoked') {
    const { id, op } = observation as ObservationOf<'invoked'>;
    const { f, function: name = f, ...fields } = (op ?? {}) as { readonly [name: string]: unknown };
    const values = Object.entries(fields).map(([field, value]) => `${field}: ${shortValue(value)}`);
    const functionName = String(name);
    functions.set(id, functionName);
    // The request of a route is a step of its own, with the values that were sent.
    const words =
      isRoute(functionName) || '$resend' in fields ? functionName : `${functionName}(${values.join(', ')})`;
    return { kind: 'call', cause: idOfCall(id), text: `called ${words}`, called: { functionName, words } };
  }
  if (observation.kind !== 'completed') return null;
  const { id, outcome, value } = observation as ObservationOf<'completed'>;
  const [name, cause] = [functions.get(id) ?? 'its call', idOfCall(id)];
  if (outcome === 'ok') {
    const text = `returned from ${shownCall(name)}`;
    if (value === null) return { kind: 'result', cause, text };
    const returned = ellipsized(JSON.stringify(value) ?? String(value), valueMax);
    return { kind: 'result', cause, text: `${text}: ${returned}`, returned };
  }
  const printed = before?.kind === 'printed' ? (before as ObservationOf<'printed'>).text : '';
  const error = printed.startsWith(`${name}: `) ? oneLine(printed.slice(name.length)) : '';
  return { kind: 'result', cause, text: `failed in ${shownCall(name)}${error}`, isBad: true };
}

function ofProgram(record: RunRecord, observation: Observation, atUs: number): Said | null {
  const text = (): string => formatObservation(observation, record);
  switch (observation.kind) {
    case 'printed': {
      const { level, text: line } = observation as ObservationOf<'printed'>;
      const isGreeting = atUs < greetingUs && /(ready to accept|waiting for) connections/i.test(line);
      const isUncaught = line.startsWith('Uncaught ');
      return { kind: 'printed', text: text(), isBad: level !== 'log', isRoutine: isGreeting, isUncaught };
    }
    case 'deployed':
      return { kind: 'host', text: text() };
    case 'sigterm':
    case 'graceOutlasted':
      return { kind: 'host', text: text(), isBad: true };
    case 'exited':
    case 'workerDied':
    case 'crashed':
      return { kind: 'host', text: text(), isBad: true, isCrash: true };
    case 'diskRefused': {
      const { file, code, call = 'fsync' } = observation as ObservationOf<'diskRefused'>;
      const what = code === 'ENOSPC' ? 'had no room for all that it wrote to' : `could not ${call}`;
      return { kind: 'host', text: `${what} /${oneLine(file)} (${code})`, isBad: true, isDiskError: true };
    }
    case 'timerRan':
      return ofTimer(observation as ObservationOf<'timerRan'>);
    case 'dataExpired':
      return ofExpiry(record, observation as ObservationOf<'dataExpired'>, atUs);
    case FINAL_CHECK_ENDED: {
      const { name, problem } = observation as ObservationOf<typeof FINAL_CHECK_ENDED>;
      return { kind: 'check', cause: idOfCheck(name), text: text(), isBad: problem !== null };
    }
    default:
      return null;
  }
}

/** Built-in servers have started by then. */
const greetingUs = 100_000;

function ofTimer({
  place,
  within,
  wrapper,
  repeats,
  ms,
  cause,
  work,
  isRoutine,
}: ObservationOf<'timerRan'>): Said {
  const length = ms === undefined ? '' : ` of ${preciseDuration(ms * 1_000)}`;
  const owner = work ?? cause;
  return {
    kind: 'timer',
    text: `ran ${repeats ? 'an interval' : 'a timer'}${length}`,
    ...(owner !== undefined && { cause: owner }),
    ...(place !== '' && { place }),
    ...(within !== undefined && { within }),
    ...(wrapper !== undefined && { wrapper }),
    ...(isRoutine === true && { isRoutine }),
  };
}

/** A server removes a key when it next looks at it. The entry stands where the key's time ended. */
function ofExpiry({ steps }: RunRecord, expired: ObservationOf<'dataExpired'>, atUs: number): Said {
  const { key, value, agoUs } = expired;
  const text = `let ${ellipsized(oneLine(key), valueMax)} expire, which held ${shortValue(value)}`;
  if (agoUs <= 0) return { kind: 'expiry', text, expiredKey: key };
  const at = atUs - agoUs;
  const before = countWhile(steps.at.length, (step) => steps.at[step]! <= at) - 1;
  return {
    kind: 'expiry',
    text,
    expiredKey: key,
    at,
    seq: steps.seq[before] ?? 0,
    order: Number.MAX_SAFE_INTEGER,
  };
}
