/**
 * Reads the *steps* of a user's lock library from the record of a run. In that run, one worker process, the
 * *victim*, has emitted a *moment* whenever a fault could have begun. A moment says only that it has sent
 * some bytes, for example. This file finds the command that those bytes were, such as `SET`, and its source
 * line.
 */
import { bisector } from 'd3-array';
import type { Moment, VictimPhase } from '../../../../properties/programs/data/card-observations.ts';
import { fileLabel, stepKey } from '../../../../properties/programs/card/step-keys.ts';
import { factsOfRequest } from '../../../../properties/programs/requests/facts.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import { commandsIn, type Command, type Noted } from './commands.ts';
import { notesOf } from '../../../engine/run/record-notes.ts';

interface Named
  extends Pick<Command, 'label' | 'name' | 'line'>, Partial<Pick<Command, 'isRoutine' | 'isScript'>> {
  /** Whether it is a message in a protocol that Stormglass cannot decode. */
  readonly isUnread?: boolean;
}

/** A moment of the victim. */
export interface Step extends Named {
  readonly kind: Moment['what'];
  readonly phase: VictimPhase;
  readonly atUs: number;
  /** The host to which it sends. */
  readonly to?: number | undefined;
}

export interface Steps {
  /** In the order of the victim's moments. */
  readonly steps: readonly Step[];
  /** The lines of the commands of all workers, by their `stepKey`. */
  readonly lines: { readonly [step: string]: string };
  /** Their names, by the same keys. */
  readonly names: { readonly [step: string]: string };
}

type MomentOf<What extends Moment['what']> = Extract<Noted<'cardMoment'>, { what: What }>;

/** No message arrives sooner (`card-scenario.ts`), so an earlier request belongs to an earlier step. */
const ON_THE_WAY_US = 300;
/** No message and no system call takes longer. */
const ARRIVED_US = 20_000;

export function stepsIn(record: RunRecord): Steps {
  const notes = notesOf(record).map(({ note, ...place }): Noted => ({ ...note, ...place }));
  const scene: Recorded = {
    commands: commandsIn(notes).toSorted((a, b) => a.atUs - b.atUs),
    moments: notes.filter((note) => note.kind === 'cardMoment'),
    writes: notes.filter((note) => note.kind === 'dataSent'),
    databases: new Set(
      notes.flatMap((one) =>
        one.kind === 'requestTaken' && factsOfRequest(one).kind !== 'http' ? one.host : [],
      ),
    ),
  };
  const namedOf = (moment: Noted<'cardMoment'>): Named => {
    if (moment.what === 'sends') return ofData(moment, scene);
    return moment.what === 'calls' ? ofSystemCall(moment, scene) : { label: moment.what, name: '', line: '' };
  };
  const stepOf = (moment: Noted<'cardMoment'>): Step => {
    const { label, name, line, isRoutine = false, isScript = false, isUnread = false } = namedOf(moment);
    return {
      kind: moment.what,
      phase: moment.phase,
      atUs: moment.atUs,
      to: moment.what === 'sends' ? moment.to : undefined,
      label,
      name,
      line,
      isRoutine,
      isScript,
      isUnread,
    };
  };
  const placed = scene.commands.filter(({ line }) => line !== '');
  const byStep = (field: 'line' | 'name'): Steps['lines'] =>
    Object.fromEntries(placed.map((one) => [stepKey(one.phase, one.label), one[field]]));
  return { steps: scene.moments.map(stepOf), lines: byStep('line'), names: byStep('name') };
}

/** Each list is in the order of time. */
interface Recorded {
  readonly commands: readonly Command[];
  readonly moments: readonly Noted<'cardMoment'>[];
  readonly writes: readonly Noted<'dataSent'>[];
  /** The hosts of databases, which report every command that they get. */
  readonly databases: ReadonlySet<number>;
}

const byTime = bisector(({ atUs }: { readonly atUs: number }) => atUs);

/** With a long lease, callers poll thousands of times, so no step may search the whole record. */
function between<Timed extends { readonly atUs: number }>(
  all: readonly Timed[],
  fromUs: number,
  toUs: number,
): readonly Timed[] {
  return all.slice(byTime.left(all, fromUs), byTime.right(all, toUs));
}

function ofSystemCall({ atUs, subprocess, call, path }: MomentOf<'calls'>, { commands }: Recorded): Named {
  const own = between(commands, atUs - ARRIVED_US, atUs + ARRIVED_US).filter(
    (one) => one.subprocess === subprocess,
  );
  const label = fileLabel(call, path);
  const noted = own.find((one) => one.label === label && one.atUs >= atUs);
  // A call on an open file has no note, so it gets the line that has opened the file.
  const opening = own.findLast((one) => one.atUs <= atUs);
  return noted ?? { label, name: call, line: opening?.name === 'open' ? opening.line : '' };
}

function ofData({ atUs, host, to, bytes }: MomentOf<'sends'>, scene: Recorded): Named {
  // Data that leaves before a response can be back travels with this step, so it does not end the search.
  const later = between(scene.moments, atUs + 2 * ON_THE_WAY_US, atUs + ARRIVED_US);
  const nextUs = later.find((one) => one.what === 'sends' && one.to === to)?.atUs ?? atUs + ARRIVED_US;
  const own = between(scene.commands, atUs + ON_THE_WAY_US, nextUs + ON_THE_WAY_US).filter(
    (one) => one.from === host && one.to === to,
  );
  const command = own.find(({ isRoutine }) => !isRoutine) ?? own[0];
  if (command !== undefined) return command;
  // To a database, this is a handshake, a heartbeat, or a part of a long command.
  if (scene.databases.has(to)) return { label: '', name: '', line: '', isRoutine: true };
  // The protocol is not one that we read, so only the length tells its messages apart.
  const sent = between(scene.writes, atUs, atUs).find((one) => one.host === host);
  const line = sent === undefined ? '' : sent.within || sent.place;
  return { label: `${bytes} bytes`, name: `a message of ${bytes} bytes`, line, isUnread: true };
}
