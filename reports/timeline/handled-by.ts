/** Finds the input that a step of a host handled, and the step that sent that input. */
import type { KnownObservation, Observation } from '../../core/observe.ts';
import { observationsOf, type RunRecord } from '../../properties/run/run-record.ts';

/** A program reads a message a moment after its host has got it. */
export const readsUs = 300;
/** A replica may wait for its disk before it acts on a message. */
export const reactsUs = 100_000;

/** A step, and which of its observations is meant, if one is. */
export interface Moment {
  readonly step: number;
  readonly observation?: Observation | undefined;
}

/** Both are absent for a timer, because the record does not say which step has set it. */
export interface Handled {
  /** Where the host got the input. This is the step itself, or an earlier one if the host acts later. */
  readonly input?: Moment;
  readonly sender?: Moment;
}

export function handledBy(record: RunRecord, moment: Moment): Handled {
  const ofRaft = record.traits?.showsByNotes === true ? messageOfRaft(record, moment) : undefined;
  return ofRaft ?? delivery(record, moment.step) ?? fsync(record, moment.step) ?? {};
}

/** A replica that is a program acts on the message that it has read last, and replies to that of its peer. */
function messageOfRaft(
  { steps, observations }: RunRecord,
  { step, observation }: Moment,
): Handled | undefined {
  const acted = observation as KnownObservation | undefined;
  const peer = acted?.kind === 'raftSent' ? acted.to : undefined;
  const position = observations.findLastIndex((one) =>
    observation === undefined ? one.step <= step : one.observation === observation,
  );
  const read = observations
    .slice(0, position + 1)
    .filter(
      (one) => steps.host[one.step] === steps.host[step] && steps.at[one.step]! >= steps.at[step]! - reactsUs,
    )
    .flatMap((one) => {
      const got = one.observation as KnownObservation;
      return got.kind === 'raftGot' ? [{ step: one.step, observation: got }] : [];
    });
  const input = read.findLast((one) => one.observation.from === peer) ?? read.at(-1);
  if (input === undefined) return undefined;
  const { number } = input.observation;
  const sent = observations.find(
    (one) => one.observation.kind === 'raftSent' && one.observation.number === number,
  );
  return { input, ...(sent && { sender: { step: sent.step, observation: sent.observation } }) };
}

/** A client may report a response in a further step of the same instant. */
function delivery({ steps, messages, servers, traits }: RunRecord, of: number): Handled | undefined {
  const host = steps.host[of]!;
  const fromUs = steps.at[of]! - (traits?.hasConnections === true ? readsUs : 0);
  const first = traits?.hasConnections === true || host >= servers ? 0 : of;
  for (let step = of; step >= first && steps.at[step]! >= fromUs; step -= 1) {
    const sent = messages.step[steps.message[step]!];
    if (steps.host[step] === host && sent !== undefined) return { input: { step }, sender: { step: sent } };
  }
  return undefined;
}

/** The end of an fsync is an input that its host has sent to itself, when it asked for that fsync. */
function fsync(record: RunRecord, step: number): Handled | undefined {
  const { steps, observations } = record;
  const ended = observationsOf(record, step).find(({ observation }) => observation.kind === 'fsynced');
  if (ended === undefined) return undefined;
  const { file, length } = ended.observation as KnownObservation & { kind: 'fsynced' };
  const began = observations.findLast(
    ({ step: earlier, observation: one }) =>
      one.kind === 'fsyncStarted' &&
      earlier < step &&
      steps.host[earlier] === steps.host[step] &&
      one.file === file &&
      one.length === length,
  );
  return began && { sender: { step: began.step } };
}
