/** Decides whether a request fires a trigger. */
import type { Pattern } from '../plan.ts';

/** A request whose response a server has just sent. For a trigger on statements, it is still under way. */
export interface AnsweredRequest {
  /** The request's id in the notes of the run. */
  readonly request: string;
  /** Who sent what to whom, without values: `shop → db: UPDATE jobs SET state = ? WHERE id = ?`. */
  readonly step: string;
  readonly text: string;
  readonly effect: 'reads' | 'writes';
  /** A `COMMIT` or an `EXEC` after a write, or an SQL write outside of a transaction. */
  readonly isCommit: boolean;
  readonly sender: number;
  readonly server: number;
  readonly connection: string;
  /** The client's call that led to it; null: a program acts by itself. */
  readonly call: { readonly id: number; readonly client: number } | null;
}

export function matchesRequest({ host, step, text, kind }: Pattern, request: AnsweredRequest): boolean {
  return (
    (host === undefined || host === request.sender || host === request.server) &&
    (kind === undefined || kind === request.effect || (kind === 'commits' && request.isCommit)) &&
    (text === undefined || request.text.toLowerCase().includes(text.toLowerCase())) &&
    (step === undefined || fitsStep(step, request.step))
  );
}

/** The words of a step, with the signs between them. */
export function wordsOfStep(step: string): readonly string[] {
  return step.split(/([/: ])/);
}

/** In `wanted`, `*` stands for any word. */
export function fitsStep(wanted: string, step: string): boolean {
  if (wanted === step) return true;
  if (!wanted.includes('*')) return false;
  const [own, other] = [wordsOfStep(wanted), wordsOfStep(step)];
  return own.length === other.length && own.every((word, i) => word === '*' || word === other[i]);
}
