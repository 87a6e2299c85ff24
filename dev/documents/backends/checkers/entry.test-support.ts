/** The types of the texts in docs/reference/checkers.md, and the steps that act out their histories. */
import type { ObservedRun } from '../../../../properties/observed-run.test-support.ts';
import type { Property } from '../../../../properties/property.ts';
import type { HealthyOptions } from '../../../../scenarios/backends/production/healthy.ts';

/** Shows observations to the checker, or lets time pass. */
export type Step = (run: ObservedRun) => unknown;

/** One line of a history, followed by the observations that the line stands for. */
type ActedLine = readonly [text: string, ...steps: Step[]];

export interface Entry {
  readonly id: string;
  /** What the checker promises, in Markdown. */
  readonly promise: string;
  /** If the lines have steps, the test proves that the last line, and no earlier one, is a violation. */
  readonly history: readonly string[] | readonly ActedLine[];
  /** The main kinds of observation that the checker reads. The test verifies that it listens to them. */
  readonly observes?: readonly string[];
  /** What else the checker needs, in whole sentences. */
  readonly needs?: string;
  /** The option of `healthy()` that switches the checker off. */
  readonly option?: keyof HealthyOptions;
  /** The checker for the history, if no built-in one with this id will do. */
  readonly checker?: Property;
}

export interface Section {
  readonly title: string;
  readonly introduction: string;
  readonly entries: readonly Entry[];
}

/** The hosts of a history: three servers and two clients. */
export const n0 = 0;
export const n1 = 1;
export const n2 = 2;
export const c0 = 3;
export const c1 = 4;

export const SECOND = 1_000_000;

export const wait =
  (seconds: number): Step =>
  (run) =>
    run.wait(seconds * SECOND);

/** `fields` may leave out what the checker does not read. */
export const see =
  (host: number, kind: string, fields: object = {}): Step =>
  (run) =>
    run.see(host, { kind, ...fields });

export const invoke = (client: number, id: number, op: object): Step =>
  see(client, 'invoked', { process: client, id, op });

export const complete = (client: number, id: number, value: unknown, more: object = {}): Step =>
  see(client, 'completed', {
    process: client,
    id,
    outcome: 'ok',
    value,
    place: 0,
    session: 0,
    number: 0,
    ...more,
  });

/** An operation that returns before the next one begins. */
export const call = (client: number, id: number, op: object, value: unknown, more?: object): Step[] => [
  invoke(client, id, op),
  complete(client, id, value, more),
];

/** n0 applies the entry at `index`, which changes the replicated state machine in this way. */
export const apply =
  (index: number, kind: string, fields: object): Step =>
  (run) =>
    run.see(n0, { kind, index, ...fields }).apply(n0, index, 1, { session: 0 });

/** A program calls `record(name, fields)`. */
export const record = (host: number, name: string, fields: object): Step =>
  see(host, 'recorded', { name, fields, number: 1, program: 1 });
