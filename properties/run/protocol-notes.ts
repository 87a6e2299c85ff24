/** The notes of Raft, locks and barriers in a run of programs. */
import type { ProtocolNote, RaftNote } from '../../core/observe-notes.ts';
import type { Observation, ObservationOf } from '../../core/observe.ts';

export function protocolNoteIn(observation: Observation): ProtocolNote | undefined {
  return observation.kind === 'recorded' ? (observation as ObservationOf<'recorded'>).protocol : undefined;
}

/** The notes that a message of Raft stands for. Empty for any other observation. */
export function notesShownBy(observation: Observation): readonly RaftNote[] {
  return observation.kind === 'raftSent' ? (observation as ObservationOf<'raftSent'>).shows : [];
}

/** Whether all programs of the host have ended. */
export function endsPrograms({ kind }: Observation): boolean {
  return kind === 'crashed' || kind === 'exited' || kind === 'threw';
}

/** The process that has made a note, or has ended. No other running one has this text. */
export function recorderIn(observation: Observation, host: number): string {
  return `${host} ${(observation as ObservationOf<'recorded' | 'recorderEnded'>).program}`;
}
