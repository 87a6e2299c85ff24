/** An operator who changes the members of the group, while other clients work. */
import { count, orRange } from '../../sim/faults/nemesis/number-rules.ts';
import { checkNumbers } from '../engine/author/check-numbers.ts';
import type { ClientPlan, PlannedOperation, Range, Workload } from '../engine/author/scenario.ts';
import { drawRange, waitingTime } from '../engine/author/workload.ts';
import { LAST_MEMBERS, LAST_VOTERS } from '../engine/author/last-read.ts';
import type { Words } from '../../sim/random/distributions.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';

/** How often and how far the members of a group change. */
export interface MemberChangesOptions {
  /** So many hosts found the group, as in `replica({ founders })`. */
  readonly founders: number;
  /** Time between two wishes in ms (default 500–3,000). */
  readonly everyMs?: Range;
  /** How many voters the group should have, drawn for each wish (default 1–5). */
  readonly voters?: Range;
  /** How many voters leave with each wish (default 1). As many as there are: all are replaced at once. */
  readonly leaving?: number;
}

/** How long new voters may take to get the log. */
const WITHIN_US = 3_000_000;

/** A workload for the built-in Raft in which the first client changes the members. */
export function memberChanges(options: MemberChangesOptions, others: Workload): Workload {
  const { everyMs, voters, ...members } = checkNumbers(
    'memberChanges()',
    {
      ...options,
      everyMs: options.everyMs ?? ([500, 3_000] as const),
      voters: options.voters ?? ([1, 5] as const),
    },
    { founders: count(0, 3), everyMs: waitingTime, voters: orRange(count(0, 3)), leaving: count(0) },
  );
  if ([everyMs].flat().every((ms) => ms === 0))
    throw new ScenarioError(
      'everyMs of memberChanges() is 0, so the changes would never end.',
      'Write everyMs: 500.',
    );
  return {
    draw(context): ClientPlan {
      if (context.client > 0) return others.draw(context);
      const { servers, totalUs, random } = context;
      const group = new Wishes(members, servers);
      const operations: PlannedOperation[] = [];
      for (let spentUs = 0; spentUs < totalUs;) {
        const waitUs = drawRange(everyMs, random) * 1_000;
        spentUs += waitUs;
        operations.push({ waitUs, op: { f: 'members' } });
        const wish = group.next(drawRange(voters, random), random);
        const op = { f: 'changeMembers', ...wish, replaces: LAST_MEMBERS, withinUs: WITHIN_US };
        operations.push({ waitUs: 0, op });
      }
      return { mode: 'closed', operations };
    },
  };
}

/**
 * The first two clients are operators who get in each other's way. One replaces voters. The other one adds
 * and removes the last two servers as learners, so that the group often returns to members that it had. Both
 * are impatient, and often ask again for an earlier change: as it was, or in place of the present members.
 * @param others what the other clients do
 */
export function rivalChanges(options: MemberChangesOptions, others: Workload): Workload {
  return {
    draw(context): ClientPlan {
      if (context.client > 1) return others.draw(context);
      const { client, servers, totalUs, random } = context;
      const spare = [servers - 2, servers - 1];
      const group = new Wishes(options, servers - spare.length);
      const wish = (): object =>
        client === 0
          ? group.next(drawRange(options.voters ?? [1, 5], random), random)
          : { voters: LAST_VOTERS, learners: spare.filter(() => random.below(2) === 0) };
      const operations: PlannedOperation[] = [];
      for (let spentUs = 0; spentUs < totalUs;) {
        const waitUs = drawRange(options.everyMs ?? [500, 3_000], random) * 1_000;
        spentUs += waitUs;
        const withinUs = drawRange([50, 1_000], random) * 1_000;
        const again = { f: 'changeMembers', again: 1 + random.below(4) };
        const choices = [
          { f: 'changeMembers', replaces: LAST_MEMBERS, withinUs },
          again,
          { ...again, replaces: LAST_MEMBERS },
        ] as const;
        const op = choices[operations.length === 0 ? 0 : random.below(choices.length)]!;
        operations.push({ waitUs, op: { f: 'members' } });
        operations.push({ waitUs: 0, op: 'again' in op ? op : { ...op, ...wish() } });
      }
      return { mode: 'closed', operations };
    },
  };
}

/** Draws members that the group may have: a host that was a voter and is none any more never comes back. */
class Wishes {
  readonly #leaving: number;
  #voters: number[];
  #fresh: number[];

  constructor({ founders, leaving = 1 }: MemberChangesOptions, servers: number) {
    this.#leaving = leaving;
    const all = Array.from({ length: servers }, (_, host) => host);
    this.#voters = all.slice(0, founders);
    this.#fresh = all.slice(founders);
  }

  next(size: number, random: Words): { readonly voters: number[]; readonly learners: number[] } {
    const staying = [...this.#voters];
    for (let left = Math.min(this.#leaving, staying.length); left > 0; left -= 1) {
      const leaving = random.below(staying.length);
      // Without a newcomer, the group would lose a voter.
      if (this.#fresh.length > 0) staying.splice(leaving, 1);
    }
    while (staying.length > size) staying.splice(random.below(staying.length), 1);
    while (staying.length < size && this.#fresh.length > 0)
      staying.push(...this.#fresh.splice(random.below(this.#fresh.length), 1));
    this.#voters = staying;
    const learner = this.#fresh[random.below(4)];
    return { voters: [...staying].sort((a, b) => a - b), learners: learner === undefined ? [] : [learner] };
  }
}
