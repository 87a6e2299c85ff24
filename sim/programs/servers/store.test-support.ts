/** Drives a server and a program that stays connected to it, for the tests of stores. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { Host, RunOptions } from '../harness.test-support.ts';
import { projectWith, runHosts } from '../harness.test-support.ts';
import { storeOf } from '../../server-data.ts';
import type { Change, Store } from '../../store.ts';
import type { World } from '../../world.ts';

const SERVER = 0;

export interface Driver {
  readonly world: World;
  readonly store: Store;
  /** Lets the program evaluate an expression. @returns its result as JSON, or `{ error }` */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  ask(code: string): any;
  /** Cuts the power of the server, and starts it again. */
  restart(): void;
}

/**
 * @param begin the first lines of the program, which connect to the host `server`
 * @returns the hash of the run
 */
export async function drive(
  server: Host,
  begin: string,
  work: (driver: Driver) => void,
  { others = {}, ...options }: RunOptions & { readonly others?: { readonly [name: string]: Host } } = {},
): Promise<string> {
  let order: string | undefined;
  let answer: string | undefined;
  const program = `${begin}
    const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    const evaluate = async (code) => eval(code);
    for (;;) {
      const code = process.takeOrder();
      if (code === undefined) await sleep(5);
      else process.answer(JSON.stringify((await evaluate(code).catch((error) => ({ error: error.message }))) ?? null));
    }`;
  const ofProcess = {
    takeOrder() {
      const taken = order;
      order = undefined;
      return taken;
    },
    answer: (json: string) => void (answer = json),
  };
  const prepare: Host['prepare'] = ({ globals }) =>
    void Object.assign(globals['process'] as object, ofProcess);
  const hosts = { server, program: { file: 'program.mjs', prepare }, ...others };
  const { hash } = await runHosts(projectWith({ 'program.mjs': program }), hosts, {
    durationMs: 3_600_000,
    ...options,
    drive(world) {
      const ask = (code: string): unknown => {
        [order, answer] = [code, undefined];
        while (world.step()) if (answer !== undefined) return JSON.parse(answer);
        throw new Error(`The program has not answered ${code}`, { cause: world.thrown });
      };
      ask('0');
      work({
        world,
        ask,
        get store() {
          return storeOf(world, SERVER)!;
        },
        restart() {
          world.cutPower(SERVER);
          world.startAgain(SERVER);
          ask('sleep(2_000)');
        },
      });
      world.stop();
    },
  });
  return hash;
}

/** All data, as a client reads it. */
export interface Dump {
  readonly rows: readonly { readonly place: string; readonly key?: unknown; readonly value: unknown }[];
  /** This state must come back too, but is not listed: indexes, sequences, the order of a scan. */
  readonly rest?: unknown;
}

/**
 * Runs random writes, saves, restores and releases. The changes of each state must be the difference of two
 * dumps, and a restore must bring the state's dump back.
 * @param writes expressions for the program, whose function `dump` returns a `Dump`
 * @param numRuns of the property. The variable `STORE_RUNS` sets another number
 */
export function checkStore({ ask, store }: Driver, writes: fc.Arbitrary<string>, numRuns: number): void {
  const step = fc.record({
    codes: fc.array(writes, { minLength: 1, maxLength: 6 }),
    action: fc.constantFrom('save', 'save', 'restore', 'restore', 'undo', 'undo', 'release'),
    which: fc.nat(),
  });
  const dump = (): Dump => ask('dump()') as Dump;
  const save = () => ({ dump: dump(), state: store.save() });
  const first = save();
  expect(first.dump).toHaveProperty('rows');
  let listed = 0;
  const property = fc.property(fc.array(step, { minLength: 4, maxLength: 8 }), (steps) => {
    first.state.restore();
    expect(dump()).toEqual(first.dump);
    const saved = [first];
    try {
      for (const { codes, action, which } of steps) {
        for (const code of codes) ask(code);
        const [one, present] = [saved[which % saved.length]!, dump()];
        const changes = one.state.changes();
        listed += changes.length;
        expect(sorted(changes)).toEqual(sorted(differenceOf(one.dump, present)));
        if (action === 'save') saved.push({ dump: present, state: store.save() });
        else if (action === 'release' && one !== first)
          saved.splice(saved.indexOf(one), 1)[0]!.state.release();
        else {
          if (action === 'restore') one.state.restore();
          else expect(sorted(one.state.undo!())).toEqual(sorted(changes));
          expect(one.state.changes()).toEqual([]);
          expect(dump()).toEqual(one.dump);
        }
      }
    } finally {
      for (const { state } of saved.slice(1)) state.release();
    }
  });
  // A world cannot wait for a promise. The runs of a synchronous property have ended when `assert` returns.
  let details: fc.RunDetails<unknown> | undefined;
  const plugins = [() => ({ onAllRunsComplete: (all: fc.RunDetails<unknown>) => void (details = all) })];
  const trial = { numRuns: Number(process.env['STORE_RUNS'] ?? numRuns), endOnFailure: true, plugins };
  fc.assert<unknown>(property, trial).catch(() => {});
  expect(details?.errorInstance, fc.stringify(details?.counterexample)).toBeNull();
  expect(listed).toBeGreaterThan(numRuns);
}

function differenceOf(before: Dump, after: Dump): object[] {
  const added = [...after.rows];
  const take = (fits: (row: Dump['rows'][number]) => boolean) => {
    const at = added.findIndex(fits);
    return at < 0 ? undefined : added.splice(at, 1)[0];
  };
  const removed = before.rows.filter((row) => take((other) => textOf(other) === textOf(row)) === undefined);
  return [
    ...removed.map(({ place, key, value }) => {
      const same = take(
        (other) => key !== undefined && textOf([other.place, other.key]) === textOf([place, key]),
      );
      return { place, key, before: value, after: same?.value };
    }),
    ...added.map(({ place, key, value }) => ({ place, key, after: value })),
  ];
}

const textOf = (value: unknown): string => JSON.stringify(value);

function sorted(changes: readonly (Change | object)[]): string[] {
  return (changes as Change[])
    .map(({ place, key, before, after }) => textOf({ place, key, before, after }))
    .sort();
}
