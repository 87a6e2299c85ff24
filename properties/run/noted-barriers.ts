/** The barriers of a recorded run of programs, as their participants noted them. */
import type { BarrierNote } from '../../core/observe-notes.ts';
import { actorName } from '../../core/text/protocol-words.ts';
import { firstOfEach } from '../map-entries.ts';
import type { BarrierHistory } from './barrier-history.ts';
import { hostName } from './hosts.ts';
import { protocolNoteIn } from './protocol-notes.ts';
import type { RunRecord } from './run-record.ts';

type TimedNote = BarrierNote & { readonly atUs: number; readonly participant: string };

export function notedBarriers(record: RunRecord): BarrierHistory[] {
  const { steps, observations, untilUs } = record;
  const all = observations.flatMap(({ step, observation }): TimedNote[] => {
    const note = protocolNoteIn(observation);
    if (note === undefined || !('barrier' in note)) return [];
    const participant = actorName(note.participant, hostName(steps.host[step]!, record));
    return [{ ...note, participant, atUs: steps.at[step]! }];
  });
  return [...Map.groupBy(all, (note) => note.barrier)].map(([name, notes]) => {
    const participants = [...new Set(notes.map((note) => note.participant))];
    const arrivals = notes.filter((note) => 'parties' in note);
    return {
      name,
      group: 0,
      parent: '',
      generations: [...Map.groupBy(notes, (note) => note.generation).values()].map((own) =>
        generationOf(own, untilUs),
      ),
      needed: arrivals
        .filter(({ parties }, i) => parties !== arrivals[i - 1]?.parties)
        .map(({ atUs, parties }) => ({ atUs, participants, needed: parties })),
    };
  });
}

/** A generation has tripped when it releases its first participant. */
function generationOf(notes: readonly TimedNote[], untilUs: number): BarrierHistory['generations'][number] {
  const { generation, atUs: fromUs } = notes[0]!;
  const release = notes.find(({ name }) => name === 'barrier.released');
  const toUs = release?.atUs ?? untilUs;
  const arrivals = notes.filter((note) => 'parties' in note && note.atUs <= toUs);
  const arrived = firstOfEach(arrivals, (note) => note.participant).map(({ atUs, participant }) => ({
    atUs,
    untilUs: -1,
    participant,
  }));
  return {
    generation,
    fromUs,
    toUs,
    outcome: release === undefined ? null : 'tripped',
    reason: null,
    arrived,
  };
}
