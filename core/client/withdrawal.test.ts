/** A client and the real machine. The test decides which commands are applied, and which answers arrive. */
import { describe, expect, test } from 'vitest';
import type { ClientMessage, Request } from '../client-messages.ts';
import { limits } from '../errors.ts';
import type { Effects } from '../machine/contract.ts';
import { createMachine } from '../machine/machine.ts';
import type { Operation } from '../machine/operations.ts';
import type { Outcome } from '../observe.ts';
import { Client } from './client.ts';

const s = 1_000_000;
const acquire = { f: 'acquire', lock: 'red', holder: 'h', waitUs: 0 } as const;

class Bench {
  readonly client = new Client(
    { servers: [0], node: 9, boot: 1 },
    { below: () => 0, between: (least) => least },
  );
  /** Requests that were sent and have not arrived. */
  readonly sent: Request[] = [];
  readonly ended: { readonly id: number; readonly outcome: Outcome }[] = [];
  /** The locks that are held, with their sessions. */
  readonly held = new Map<string, number>();
  readonly #machine = createMachine();
  readonly #effects: Effects = {
    arm: () => {},
    disarm: () => {},
    answer: () => {},
    observe: (seen) => {
      if (seen.kind === 'lockGranted') this.held.set(seen.lock, seen.session);
      else if (seen.kind === 'lockFreed') this.held.delete(seen.lock);
    },
  };
  #now = 0;
  #index = 0;
  #otherNumber = 0;
  readonly #other: number;

  /** Opens the sessions of another client (1), and of this one (2). */
  constructor() {
    this.apply({ kind: 'open', client: 8, nonce: 1, ttlUs: 30 * s });
    this.#other = this.#index;
    this.ask(0, { f: 'put', key: 'k', value: 1 });
    this.serve();
    this.ended.length = 0;
  }

  ask(id: number, op: Operation, giveUpAtUs?: number): void {
    this.client.submit(this.#now, id, op, giveUpAtUs);
    this.#drain();
  }

  apply(command: unknown): unknown {
    this.#index += 1;
    return this.#machine.apply(this.#index, command, this.#effects).reply?.value;
  }

  asOther(op: Operation): unknown {
    this.#otherNumber += 1;
    const number = this.#otherNumber;
    return this.apply({ kind: 'request', session: this.#other, number, floor: 0, ranges: [], op });
  }

  /** The group is down for so long. @returns the requests that it missed */
  outage(us: number): Request[] {
    this.#wait(us);
    return this.sent.splice(0);
  }

  /** The group answers everything for a second. */
  serve(): void {
    for (let step = 0; step < 10; step += 1) {
      for (let request = this.sent.shift(); request !== undefined; request = this.sent.shift()) {
        const value = this.apply(request.command);
        this.#receive({ type: 'reply', boot: 1, attempt: request.attempt, value, place: this.#index });
      }
      this.#wait(s / 10);
    }
  }

  #wait(us: number): void {
    const until = this.#now + us;
    while (this.client.nextWakeUs() <= until) {
      this.#now = Math.max(this.#now, this.client.nextWakeUs());
      this.client.wake(this.#now);
      this.#drain();
    }
    this.#now = until;
  }

  #receive(message: ClientMessage): void {
    this.client.receive(this.#now, 0, message);
    this.#drain();
  }

  #drain(): void {
    const hellos: number[] = [];
    this.client.drain({
      send: (_to, message) => {
        if (message.type === 'hello') hellos.push(message.nonce);
        else if (message.type === 'request') this.sent.push(message);
      },
      done: (id, outcome) => void this.ended.push({ id, outcome }),
    });
    for (const nonce of hellos) this.#receive({ type: 'welcome', nonce, boot: 1, leader: 0 });
  }
}

describe('an acquire that was given up', () => {
  test('is released if it was granted and the answer was lost', () => {
    const bench = new Bench();
    bench.ask(1, acquire);
    bench.apply(bench.outage(6 * s)[0]!.command);
    expect(bench.held.has('red')).toBe(true);
    bench.serve();
    expect(bench.held.has('red')).toBe(false);
    expect(bench.ended).toEqual([{ id: 1, outcome: 'info' }]);
    expect(bench.client.isWithdrawing).toBe(false);
  });

  test('is not granted if it arrives after the group is back', () => {
    const bench = new Bench();
    bench.ask(1, acquire);
    const [late] = bench.outage(6 * s);
    bench.serve();
    bench.apply(late!.command);
    expect(bench.held.has('red')).toBe(false);
  });

  test.each(['after', 'before'])('does not keep a lock that is freed %s the group is back', (when) => {
    const bench = new Bench();
    const { token } = bench.asOther(acquire) as { token: number };
    bench.ask(1, { ...acquire, waitUs: s });
    bench.apply(bench.outage(7 * s)[0]!.command);
    if (when === 'after') bench.serve();
    bench.asOther({ f: 'release', lock: 'red', holder: 'h', token });
    bench.serve();
    expect(bench.held.has('red')).toBe(false);
  });

  test('is released although later requests of the session were applied first', () => {
    const bench = new Bench();
    bench.ask(1, acquire);
    bench.apply(bench.outage(6 * s)[0]!.command);
    bench.ask(2, { f: 'put', key: 'k', value: 2 });
    bench.apply(bench.sent.at(-1)!.command);
    bench.serve();
    expect(bench.held.has('red')).toBe(false);
  });

  test('is released although the first answers to the cancel are lost too', () => {
    const bench = new Bench();
    bench.ask(1, acquire);
    for (const { command } of bench.outage(20 * s)) bench.apply(command);
    expect(bench.client.pending).toBe(0);
    bench.serve();
    expect(bench.held.has('red')).toBe(false);
  });

  test('leaves the lock to a holder that has acquired it again meanwhile', () => {
    const bench = new Bench();
    bench.ask(1, acquire);
    bench.apply(bench.outage(6 * s)[0]!.command);
    bench.ask(2, acquire);
    bench.serve();
    expect(bench.held.has('red')).toBe(true);
    bench.ask(3, { f: 'release', lock: 'red', holder: 'h', token: 4 });
    bench.serve();
    expect(bench.held.has('red')).toBe(false);
  });

  test('is forgotten when its session has ended', () => {
    const bench = new Bench();
    bench.ask(1, acquire);
    bench.outage(6 * s);
    bench.apply({ kind: 'expire', due: [{ kind: 'session', id: 2, version: 3 }] });
    bench.serve();
    expect(bench.client.describe()).toMatchObject({ session: null, calls: [] });
    expect(bench.ended).toEqual([{ id: 1, outcome: 'info' }]);
  });

  test('frees its place in the window, also if the window is full of such requests', () => {
    const bench = new Bench();
    for (let id = 1; id <= limits.sessionWindow; id += 1) bench.ask(id, { ...acquire, lock: `lock-${id}` });
    const missed = bench.outage(6 * s);
    for (const { command } of missed.slice(0, limits.sessionWindow / 2)) bench.apply(command);
    bench.serve();
    expect([...bench.held]).toEqual([]);
    expect(bench.client.describe()).toMatchObject({ session: { inFlight: 0 }, calls: [] });
  });
});
