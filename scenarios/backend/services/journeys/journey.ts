/** A call of `recorded()`. It is plain data, so a repro replays without the recording. */
import { parsed, type Field, type Message } from './fields.ts';

export interface JourneyCall {
  readonly $journey: readonly JourneyStep[];
  /** `http://api:3000`, or the name of a service: then its first port counts. */
  readonly to: string;
  /** By recorded value: the new one of this call. */
  readonly fresh: readonly (readonly [recorded: string, fresh: string])[];
  /** The call waits for the service to start, has a timeout, and returns its error. */
  readonly isTrial?: true;
}

export interface JourneyStep {
  /** `POST /orders/{id}/items` */
  readonly name: string;
  readonly method: string;
  readonly request: Message;
  readonly links: readonly Link[];
  readonly status: number;
  /** Whether the recorded response had `errors`, as one of GraphQL may. */
  readonly hasErrors: boolean;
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

/** The first message in the `errors` of GraphQL; undefined: there is none. */
export function firstError(body: string): string | undefined {
  const [result] = [parsed(body)].flat() as ({ readonly errors?: unknown } | null | undefined)[];
  const errors = result?.errors;
  const [error] = Array.isArray(errors) ? (errors as ({ readonly message?: unknown } | null)[]) : [];
  return error === undefined ? undefined : String(error?.message ?? JSON.stringify(error));
}
