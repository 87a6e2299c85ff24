/** A call of `recorded()`. It is plain data, so a repro replays without the recording. */
import { errorResult, listedError } from '../graphql-errors.ts';
import { parsed, type Field, type Message } from './fields.ts';

export interface JourneyCall {
  readonly $journey: readonly JourneyStep[];
  /** `http://api:3000`, or the name of a service: then its first port counts. */
  readonly to: string;
  readonly fresh: readonly Fresh[];
}

/** A recorded value, and its new one from this step on. */
export type Fresh = readonly [recorded: string, fresh: string, step?: number];

export interface JourneyStep {
  /** `POST /orders/{id}/items` */
  readonly name: string;
  readonly method: string;
  readonly request: Message;
  readonly links: readonly Link[];
  /** The keys of the fields that never get a new value. */
  readonly settings?: readonly string[];
  readonly status: number;
  /** Whether the recorded response had `errors`, as one of GraphQL may. */
  readonly hasErrors: boolean;
  /** It belongs to a login. A client keeps the response under this number, for its later journeys. */
  readonly session?: number;
}

/** A field of a request that takes its value from an earlier response. */
export interface Link {
  /** The key of the field in the request, and its recorded value. */
  readonly key: string;
  readonly value: string;
  /** The position of the earlier step, the key of its field, and the position among fields with that key. */
  readonly from: { readonly step: number; readonly key: string; readonly index: number };
}

/** The same in a recorded and a live message. In a path, the name of a field may itself be an id. */
export function keyOf({ place, names }: Field): string {
  return `${place} ${names.map((name) => (/\d/.test(name) ? '*' : name)).join('.')}`;
}

/** The first error of GraphQL in the body of a response; undefined: there is none. */
export function firstError(body: string): string | undefined {
  const [result] = [parsed(body)].flat();
  return listedError(result) ?? errorResult(result);
}
