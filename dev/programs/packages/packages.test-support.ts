import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { linesOnNode } from '../../../sim/programs/same-as-node.test-support.ts';
import { folder, runProgram } from './worlds.ts';

/**
 * The output of a program on Node. Most programs run there during the test. Two kinds have their output in
 * `printed/NAME.txt` instead, as `node NAME.mjs` printed it: those that need real servers, and those whose
 * output depends on timers or on the clock, because on a busy machine real timers fire late and out of order.
 */
function printedOnNode(name: string): readonly string[] {
  const file = join(folder, `printed/${name}.txt`);
  if (!existsSync(file)) return linesOnNode(folder, `${name}.mjs`);
  return readFileSync(file, 'utf8').trimEnd().split('\n');
}

const committed = readFileSync(new URL('../../golden/packages.txt', import.meta.url), 'utf8').split('\n');

interface Run {
  readonly hash: string;
  readonly lines: readonly string[];
  readonly violations: readonly string[];
}

async function runOf(name: string): Promise<Run> {
  const lines: string[] = [];
  const listener = {
    printed: ({ text }: { text?: unknown }, { node }: { node: number }) => {
      if (node === 0) lines.push(String(text));
    },
  };
  const { findings, hash } = await runProgram(name, { listener });
  return { hash, lines, violations: findings.map(({ message }) => message) };
}

const firstRuns = new Map<string, Run>();

async function firstRunOf(name: string): Promise<Run> {
  if (!firstRuns.has(name)) firstRuns.set(name, await runOf(name));
  return firstRuns.get(name)!;
}

export async function expectSameAsOnNode(name: string): Promise<void> {
  const { hash, lines, violations } = await firstRunOf(name);
  expect(violations).toEqual([]);
  expect(lines).toEqual(printedOnNode(name));
  // If the difference is intended, or a package is newer: `npm run golden -- --renew`.
  expect(committed).toContain(`${name} ${hash}`);
}

/** Runs these programs again, in this order. */
export async function expectSameAgain(names: readonly string[]): Promise<void> {
  for (const name of names.toSorted()) await firstRunOf(name);
  for (const name of names) expect([name, await runOf(name)]).toEqual([name, await firstRunOf(name)]);
}

/** `npm test` leaves out these programs: they are slow, and other tests use the same parts of Node. */
export const slow: readonly string[] = [
  'axios',
  'bullmq-sandboxed',
  'bullmq-threads',
  'cluster',
  'execa',
  'express-files',
  'fastify',
  'forms',
  'grpc',
  'http2',
  'mqtt',
  'node-redis',
  'pg',
  'pino-to-a-file',
  'pg-random',
  'piscina',
  'proper-lockfile',
  'pubsub',
  'rxjs',
  'socket-io',
  'undici',
  'workerpool',
  'workerpool-threads',
];
