/** What `discovered()` observes in an instrumented program, as plain data: routes, schemas, reads, errors. */
import type { Json } from '../../../../core/observe-requests.ts';

/**
 * A place in a request. It begins with `path`, `query`, `headers`, `cookies`, `body` or `files`. The item of
 * a list is `0`: `['body', 'lines', '0', 'price']`.
 */
export type Place = readonly string[];

/** The part of JSON Schema that says how to make a valid value. It has no references and no alternatives. */
export interface Shape {
  readonly type?: 'string' | 'number' | 'integer' | 'boolean' | 'array' | 'object';
  readonly enum?: readonly Json[];
  readonly format?: Format;
  /** The sources of regular expressions. A value must match all. */
  readonly patterns?: readonly string[];
  readonly minLength?: number;
  readonly maxLength?: number;
  /** Both bounds are allowed values. */
  readonly minimum?: number;
  readonly maximum?: number;
  readonly multipleOf?: number;
  readonly minItems?: number;
  readonly items?: Shape;
  readonly properties?: { readonly [name: string]: Shape };
  readonly required?: readonly string[];
  /** The name of another field of the same object, whose value this one must repeat. */
  readonly repeats?: string;
  /** From a document, or the default value. */
  readonly example?: Json;
}

export type Format =
  | 'email'
  | 'password'
  | 'url'
  | 'uuid'
  | 'objectId'
  | 'cuid'
  | 'date'
  | 'date-time'
  | 'time'
  | 'phone'
  | 'digits'
  | 'letters'
  | 'color'
  | 'file';

export interface SeenRoute {
  /** In upper case. */
  readonly method: string;
  /** With all prefixes: `/api/users/{id}`. */
  readonly path: string;
  /** The name of an operation of GraphQL. Many share one path. */
  readonly operation?: string;
  /** A query of GraphQL only reads, although it is a POST. */
  readonly isQuery?: true;
  /** What the router knows of its requests. The properties are `path`, `query`, `headers` and `body`. */
  readonly shape?: Shape;
}

export interface SeenRouter {
  /** For people: `Express`. */
  readonly frameworks: readonly string[];
  /** In the order in which the program has added them. */
  readonly routes: readonly SeenRoute[];
  /** Paths at which a middleware or a wildcard takes all requests, as a server of GraphQL does. */
  readonly mounts: readonly string[];
  /** The writes for which no path can be made up, such as `POST /^\/v\d+$/`. The summary names them. */
  readonly leftOut: readonly string[];
}

/** A model of Mongoose. */
export interface SeenModel {
  readonly collection: string;
  readonly shape: Shape;
  /** By the path of a field, joined by dots: the collection whose ids it holds. */
  readonly references: { readonly [field: string]: string };
  /** By the path of a field whose default is a function: what that gives. A constant is the `example`. */
  readonly defaults?: { readonly [field: string]: Shape };
}

/** A validator has checked a part of the request. */
export interface Validation {
  /** Where the checked value is. Empty: the value has the properties `body`, `query` and so on. */
  readonly at: Place;
  readonly shape: Shape;
  /** Whole places, which begin with `at`. */
  readonly failed: readonly Place[];
}

/** A date is its milliseconds since the epoch. */
export type Operand = string | number | boolean | null;

/** The program's own code has compared two values. A list, a set or a `switch` gives one for each choice. */
export interface Comparison {
  /**
   * - `equal`: also `!==`, `includes`, `indexOf`, `has`, `in` and a lookup in an object.
   * - `order`: `<`, `<=`, `>`, `>=`.
   * - `date`: an order of two dates.
   * - `type`: `left` is the value, and `right` the wanted `typeof`, or `array`, `integer` or `date`.
   * - `length`: `left` is a text, and `right` the number with which its length was compared.
   * - `pattern`: `left` is a text, and `right` the source of a regular expression that it did not match.
   * - `prefix`: `left` is a text, and `right` what it does not start with.
   */
  readonly kind: 'equal' | 'order' | 'date' | 'type' | 'length' | 'pattern' | 'prefix';
  readonly left: Operand;
  readonly right: Operand;
}

/** What a program has done for one request. */
export interface Observed {
  /** The numbers of the functions and branches of its own code that have run. */
  readonly blocks: ReadonlySet<number>;
  /** The places that it has read, and that the request lacks. Each comes once, in the order of the reads. */
  readonly missing: readonly Place[];
  /** The places that it has read, and that the request has. The latest read comes last. */
  readonly read: readonly Place[];
  /** It has used these places as lists: it has looped over them, or read `map` or `forEach`. */
  readonly lists: readonly Place[];
  /** It has given the values at these places to `JSON.parse`. */
  readonly parsed: readonly Place[];
  /** The latest comes last. No operand is the value of one of its variables. */
  readonly comparisons: readonly Comparison[];
  readonly validations: readonly Validation[];
  /**
   * Conditions on ids that a model has refused before any statement, such as a text in place of an ObjectId.
   */
  readonly miscast: readonly { readonly column: string; readonly value: string }[];
  /** The messages of the errors that its own code has thrown or caught. */
  readonly errors: readonly string[];
  /** Nobody has caught this error. The watched program goes on, where another one would mostly end. */
  readonly uncaught?: string;
  /** Its own code has done so much that only the first part is noted. */
  readonly isCostly?: true;
  /** The line of its own code that has thrown first, or else has answered: `src/auth.ts:14`. May be empty. */
  readonly line: string;
  /** The line that has thrown last, the one that has answered, and the branch of another file before that. */
  readonly otherLines: readonly string[];
}

/** The request that is about to be sent. */
export interface Expected {
  /** Its values by their places. */
  readonly parts: { readonly [part: string]: Json | undefined };
  /** The text of its body, if that is JSON. */
  readonly json: string | undefined;
  /** The fields of its body that are sent as JSON in a text. */
  readonly jsonTexts?: readonly string[] | undefined;
}
