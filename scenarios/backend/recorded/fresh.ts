/** Finds the values that a client chose, and that must differ each time: names, addresses and ids. */
import type { Words } from '../../../sim/distributions.ts';
import { fieldsOf, type Field } from '../services/journeys/fields.ts';
import { keyOf, type Link } from '../services/journeys/journey.ts';
import type { Exchange } from './har.ts';
import { hasSucceeded, isLogin, writes } from './operations.ts';

export interface Chosen {
  readonly value: string;
  /** A name may also mean something that the set-up has made. */
  readonly kind: 'address' | 'uuid' | 'name';
  /** The position of the request that chose it. */
  readonly step: number;
}

const address = /^[^\s@]+@[^\s@]+\.\w+$/;
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const uniqueName =
  /^(user_?name|login|handle|nick(name)?|name|title|slug|code|sku|key|id|identifier|alias|domain|idempotency.?key)$/i;

/** A value is chosen by the first request that has it, if that one writes and is no login. */
export function chosenValues(
  exchanges: readonly Exchange[],
  links: readonly (readonly Link[])[],
): ReadonlyMap<string, Chosen> {
  const [chosen, seen] = [new Map<string, Chosen>(), new Set<string>()];
  for (const [step, exchange] of exchanges.entries()) {
    if (!hasSucceeded(exchange)) continue;
    const chooses = writes(exchange) && !isLogin(exchange) && exchange.method !== 'DELETE';
    const sent = fieldsOf(exchange.request);
    for (const field of chooses ? sent : []) {
      const { value } = field;
      const isLinked = links[step]!.some((one) => one.value === value && one.key === keyOf(field));
      const kind = isLinked || seen.has(value) ? undefined : kindOf(field);
      if (kind !== undefined) chosen.set(value, { value, kind, step });
    }
    for (const { value } of [...sent, ...fieldsOf(exchange.response)]) seen.add(value);
  }
  return chosen;
}

function kindOf({ place, names, value }: Field): Chosen['kind'] | undefined {
  const name = (names.at(-1) ?? '').replace(/^x-/, '');
  if (place === 'path' || place === 'cookie') return undefined;
  if (address.test(value)) return 'address';
  // The id of another thing, as in `projectId`, may come from the set-up.
  if (uuid.test(value)) return uniqueName.test(name) || /request/i.test(name) ? 'uuid' : undefined;
  return uniqueName.test(name) && /^(?=.*[a-z])[^${}]{3,}$/i.test(value) ? 'name' : undefined;
}

/** It keeps the form of the recorded value. @param id differs in each call */
export function freshValue({ value, kind }: Chosen, id: string, random: Words): string {
  if (kind === 'uuid')
    return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => random.below(16).toString(16));
  // Some names may have only letters.
  const mark = /\d/.test(value) ? id : id.replace(/\d/g, (digit) => 'abdefghijk'[Number(digit)]!);
  return value.replace(/(?=[@.]|$)/, /[a-z]/.test(value) ? mark : mark.toUpperCase());
}
