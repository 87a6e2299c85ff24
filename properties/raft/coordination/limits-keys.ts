/**
 * The limit of keys. Replicas do not observe writes to registers, and clients hear of them in any order. So
 * this judge collects the answers, and goes through them in the order of the log when the run has ended. A
 * key with a write of unknown result may exist or not.
 */
import { side } from '../../finding.ts';
import type { WatchContext } from '../../property.ts';
import { decisionOf, refusedBelowLimit } from './limits-answers.ts';
import type { Answer, Decision, Fields, Limit } from './limits-answers.ts';

/** An entry wrote or deleted a key, or refused to write one. */
interface Step {
  readonly key: unknown;
  readonly did: 'wrote' | 'deleted' | 'refused';
  readonly o: Answer['o'];
  readonly at: number;
  readonly node: number;
}

interface Keys {
  readonly steps: Step[];
  readonly unsure: Set<unknown>;
}

export class KeyLimit implements Limit {
  readonly codes = ['TOO_MANY_KEYS'];
  private readonly context: WatchContext;
  private readonly limit: number;
  /** Registers with and without siblings are counted apart. */
  private readonly registers: Keys = { steps: [], unsure: new Set() };
  private readonly siblings: Keys = { steps: [], unsure: new Set() };

  constructor(context: WatchContext, limit: number) {
    this.context = context;
    this.limit = limit;
  }

  private keysOf({ f }: Fields): Keys {
    return String(f).endsWith('Siblings') ? this.siblings : this.registers;
  }

  refused(answer: Answer): void {
    this.note(answer, 'refused');
  }

  accepted(answer: Answer): void {
    const { op, value } = answer;
    // A delete leaves a tombstone where siblings are kept.
    if (op['f'] === 'delete') this.note(answer, 'deleted');
    else if (isWrite(op) && value['done'] !== false && value['rejected'] !== true) this.note(answer, 'wrote');
  }

  private note(answer: Answer, did: Step['did']): void {
    const { op, o, e } = answer;
    this.keysOf(op).steps.push({ key: op['key'], did, o, at: e.at, node: e.node });
  }

  /** Nobody knows whether the operation took effect. */
  unknown(op: Fields): void {
    if (isWrite(op) || op['f'] === 'delete') this.keysOf(op).unsure.add(op['key']);
  }

  end(): void {
    for (const { steps, unsure } of [this.registers, this.siblings]) {
      // Most runs have few keys.
      if (steps.length + unsure.size > this.limit || steps.some(({ did }) => did === 'refused'))
        this.judge(steps, unsure);
    }
  }

  private judge(steps: readonly Step[], unsure: ReadonlySet<unknown>): void {
    const { limit } = this;
    const certain = new Set<unknown>();
    for (const step of steps.toSorted((a, b) => a.o.place - b.o.place)) {
      const { key, did, o } = step;
      if (did === 'refused') {
        const most = certain.size + unsure.size;
        if (most >= limit) continue;
        const truth = `there were at most ${most} keys, and ${limit} are allowed`;
        const decision = decisionOf({ o, e: step, value: o.value as Fields });
        return refusedBelowLimit(this.context, decision, truth, { key: String(key) });
      }
      if (did === 'deleted') certain.delete(key);
      else if (!unsure.has(key)) certain.add(key);
      if (certain.size > limit)
        return this.beyond(String(key), certain.size, decisionOf({ o, e: step, value: {} }));
    }
  }

  private beyond(key: string, count: number, { place, about, proof }: Decision): void {
    const { limit } = this;
    this.context.fail({
      rule: 'beyond-limit',
      message: `There were ${count} keys or more at index ${place}, and at most ${limit} are allowed.`,
      about: { key, entry: place, ...about },
      expected: side(`≤ ${limit}`, `At most ${limit} keys are allowed.`),
      observed: side(`≥ ${count}`, `Entry ${place} wrote one more.`, place),
      evidence: [proof],
    });
  }
}

function isWrite({ f }: Fields): boolean {
  return f === 'put' || f === 'cas' || f === 'putSiblings' || f === 'casSiblings' || f === 'deleteSiblings';
}
