/** `Date.parse` in any time zone. V8 reads the text; if the text names no zone, it is made to name UTC. */
import type { Zone } from './time-zone.ts';
import { instantOf } from './time-zone.ts';

const { parse } = Date;

const isoDate = /^([+-]\d{6}|\d{4})(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?)?(?=$|T)/i;
/** After the first number, V8 takes these words for zones. */
const zoneWord = /\d.*(?<![a-z])(UTC?|GMT|Z|[ECMP][SD]T)(?![a-z])/is;
/** A sign after a time begins an offset, unless it is a dash inside a date. */
const offset = /\d:[\d:.]*(\s*[ap]m)?-|\d:.*(\s-|\+)/is;

export function parseIn(zone: Zone, text: string): number {
  const asGiven = parse(text);
  // V8 skips what stands in brackets.
  const plain = text.replace(/\([^)]*\)?/g, ' ');
  const isoLength = isoDate.exec(text)?.[0].length;
  // A date of ISO 8601 without a time is in UTC.
  const namesZone = isoLength === text.length || zoneWord.test(plain) || offset.test(plain);
  if (namesZone || Number.isNaN(asGiven)) return asGiven;
  return instantOf(zone, parse(isoLength === undefined ? `${plain} UTC` : `${text}Z`));
}
