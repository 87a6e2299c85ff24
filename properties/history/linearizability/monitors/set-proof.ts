/** Says what is wrong with a read of a set, and selects the operations that prove it. */
import type { Operation } from '../../history.ts';
import type { LostElement } from '../history-rules.ts';
import { isSameValue, shownValue } from '../models/json-value.ts';
import { alsoLost } from '../models/collections/wrong-element.ts';
import { elementOf, isNamed, type Proof } from './monitor.ts';

/** The way in which a read is wrong about `element`. */
export type Flaw = { readonly element: unknown } & (
  | { readonly kind: 'not added' | 'repeated' }
  /** The read lacks it and the `others`, although their adds had returned. */
  | { readonly kind: 'lost'; readonly others: readonly unknown[] }
  /** The read lacks it, but has a `newer` element. */
  | { readonly kind: 'skipped'; readonly newer: unknown }
  /** The read lacks it, and the earlier read `other` has it. */
  | { readonly kind: 'read before'; readonly other: Operation }
  /** The read lacks it and has `own`, and the concurrent read `other` has it and lacks `own`. */
  | { readonly kind: 'forked'; readonly own: unknown; readonly other: Operation }
);

/** @param refused the operations on this set that are recorded as failed */
export function proofOfFlaw(
  flaw: Flaw,
  failed: Operation,
  operations: readonly Operation[],
  refused: readonly Operation[],
): Proof {
  const elements = [flaw.element];
  if (flaw.kind === 'skipped') elements.push(flaw.newer);
  if (flaw.kind === 'forked') elements.push(flaw.own);
  const matters = (value: unknown): boolean => elements.some((element) => isSameValue(element, value));
  const isAdd = (o: Operation): boolean => isNamed(o, 'add') && matters(elementOf(o));
  const adds = operations.filter(isAdd);
  const reads = 'other' in flaw ? [flaw.other, failed] : [failed];
  const restricted = reads.map((o) => ({ ...o, value: (o.value as readonly unknown[]).filter(matters) }));
  const sentence = sentenceOf(flaw, failed, adds.length === 0 && refused.some(isAdd));
  const lost = lostOf(flaw, adds);
  return {
    element: {
      sentence,
      operations: [...adds, ...reads],
      ...(lost && { lost }),
      ...(flaw.kind === 'forked' && { isCapitalized: true }),
    },
    history: [...adds, ...restricted],
  };
}

/** @param adds those of the elements that matter. A lost element has exactly one */
function lostOf(flaw: Flaw, adds: readonly Operation[]): LostElement | null {
  const { element } = flaw;
  if (flaw.kind === 'lost') return { element, shownBy: adds[0]!, remarks: alsoLost(flaw.others) };
  return flaw.kind === 'read before' ? { element, shownBy: flaw.other, remarks: '' } : null;
}

function sentenceOf(flaw: Flaw, read: Operation, hasAddFailed: boolean): string {
  const name = shownValue(flaw.element);
  switch (flaw.kind) {
    case 'lost':
      return `${name} was added, and the read lacks it${alsoLost(flaw.others)}`;
    case 'read before':
      return `${name} was read before, and the read lacks it`;
    case 'not added':
      return `${name} had not been added, and the read has it${hasAddFailed ? '. Its add is recorded as failed' : ''}`;
    case 'repeated': {
      const copies = (read.value as readonly unknown[]).filter((one) => isSameValue(one, flaw.element));
      return `${name} is in the read ${copies.length} times`;
    }
    case 'skipped': {
      const newer = shownValue(flaw.newer);
      return `${name} was added before ${newer}, but the read has ${newer} and lacks ${name}`;
    }
    case 'forked': {
      const own = shownValue(flaw.own);
      return `The read has ${own} and lacks ${name}, but a concurrent read has ${name} and lacks ${own}`;
    }
  }
}
