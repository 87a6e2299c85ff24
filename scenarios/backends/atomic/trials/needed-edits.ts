/**
 * `discovered()` may edit an account directly in the database, for example to make it an admin. This file
 * finds the edits on which the requests of a race test depend, so that its finding can mention them.
 */
import { least } from 'd3-array';
import { withEditLine } from '../../../../properties/programs/edit-line.ts';
import type { SeedResult } from '../../../engine/run/run-contract.ts';
import { editsIn } from '../../../programs/services/clients/linked-calls.ts';
import { requestsIn, type Case, type PlannedCall } from '../plan/trial.ts';
import { neededBy, opsOf } from '../requests/walk-ops.ts';

/** The walk may have further edits, for other routes. @returns their titles */
export function editsNeeded(
  walk: readonly PlannedCall[],
  { start, parties, links }: Case,
): readonly string[] {
  const ops = opsOf(walk);
  const editsOf = (place: number): readonly string[] =>
    editsIn(neededBy([place], ops).map((needed) => ops.get(needed)));
  const ofRoutes = requestsIn([parties, start.then]).flatMap(({ call: name }) => {
    if (ops.get(start.call)?.f === name) return editsOf(start.call);
    const alike = [...ops].flatMap(([place, { f }]) => (f === name ? [editsOf(place)] : []));
    return least(alike, ({ length }) => length) ?? [];
  });
  // A request may have the token of another user, or the id of a thing that such a user has made.
  return [...new Set([...ofRoutes, ...links.flatMap(([, place]) => editsOf(place))])];
}

/** For a run in which a program has crashed or hung. */
export function withEditLines(result: SeedResult, walk: readonly PlannedCall[], given: Case): SeedResult {
  const titles = editsNeeded(walk, given);
  return { ...result, findings: result.findings.map((finding) => withEditLine(finding, titles)) };
}
