/** Lets a planned call use a value from the response to an earlier one. */
import type { Json } from '../../../../core/observe-requests.ts';
import { fillIn, valueAt } from './response-values.ts';

export interface Reference {
  /** The place of the earlier call in the walk. */
  readonly $from: number;
  /** The fields that lead to the value. */
  readonly at: readonly string[];
  /** A list may have another order in another run. `at[depth]` then stands for the item with this value. */
  readonly item?: { readonly depth: number; readonly has: Reference };
  /** The value at that place is a JSON Web Token, and the reference means this field of its payload. */
  readonly claim?: string;
  /** Default: the type that the response has. */
  readonly as?: 'string' | 'number';
}

/** Puts values in place of each `Reference`. @param responses by the places of their calls */
export function withValues(planned: unknown, responses: readonly (Json | undefined)[]): unknown {
  return fillIn<Reference>(planned, '$from', (reference) => valueOf(reference, responses));
}

/** Whether a response lacks a value or an item that a planned call needs. */
export function lacksValue(planned: unknown, responses: readonly (Json | undefined)[]): boolean {
  let lacks = false;
  fillIn<Reference>(planned, '$from', (reference) => {
    lacks ||= valueOf(reference, responses) === null || itemIndexOf(reference, responses) === -1;
  });
  return lacks;
}

/** The places of the calls that a planned one refers to. */
export function referencesIn(planned: unknown): readonly number[] {
  return [...JSON.stringify(planned).matchAll(/"\$from":(\d+)/g)].map(([, from]) => Number(from));
}

/** The places of these calls, and of all that they need, in their order. */
export function withNeeded(places: readonly number[], opAt: (place: number) => unknown): readonly number[] {
  const needed = new Set(places);
  // A set also visits what is added meanwhile.
  for (const place of needed) for (const other of referencesIn(opAt(place) ?? null)) needed.add(other);
  return [...needed].sort((a, b) => a - b);
}

/** The payload of a JSON Web Token (RFC 7519), which any client can read. Other values have none. */
export function claimsOf(token: unknown): Readonly<Record<string, unknown>> {
  const [, payload] = /\beyJ[\w-]+\.(eyJ[\w-]+)\./.exec(String(token)) ?? [];
  try {
    return payload === undefined
      ? {}
      : (JSON.parse(Buffer.from(payload, 'base64url').toString()) as Record<string, unknown>);
  } catch {
    return {};
  }
}

function valueOf(reference: Reference, responses: readonly (Json | undefined)[]): unknown {
  const { $from, at, item, claim, as } = reference;
  const index = itemIndexOf(reference, responses) ?? -1;
  const place = item && index >= 0 ? at.with(item.depth, String(index)) : at;
  const found = valueAt(responses[$from], place);
  const value = (claim === undefined ? found : claimsOf(found)[claim]) ?? null;
  if (as === undefined || value === null) return value;
  return as === 'string' ? String(value) : Number(value);
}

/** Undefined: it names no item. -1: the list lacks it. */
function itemIndexOf(
  { $from, at, item }: Reference,
  responses: readonly (Json | undefined)[],
): number | undefined {
  if (item === undefined) return undefined;
  const list = valueAt(responses[$from], at.slice(0, item.depth));
  const wanted = JSON.stringify(valueOf(item.has, responses));
  return Array.isArray(list) ? list.findIndex((one) => JSON.stringify(one).includes(wanted)) : -1;
}
