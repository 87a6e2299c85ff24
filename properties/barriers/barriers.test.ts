import { describe, expect, test } from 'vitest';
import { barrierProperties } from '../index.ts';
import { ObservedRun } from '../observed-run.test-support.ts';
import type { Property } from '../property.ts';
import { barrierNotEarly } from './barrier-not-early.ts';
import { barrierNotLate } from './barrier-not-late.ts';
import { barrierOneOutcome } from './barrier-one-outcome.ts';
import { cascadeOrder } from './cascade-order.ts';

const timeoutUs = 2_000_000;

/** Makes the observations of a replica that applies entries about barriers. */
class Script extends ObservedRun {
  index = 0;

  entry(...seen: { kind: string; [field: string]: unknown }[]): this {
    this.index += 1;
    for (const one of seen) this.see(0, { ...one, index: this.index });
    return this.apply(0, this.index, 1);
  }

  /** `creation` is the index of the entry: 1 for the first barrier of a test. */
  created(barrier: string, more: object = {}): this {
    return this.entry({
      kind: 'barrierCreated',
      barrier,
      creation: this.index + 1,
      generation: 1,
      broken: false,
      numerator: 1,
      denominator: 1,
      minParticipants: 1,
      timeoutUs,
      parent: '',
      ...more,
    });
  }

  joined(creation: number, ...participants: string[]): this {
    for (const participant of participants)
      this.entry({ kind: 'barrierJoined', barrier: 'b', creation, participant, session: 9 });
    return this;
  }

  arrived(
    creation: number,
    participant: string,
    generation: number,
    ...more: { kind: string; [field: string]: unknown }[]
  ): this {
    const arrived = {
      kind: 'barrierArrived',
      barrier: 'b',
      creation,
      generation,
      participant,
      session: 9,
      number: 1,
    };
    return this.entry(arrived, ...more);
  }
}

const tripped = (creation: number, generation: number): { kind: string } =>
  ({
    kind: 'barrierTripped',
    barrier: creation === 2 ? 'c' : 'b',
    creation,
    generation,
    arrived: 0,
    participants: 0,
  }) as {
    kind: string;
  };
const broken = (creation: number, generation: number, reason = 'timeout'): { kind: string } =>
  ({ kind: 'barrierBroken', barrier: 'b', creation, generation, reason }) as { kind: string };
const answered = (creation: number, generation: number, outcome: string): { kind: string } =>
  ({ kind: 'barrierAnswered', barrier: 'b', creation, generation, session: 9, number: 1, outcome }) as {
    kind: string;
  };

const run = (property: Property): Script => new Script([property]);

test('the barrier properties accept a trip, a timeout, a reset and a child barrier', () => {
  const script = new Script([...barrierProperties])
    .created('b')
    .created('c', { parent: 'b' })
    .joined(1, 'x', 'y')
    .joined(2, 'z');
  script
    .arrived(2, 'z', 1)
    .arrived(1, 'x', 1)
    .arrived(1, 'y', 1, tripped(1, 1), answered(1, 1, 'tripped'), tripped(2, 1));
  script
    .arrived(1, 'x', 2)
    .wait(timeoutUs)
    .entry(broken(1, 2), answered(1, 2, 'broken'), broken(2, 2, 'parent'));
  const moved = (creation: number): { kind: string } =>
    ({ kind: 'barrierMoved', barrier: 'b', creation, generation: 3, broken: false }) as { kind: string };
  script.entry(moved(1), moved(2)).arrived(1, 'y', 3).arrived(1, 'x', 3, tripped(1, 3));
  expect(script.end().findings).toEqual([]);
});

describe('barrier-not-early', () => {
  test('reports a trip before enough participants have arrived', () => {
    const script = run(barrierNotEarly).created('b').joined(1, 'x', 'y').arrived(1, 'x', 1, tripped(1, 1));
    expect(script.only()).toEqual({
      rule: 'too-few-arrivals',
      message:
        'n0 tripped generation 1 of barrier b when only 1 of 2 participants had arrived, but it needs 2.',
      about: { barrier: 'b', generation: 1, entry: 4 },
      proof: ['barrierTripped 4'],
    });
    expect(script.findings[0]?.observed?.reason).toBe('Entry 4 tripped it when only x had arrived.');
  });

  test('does not count arrivals for another generation, repeated ones, or those of strangers', () => {
    const two = (): Script => run(barrierNotEarly).created('b').joined(1, 'x', 'y').arrived(1, 'x', 1);
    expect(two().arrived(1, 'y', 7, tripped(1, 1)).only().message).toContain('only 1 of 2 participants');
    expect(two().arrived(1, 'x', 1, tripped(1, 1)).only().message).toContain('only 1 of 2 participants');
    const stranger = run(barrierNotEarly).created('b').joined(1, 'x').arrived(1, 'y', 1, tripped(1, 1));
    expect(stranger.only().message).toContain('0 of 1 participants');
  });

  test('reports a trip with fewer participants than the minimum', () => {
    const script = run(barrierNotEarly).created('b', { minParticipants: 2 }).joined(1, 'x');
    expect(script.arrived(1, 'x', 1, tripped(1, 1)).only()).toMatchObject({
      rule: 'too-few-participants',
      message: 'n0 tripped generation 1 of barrier b with 1 of at least 2 participants.',
      proof: ['barrierTripped 3'],
    });
  });

  test('reports a trip of a generation that is not the current one', () => {
    const script = run(barrierNotEarly).created('b').joined(1, 'x').arrived(1, 'x', 1, tripped(1, 2));
    expect(script.only()).toMatchObject({
      rule: 'not-current',
      about: { barrier: 'b', generation: 2, entry: 3 },
      proof: ['barrierTripped 3'],
    });
  });

  test('reports a deadline that passes too early, or without an arrival', () => {
    const soon = run(barrierNotEarly)
      .created('b')
      .joined(1, 'x', 'y')
      .arrived(1, 'x', 1)
      .wait(timeoutUs / 2)
      .entry(broken(1, 1));
    expect(soon.only()).toEqual({
      rule: 'timed-out-early',
      message:
        'n0 let generation 1 of barrier b time out after 1.002 s, but its time is 2.000 s from the first arrival.',
      about: { barrier: 'b', generation: 1, entry: 5 },
      proof: ['barrierBroken 5'],
    });
    expect(run(barrierNotEarly).created('b').entry(broken(1, 1)).only().message).toContain(
      'time out before any arrival',
    );
  });
});

describe('barrier-not-late', () => {
  test('reports a generation that has enough arrivals and does not trip', () => {
    expect(run(barrierNotLate).created('b').joined(1, 'x').arrived(1, 'x', 1).only()).toEqual({
      rule: 'did-not-trip',
      message: 'Generation 1 of barrier b had 1 of 1 arrivals after index 3, enough to trip, and did not.',
      about: { barrier: 'b', generation: 1, entry: 3 },
      proof: ['applied 3'],
    });
  });

  test('reports a generation that does not trip after the missing participants have left', () => {
    const script = run(barrierNotLate).created('b').joined(1, 'x', 'y').arrived(1, 'x', 1);
    expect(script.findings).toEqual([]);
    const left = { kind: 'barrierLeft', barrier: 'b', creation: 1, participant: 'y' };
    expect(script.entry(left).only().message).toContain('1 of 1 arrivals');
  });
});

describe('barrier-one-outcome', () => {
  test('reports a generation that both trips and breaks', () => {
    const script = run(barrierOneOutcome).created('b').entry(tripped(1, 1)).entry(broken(1, 1));
    expect(script.only()).toEqual({
      rule: 'ended-twice',
      message: 'n0 broke generation 1 of barrier b at index 3, but it had been tripped at index 2.',
      about: { barrier: 'b', generation: 1, entry: 3 },
      proof: ['barrierTripped 2', 'barrierBroken 3'],
    });
  });

  test('reports an answer that differs from how the generation ended', () => {
    const script = run(barrierOneOutcome)
      .created('b')
      .entry(tripped(1, 1), answered(1, 1, 'broken'));
    expect(script.only()).toEqual({
      rule: 'wrong-answer',
      message: 'n0 told session 9 at index 2 that generation 1 of barrier b was broken, but it was tripped.',
      about: { barrier: 'b', generation: 1, session: 9, request: 1, entry: 2 },
      proof: ['barrierTripped 2', 'barrierAnswered 2'],
    });
  });

  test('tells a barrier from a later one with the same name', () => {
    const script = run(barrierOneOutcome).created('b').entry(tripped(1, 1)).created('b').entry(broken(3, 1));
    expect(script.findings).toEqual([]);
  });
});

test('cascade-order reports a child that trips before its parent, or after its parent broke', () => {
  const family = (): Script => run(cascadeOrder).created('b').created('c', { parent: 'b' });
  expect(family().entry(tripped(2, 1)).only()).toEqual({
    rule: 'before-parent',
    message: 'n0 tripped generation 1 of barrier c at index 3, but that of its parent b had not tripped.',
    about: { barrier: 'c', generation: 1, entry: 3, parent: 'b' },
    proof: ['barrierTripped 3'],
  });
  expect(family().entry(broken(1, 1)).entry(tripped(2, 1)).only()).toMatchObject({
    rule: 'parent-broken',
    proof: ['barrierTripped 4'],
  });
});
