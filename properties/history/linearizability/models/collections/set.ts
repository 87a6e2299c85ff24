/**
 * A set: `add`, `remove`, `contains`, and `read`, which answers the whole set. `add` and `remove` may answer
 * whether they changed it. If no operation reads the whole set, each element is checked separately.
 */
import type { Model } from '../../model.ts';
import { canonical, shownValue, comparableJson, withText } from '../json-value.ts';
import { asked, demandFields, keyOf, wellFormed, withOperations, type Keyed } from '../keyed.ts';
import {
  apartByElement,
  elementPrefix,
  foreseeCounts,
  shownCounted,
  shownElements,
  stepCounted,
  type Counted,
  type CountedState,
} from './set-counted.ts';
import { wrongInSet } from './wrong-element.ts';

/** A request to a `set`. */
export type SetOp = Keyed &
  (
    | {
        readonly f: 'read';
        /** Written by `foresee`. */
        readonly counted?: Counted;
      }
    | {
        readonly f: 'add' | 'remove' | 'contains';
        readonly value: unknown;
        /** Written by `prepare`: this element is checked separately. */
        readonly apart?: true;
        /** Written by `foresee`, into adds. */
        readonly counted?: Counted;
      }
  );

/**
 * A read answers the elements in any order, each once. `contains` answers a boolean. `add` and `remove`
 * answer whether they changed the set, or `null`.
 */
export type SetValue = readonly unknown[] | boolean | null;

/** The elements as JSON, sorted; or a count of the adds, where nothing else matters. */
export type SetState = readonly string[] | CountedState;

/** A set of values. */
export const set: Model<SetState, SetOp, SetValue> = {
  name: 'set',
  init: () => [],
  key: (op) =>
    op.f !== 'read' && op.apart === true
      ? `${elementPrefix}${comparableJson(op.value)}${keyOf(op) === null ? '' : ` of ${JSON.stringify(op.key)}`}`
      : keyOf(op),
  ...withOperations({ add: 'update', remove: 'update', contains: 'query', read: 'read' }),
  fitsClues: (clues) => !clues.answered('read', (answer) => answer !== 'list'),
  // Only the whole history shows whether elements can be checked separately.
  needsWhole: true,
  prepare: (operations) =>
    apartByElement(
      wellFormed(set, operations, (op) => (op.f === 'read' ? null : demandFields(op, 'value'))),
      set.handles!,
    ),

  step(state, op, value) {
    if ((op.f === 'read' || op.f === 'add') && op.counted !== undefined) {
      const next = stepCounted('count' in state ? state : { count: 0, inDoubt: 0 }, op.f, op.counted, value);
      return next === 'unchanged' ? state : next;
    }
    const elements = state as readonly string[];
    if (op.f === 'read') return value === undefined || isShown(elements, value) ? state : null;
    const text = comparableJson(op.value);
    const present = elements.includes(text);
    if (op.f === 'contains') return value === undefined || value === present ? state : null;
    const changes = present === (op.f === 'remove');
    if (typeof value === 'boolean' && value !== changes) return null;
    if (!changes) return state;
    return present ? elements.filter((other) => other !== text) : withText(elements, text);
  },

  identity(state) {
    if (!('count' in state)) return state.join(' ');
    return state.inDoubt === 0 ? state.count : `${state.count} ${state.inDoubt}`;
  },
  readOnly: (op, value) => op.f === 'read' || op.f === 'contains' || value === false,
  hindsight: {
    // Elements that the same reads show first are interchangeable.
    leaves: (op) => (op.f === 'add' && op.counted !== undefined ? op.value : undefined),
    shows: () => undefined,
    answerOf: () => undefined,
    unseen: (op) => (op.f === 'add' ? { ...op, value: null } : op),
  },
  foresee: foreseeCounts,
  alike(op, value) {
    if (op.f === 'read') return [op.f, value];
    return op.counted === undefined ? [op.f, canonical(op.value), value] : [op.f, op.counted];
  },

  describe(op, value) {
    const question = op.f === 'read' ? asked('read', op) : `${asked(op.f, op)} ${shownValue(op.value)}`;
    if (value === undefined || value === null) return question;
    return `${question} → ${Array.isArray(value) ? `{${shownElements(value)}}` : shownValue(value)}`;
  },
  wrongElement: wrongInSet,
  describeState(state, asked) {
    if ('count' in state) return shownCounted(state);
    // Nothing is known there about the other elements.
    if (asked !== undefined && asked.f !== 'read' && asked.apart === true) {
      return `a set ${state.length === 0 ? 'without' : 'with'} ${shownValue(asked.value)}`;
    }
    return `{${shownElements(state.toSorted(numbersAscending))}}`;
  },
};

/** Other elements follow, and keep their order. */
function numbersAscending(a: string, b: string): number {
  const rank = (text: string): number => (Number.isNaN(Number(text)) ? Number.MAX_VALUE : Number(text));
  return rank(a) - rank(b);
}

/** Whether an answer shows exactly these elements, each once. */
function isShown(elements: readonly string[], answer: unknown): boolean {
  if (!Array.isArray(answer) || answer.length !== elements.length) return false;
  const texts = new Set(answer.map(comparableJson));
  return texts.size === elements.length && elements.every((text) => texts.has(text));
}
