/** Finds the values that a client chose, and guesses which must differ each time: names, addresses and ids. */
import { min, rollup } from 'd3-array';
import type { Words } from '../../../sim/distributions.ts';
import { fieldsOf, type Field } from '../services/journeys/fields.ts';
import { keyOf, type Link } from '../services/journeys/journey.ts';
import { isPassword } from './credentials.ts';
import type { Exchange } from './har.ts';
import { hasSucceeded, isLogin, writes } from './operations.ts';

export interface Chosen {
  readonly value: string;
  /** The position of the request that chose it. */
  readonly step: number;
  /** A guess, which the trial corrects: a name may also mean something that the application has built in. */
  readonly seemsUnique: boolean;
  readonly isInPath: boolean;
}

const address = /^[^\s@]+@[^\s@]+\.\w+$/;
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const shortText = /^(?=.*[a-z])[^${}\n]{3,100}$/i;
const uniqueName =
  /^(x-)?(user_?name|login|handle|nick(name)?|name|title|slug|code|sku|key|_?id|identifier|alias|domain|idempotency.?key|request.?id)$/i;
const longerName = /(name|slug|code|key)$/i;

/** A value is chosen by the first request that has it, if that one writes and is no login. */
export function chosenValues(
  exchanges: readonly Exchange[],
  links: readonly (readonly Link[])[],
): ReadonlyMap<string, Chosen> {
  const [chosen, seen] = [new Map<string, Chosen>(), new Set<string>()];
  const sent = exchanges.map(({ request }) => fieldsOf(request));
  const uses = rollup(
    sent.flat(),
    (all) => ({ count: all.length, isInPath: all.some(({ place }) => place === 'path') }),
    ({ value }) => value,
  );
  const isName = ({ names, value }: Field): boolean =>
    uniqueName.test(names.at(-1) ?? '') ||
    (longerName.test(names.at(-1) ?? '') && uses.get(value)!.count > 1);
  for (const [step, exchange] of exchanges.entries()) {
    if (!hasSucceeded(exchange)) continue;
    const isLinked = (field: Field): boolean =>
      links[step]!.some(({ key, value }) => value === field.value && key === keyOf(field));
    const own = mayChoose(exchange, sent[step]!).filter((one) => !seen.has(one.value) && !isLinked(one));
    // Names further inside mostly pick something that exists, such as a rule and its arguments.
    const depth =
      min(own.filter(isName), ({ place, names }) => (place === 'body' ? names.length : null)) ?? 1;
    for (const field of own) {
      const { value, place, names } = field;
      const seemsUnique =
        address.test(value) ||
        (place !== 'path' && isName(field) && (names.length <= depth || uuid.test(value)));
      if (seemsUnique || !chosen.has(value))
        chosen.set(value, { value, step, seemsUnique, isInPath: uses.get(value)!.isInPath });
    }
    // A form may first ask whether a name is free, so what a read has sent stays new.
    const asked = new Set(writes(exchange) || isLogin(exchange) ? [] : sent[step]!.map(({ value }) => value));
    for (const { value } of [...sent[step]!, ...fieldsOf(exchange.response)])
      if (!asked.has(value)) seen.add(value);
  }
  return chosen;
}

function mayChoose(exchange: Exchange, sent: readonly Field[]): readonly Field[] {
  if (!writes(exchange) || isLogin(exchange) || exchange.method === 'DELETE') return [];
  const lastSegment = exchange.request.target.split('?')[0]!.split('/').at(-1);
  const hasPlace = ({ place, names, value }: Field): boolean => {
    if (place === 'path') return exchange.method === 'PUT' && value === lastSegment;
    return place === 'header'
      ? uniqueName.test(names.at(-1)!)
      : place !== 'cookie' && names[0] !== 'operationName';
  };
  return sent.filter((field) => hasPlace(field) && shortText.test(field.value) && !isPassword(field));
}

/** It keeps the form of the recorded value. @param id differs in each call */
export function freshValue({ value, isInPath }: Chosen, id: string, random: Words): string {
  if (uuid.test(value))
    return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => random.below(16).toString(16));
  // Some names may have only letters. But in a path, a digit tells the checks that it is no part of the route.
  const mark = isInPath || /\d/.test(value) ? id : id.replace(/\d/g, (digit) => 'abdefghijk'[Number(digit)]!);
  return value.replace(/(?=[@.]|$)/, /[a-z]/.test(value) ? mark : mark.toUpperCase());
}
