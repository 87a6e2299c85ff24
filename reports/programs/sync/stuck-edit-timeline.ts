/**
 * Chooses the steps for a finding of `converges()`: the edit, the messages that show its id, the faults, the
 * connections of its author and of the replica that is wrong, and how far the edit has got. A short run also
 * shows its other edits.
 */
import type { Finding } from '../../../properties/finding.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { instant } from '../../words/figures.ts';
import { endLine, errorsIn } from '../aftermath.ts';
import { foldRepeats } from '../fold.ts';
import { joinToFaults } from '../join.ts';
import { inOrderOfRun, type Line } from '../log/line.ts';
import type { Row } from '../rows.ts';
import { editRows, stateRows } from './edits-and-states.ts';
import { trailOf, type Message } from './edit-trail.ts';
import { trailWords } from './trail-words.ts';
import { detailOf } from '../../../properties/finding.ts';

/** Of each kind of step, so many are shown: those that are nearest to the edit, or to its loss. */
const MOST = { faults: 5, crashes: 4, connections: 6, errors: 3, carriers: 5 };

/** @param decides the id of the line that experiments have proved to be the cause */
export function stuckEditRows(
  record: RunRecord,
  log: readonly Line[],
  finding: Finding,
  decides?: string | null,
): readonly Row[] {
  const { replica = 0, edit, differing } = detailOf(finding, 'sync')?.stuck ?? {};
  const cited = log.filter(({ isEvidence }) => isEvidence === true);
  const atUs = edit?.at ?? cited[0]?.at ?? 0;
  const edits = editRows(record, edit?.id);
  const states = differing === undefined ? [] : stateRows(record, finding, differing);
  const trail = edit && trailOf(record, { replica, edit });
  // A message is lost when its connection ends, which may be long after the edit.
  const losses = (trail?.carriers ?? []).flatMap(({ readUs, connection, observed }) => {
    const end = connection.changes.find((change) => change.observed > observed);
    return readUs === null ? (record.steps.at[end?.step ?? -1] ?? []) : [];
  });
  const distanceOf = ({ at }: Line): number => Math.min(...[atUs, ...losses].map((us) => Math.abs(at - us)));
  const nearest = <T extends Line>(lines: readonly T[], most: number): readonly T[] =>
    lines.toSorted((a, b) => distanceOf(a) - distanceOf(b)).slice(0, most);
  const isEnd = (host: number | null | undefined): boolean =>
    host === replica || (host === edit?.author && trail?.hasSpread === false);
  const changes = log.filter(
    ({ kind, host, peer, isRoutine }) =>
      kind === 'fault' ||
      kind === 'host' ||
      (kind === 'connection' && isRoutine !== true && (isEnd(host) || isEnd(peer))),
  );
  const rows = foldRepeats(joinToFaults(changes), ({ kind }) => kind !== 'connection', false);
  // The step of a fault says which connection it has ended.
  const connections = rows.filter(
    ({ kind, at }) => kind === 'connection' && !rows.some((one) => one.kind === 'fault' && one.at === at),
  );
  // Many programs print warnings when they start.
  const troubledUs = Math.min(atUs, record.faults[0]?.fromUs ?? atUs);
  const chosen = new Set<Row>([
    ...rows.filter(({ id }) => id === decides),
    ...nearest(
      rows.filter(({ kind }) => kind !== 'connection'),
      MOST.faults,
    ),
    ...nearest(connections, MOST.connections),
    // What a crash has done to the files of a server stays, however long before or after the edit it came.
    ...rows
      .filter(
        ({ fault, files, host }) =>
          (fault?.kills === true && (host ?? 0) < record.servers) || files !== undefined,
      )
      .slice(-MOST.crashes),
    // An edit may be lost at the next restart of its author, however late that comes.
    ...rows
      .filter(({ fault, host, at }) => fault?.kills === true && host === edit?.author && at >= atUs)
      .slice(0, 1),
    // The last one says whether the replica was connected in the end.
    ...connections.filter(({ host, peer }) => host === replica || peer === replica).slice(-1),
    ...nearest(errorsIn(log.filter(({ at }) => at >= troubledUs)), MOST.errors),
  ]);
  // If the replica has shown the edit, it has arrived, and the list of all edits says more than its way.
  const isBadMerge = states.length > 0 && trail?.shownUs !== null;
  if (edit === undefined || trail === undefined || isBadMerge) {
    const end =
      differing === undefined ? [endLine(finding, replica, 'had still not opened its replica')] : states;
    return [...[...chosen, ...edits].sort(inOrderOfRun), ...end];
  }
  const carriers = [
    ...new Set([
      ...trail.carriers.slice(0, 1),
      ...trail.carriers.filter(({ to }) => to === replica),
      ...trail.carriers,
    ]),
  ].slice(0, MOST.carriers);
  return [
    ...[...chosen, ...edits, ...carriers.map((message) => carrierLine(record, message, edit.id))].sort(
      inOrderOfRun,
    ),
    endLine(finding, replica, trailWords(record, { replica, edit }, trail)),
    ...states,
  ];
}

function carrierLine(record: RunRecord, message: Message, id: string): Line {
  const { from, to, connection, step, observed, sentUs, readUs } = message;
  const fate = readUs === null ? 'never read it' : `read it at ${instant(readUs)}`;
  const text = `sent a message with ${id} on connection ${connection.number} to ${hostName(to, record)}, which ${fate}`;
  const moment = { seq: record.steps.seq[step] ?? 0, at: sentUs, order: observed };
  const about = { strand: null, processes: '', shape: text, id: `carrier ${observed}` };
  return { kind: 'data', ...moment, host: from, peer: to, text, isBad: readUs === null, ...about };
}
