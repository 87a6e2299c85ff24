/** The members of a model that need more of a history than one operation and its response. */
import type { Operation } from '../history.ts';

/** For models that depend on the history as a whole, such as a lock whose holder is a session. */
export interface HistoryRules<State, Op, Value> {
  /** Whether an operation of a mixed history belongs to this model. Default: yes. */
  handles?(op: Op): boolean;
  /** For a built-in model: its operations. Files are read, and their model is guessed, by them. @internal */
  readonly operationKinds?: OperationKinds;
  /** Tells a built-in model from others whose operations have the same names. Default: it fits. @internal */
  fitsClues?(clues: Clues): boolean;
  /**
   * Called once with the whole history, before it is split by key. It may add to the operations what `step`
   * needs beyond the request (the session, the time of invocation). It may also turn one operation into
   * several, for several objects, with the same id. It must leave its own results unchanged, because parts of
   * a history are checked again. Default: no change.
   */
  prepare?(operations: readonly Operation[]): readonly Operation[];
  /**
   * Whether `prepare` needs other operations to prepare one. Such a model cannot check a history while it
   * grows. Default: no.
   */
  readonly needsWhole?: boolean;
  /**
   * Whether the history should include the ends of sessions, as far as they were recorded: operations
   * `{ f: 'sessionEnded', reason }` of no client, for `prepare`. Conclusions from the length of a session
   * rely on clocks, so such a model assumes `drift<=rho`. Default: no.
   */
  readonly sessionEnds?: boolean;
  /**
   * The values that objects may hold before the first operation of a history (`startingWith`). Default: none.
   */
  readonly firstValue?: FirstValueRules<State, Op, Value>;
  /** For collections: the element that makes the response of `failed` wrong, if it is certain. @internal */
  wrongElement?(operations: readonly Operation[], failed: Operation): WrongElement | null;
}

/**
 * What the `:value` of an event means in Jepsen's formats. A file is read before its model is known, so a
 * name must have the same kind in all models.
 * @internal
 */
export type OperationKind =
  | 'read' // It has no argument, and returns a value of the object.
  | 'write' // The value is its argument, and its answer does not matter.
  | 'update' // Like a write, but it may answer a sum or the previous value, which may equal the argument.
  | 'query' // The value is its argument, and Jepsen's tests answer `[argument, result]`.
  | 'attempt' // It answers whether it took effect. If the answer repeats the request, it did.
  | 'other'; // The value has no general meaning, as in `delete` or `txn`.

/** By the name of the operation, which is its field `f`. @internal */
export type OperationKinds = { readonly [f: string]: OperationKind };

/** The shape of a response. `versioned` is an object with a `version`. @internal */
export type AnswerKind = 'number' | 'boolean' | 'null' | 'list' | 'versioned' | 'other';

/** What the operations of a history reveal about their object. @internal */
export interface Clues {
  /** Whether a completed operation of that name had such an answer. */
  answered(name: string, how: (answer: AnswerKind) => boolean): boolean;
  /** Whether an operation has that field. */
  has(field: string): boolean;
}

/** For objects that may hold a value before the recording begins. */
export interface FirstValueRules<State, Op, Value> {
  /** A description of the valid values: `a whole number`. */
  readonly what: string;
  /** The state of an object that holds this value; `null`: the value is invalid. */
  stateOf(value: unknown): State | null;
  /** The value in the form that `hindsight` uses. Default: unchanged. */
  shown?(value: unknown): unknown;
  /**
   * The initial value that would make this response legal, which was illegal in the state `found`;
   * `undefined`: unknown. The checker then tries whether the history is linearizable with it.
   */
  suggestedBy(op: Op, answer: Value, found: State): unknown;
}

export interface WrongElement {
  /** `31 was added, and the read lacks it` */
  readonly sentence: string;
  /** The sentence begins with a word of ours in upper case, which a headline puts in lower case. */
  readonly isCapitalized?: true;
  /** Those that the sentence is about, with the one that cannot be linearized. */
  readonly operations: readonly Operation[];
  /** Set if the collection has lost the element. The headline then names the operations instead. */
  readonly lost?: LostElement;
}

export interface LostElement {
  readonly element: unknown;
  /** The completed operation that put the element in, or showed it. */
  readonly shownBy: Operation;
  /** If a FIFO queue has skipped the element: the later enqueue whose element was returned in its place. */
  readonly overtakenBy?: Operation | undefined;
  /** Further sentences, each after a full stop: `. Also missing: 4, 7`. May be empty. */
  readonly remarks: string;
}
