/**
 * Starts faults in the middle of an SQL statement. That takes two steps. When a server takes a statement that
 * a trigger waits for, it is told before which row to stop. When it has stopped there, the trigger fires.
 */
import { defined } from '../../core/assert.ts';
import type { Pattern } from '../plan.ts';
import { matchesRequest, type AnsweredRequest } from './request-match.ts';
import { mayHitRequest } from './targets.ts';
import type { World } from '../world.ts';

/** Lets a statement stop for the newest trigger. An older one may wait for a row that never comes. */
export function statementTaken({ episodes, hosts, nowUs }: World, statement: AnsweredRequest): void {
  const trigger = episodes.onStatements.findLast(
    ({ afterUs, match, running }) =>
      afterUs <= nowUs &&
      matchesRequest(match, statement) &&
      mayHitRequest(running.episode.target, statement),
  );
  if (trigger === undefined) return;
  const server = defined(hosts[statement.server], 'a statement runs on a host of the world');
  server.statements.stopAt(statement.request, rowOf(trigger.match));
}

/** The statement has stopped before this row, counted from 1. */
export function statementStopped({ episodes, nowUs }: World, statement: AnsweredRequest, row: number): void {
  const fits = (match: Pattern): boolean => rowOf(match) === row && matchesRequest(match, statement);
  episodes.fireOne(episodes.onStatements, statement, nowUs, fits);
}

function rowOf({ row }: Pattern): number {
  return row ?? 1;
}
