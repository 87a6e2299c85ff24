// Node 26
import { intoHash } from './into-hash.js';

process.env.TZ = 'Asia/Tokyo';
const { Now, Instant } = Temporal;
console.log(
  Math.abs(Now.instant().epochMilliseconds - Date.now()) < 1_000,
  Now.timeZoneId(),
  Now.zonedDateTimeISO().offset,
);
console.log(Instant.fromEpochMilliseconds(0).toLocaleString('en-GB'));

const text = [Now.instant(), Now.plainDateISO(), Now.plainTimeISO('UTC'), Now.plainDateTimeISO()].join(' ');
intoHash(text);
