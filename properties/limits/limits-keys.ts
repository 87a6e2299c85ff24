/**
 * The limit of keys. Clients hear of refusals in any order, so this checker goes through the log when the run
 * has ended. Replicas observe writes to plain registers only if they have the option `emitsKeyChanges`.
 * Otherwise the answers must do, and a key that is ephemeral or has a write of unknown result may exist or
 * not.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import type { WatchContext } from '../property.ts';
import { decisionOf, refusedBelowLimit } from './limits-answers.ts';
import type { Answer, Decision, Fields, Limit } from './limits-answers.ts';
import type { LimitAt } from './limits-in-force.ts';

type Change = ObservationOf<'keyChanged'> | ObservationOf<'siblingsWritten'>;

/** An entry wrote or deleted a key, or refused to write one. */
interface Step {
  readonly key: unknown;
  readonly did: 'wrote' | 'deleted' | 'refused';
  readonly place: number;
  readonly o: Answer['o'] | Change;
  readonly at: number;
  readonly node: number;
}

interface Keys {
  readonly answered: Step[];
  readonly observed: Step[];
  readonly unsure: Set<unknown>;
}

export class KeyLimit implements Limit {
  readonly codes = ['TOO_MANY_KEYS'];
  private readonly context: WatchContext;
  private readonly limitAt: LimitAt;
  /** Registers with and without siblings are counted apart. */
  private readonly registers: Keys = { answered: [], observed: [], unsure: new Set() };
  private readonly siblings: Keys = { answered: [], observed: [], unsure: new Set() };

  constructor(context: WatchContext, limitAt: LimitAt) {
    this.context = context;
    this.limitAt = limitAt;
  }

  private keysOf({ f }: Fields): Keys {
    return String(f).endsWith('Siblings') ? this.siblings : this.registers;
  }

  refused(answer: Answer): void {
    this.note(answer, 'refused');
  }

  accepted(answer: Answer): void {
    const { op, value } = answer;
    if (op['f'] === 'putEphemeral') this.unknown(op);
    else if (op['f'] === 'delete') this.note(answer, 'deleted');
    else if (writes.has(op['f']) && value['done'] !== false && value['rejected'] !== true)
      this.note(answer, 'wrote');
  }

  private note({ op, o, e }: Answer, did: Step['did']): void {
    this.keysOf(op).answered.push({ key: op['key'], did, place: o.place, o, at: e.at, node: e.node });
  }

  changed(o: Change, { at, node }: Envelope): void {
    const isPlain = o.kind === 'keyChanged';
    const did = isPlain && o.value === null ? 'deleted' : 'wrote';
    (isPlain ? this.registers : this.siblings).observed.push({
      key: o.key,
      did,
      place: o.index,
      o,
      at,
      node,
    });
  }

  /** Nobody knows whether the operation took effect, or for how long. */
  unknown(op: Fields): void {
    if (writes.has(op['f']) || op['f'] === 'delete') this.keysOf(op).unsure.add(op['key']);
  }

  end(): void {
    for (const { answered, observed, unsure } of [this.registers, this.siblings]) {
      if (observed.length === 0) this.check(answered, unsure);
      else this.check([...observed, ...answered.filter(({ did }) => did === 'refused')], new Set());
    }
  }

  private check(steps: readonly Step[], unsure: ReadonlySet<unknown>): void {
    const certain = new Set<unknown>();
    for (const step of steps.toSorted((a, b) => a.place - b.place)) {
      const { key, did, place } = step;
      if (did === 'deleted') certain.delete(key);
      else if (did === 'refused') {
        const truth = whyItFits(certain.has(key), certain.size + unsure.size, this.limitAt(place));
        if (truth !== null)
          return refusedBelowLimit(this.context, decisionAt(step), truth, { key: String(key) });
      } else if (!certain.has(key) && !unsure.has(key)) {
        certain.add(key);
        if (certain.size > this.limitAt(place))
          return this.beyond(String(key), certain.size, decisionAt(step));
      }
    }
  }

  private beyond(key: string, count: number, { place, about, proof }: Decision): void {
    const limit = this.limitAt(place);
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

/** A delete leaves a tombstone where siblings are kept. */
const writes: ReadonlySet<unknown> = new Set([
  'put',
  'putEphemeral',
  'cas',
  'putSiblings',
  'casSiblings',
  'deleteSiblings',
]);

/** Why a write must not be refused, as a clause; null: it may be. */
function whyItFits(exists: boolean, most: number, limit: number): string | null {
  if (most < limit) return `there were at most ${most} keys, and ${limit} are allowed`;
  return exists ? 'its key existed already' : null;
}

function decisionAt(step: Step): Decision {
  const { o, place } = step;
  if (o.kind === 'completed') return decisionOf({ o, e: step, value: (o.value ?? {}) as Fields });
  return { code: null, place, about: {}, proof: evidence(o, step, `wrote key ${o.key} at index ${place}`) };
}
