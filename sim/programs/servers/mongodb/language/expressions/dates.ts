/** The operators on dates. */
import { Unsupported } from '../../errors.ts';
import { typeOf } from '../../values/types.ts';
import type { Value } from '../../values/value.ts';
import { docOf, int, isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail, isOperator, isTrue } from '../fields.ts';
import type { Unit } from './calendar.ts';
import { dayAt, parts, unitOf } from './calendar.ts';
import { recovering, timeOf } from './conversions.ts';
import { formatDate, parseDate } from './date-text.ts';
import { dateAt } from './numbers.ts';
import type { Operator, Operators, Site } from './operator.ts';
import { asInteger, asText, named } from './operator.ts';
import type { Zone } from './zones.ts';
import { timeAt, zoneOf } from './zones.ts';

type Given = Record<string, Maybe>;

function asTime(value: Maybe): number {
  return Number(timeOf(value) ?? fail(16_006, `can't convert from BSON type ${typeOf(value)} to Date`));
}

function localOf(value: Maybe, zone: Zone): Date {
  const time = asTime(value);
  return dateAt(time + zone(time));
}

/** The zone in which a unit is counted. Elapsed time keeps the offset that the zone has at `time`. */
function zoneFor(unit: Unit, zone: Zone, time: number): Zone {
  return unit.isElapsed ? () => zone(time) : zone;
}

/** An operator with a time zone. An argument that is null or missing makes the result null. */
function zoned(names: string, run: (given: Given, zone: Zone, site: Site) => Maybe): Operator {
  return named(`${names} timezone?`, (given, site) =>
    Object.values(given).some((value) => value == null) ? null : run(given, zoneOf(given['timezone']), site),
  );
}

function partOperator(read: (date: Date) => number, typed: (part: number) => Value = int): Operator {
  const operator = zoned('date', ({ date }, zone) => typed(read(localOf(date, zone))));
  return (operand, site) => {
    const date = isArray(operand) && operand.length === 1 ? operand[0]! : operand;
    return operator(isDoc(date) && !isOperator(date) ? date : docOf({ date }), site);
  };
}

function unitIn({ unit, startOfWeek = 'sunday' }: Given, site: Site): Unit {
  return unitOf(asText(unit, site, 5_439_013), asText(startOfWeek, site, 5_439_015));
}

function adding(sign: number): Operator {
  return zoned('startDate unit amount', (given, zone, site) => {
    const amount = sign * asInteger(given['amount'], site, 5_166_405);
    const [unit, start] = [unitIn(given, site), given['startDate']];
    const counted = zoneFor(unit, zone, asTime(start));
    return dateAt(timeAt(unit.add(localOf(start, counted), amount), counted, zone(asTime(start))));
  });
}

const { hour, minute, second, millisecond, isoWeekYear, isoWeek, isoDayOfWeek } = parts;
const clock = { hour, minute, second, millisecond };

export const dates: Operators = {
  ...Object.fromEntries(Object.entries(parts).map(([name, read]) => [`$${name}`, partOperator(read)])),
  $isoWeekYear: partOperator(isoWeekYear, BigInt),
  $dateAdd: adding(1),
  $dateSubtract: adding(-1),
  $dateDiff: zoned('startDate endDate unit startOfWeek?', (given, zone, site) => {
    const unit = unitIn(given, site);
    const [start, end] = [given['startDate'], given['endDate']];
    const counted = zoneFor(unit, zone, asTime(start));
    return BigInt(unit.count(localOf(end, counted)) - unit.count(localOf(start, counted)));
  }),
  $dateTrunc: zoned('date unit binSize? startOfWeek?', (given, zone, site) => {
    const unit = unitIn(given, site);
    const size = asInteger(given['binSize'] ?? 1, site, 5_439_017);
    if (size < 1)
      fail(5_439_018, `$dateTrunc requires 'binSize' to be greater than 0, but got value ${size}`);
    const counted = zoneFor(unit, zone, unit.startOf(0));
    const bin = Math.floor(unit.count(localOf(given['date'], counted)) / size);
    return dateAt(timeAt(unit.startOf(bin * size), counted));
  }),
  $dateToParts: zoned('date iso8601?', ({ date, iso8601 }, zone) => {
    const local = localOf(date, zone);
    const days = isTrue(iso8601)
      ? { isoWeekYear, isoWeek, isoDayOfWeek }
      : { year: parts.year, month: parts.month, day: parts.dayOfMonth };
    return new Map(Object.entries({ ...days, ...clock }).map(([name, read]) => [name, int(read(local))]));
  }),
  $dateFromParts: zoned(
    'year? month? day? hour? minute? second? millisecond? isoWeekYear? isoWeek? isoDayOfWeek?',
    (given, zone, site) => {
      if ('isoWeekYear' in given) throw new Unsupported('$dateFromParts with isoWeekYear');
      if (!('year' in given))
        fail(40_516, "$dateFromParts requires either 'year' or 'isoWeekYear' to be present");
      const part = (name: string, usual = 0): number => asInteger(given[name] ?? usual, site, 40_515);
      const time = ((part('hour') * 60 + part('minute')) * 60 + part('second')) * 1000 + part('millisecond');
      return dateAt(timeAt(dayAt(part('year'), part('month', 1), part('day', 1)) + time, zone));
    },
  ),
  $dateToString: named('date format? timezone? onNull?', (given, site) => {
    const { date, timezone, format = `%Y-%m-%dT%H:%M:%S.%L${timezone === undefined ? 'Z' : ''}` } = given;
    if (date == null) return 'onNull' in given ? given['onNull'] : null;
    if (format === null || ('timezone' in given && timezone == null)) return null;
    const zone = zoneOf(timezone);
    return formatDate(localOf(date, zone), asText(format, site, 18_533), zone(asTime(date)));
  }),
  $dateFromString: named('dateString format? timezone? onError? onNull?', (given, site) => {
    const { dateString, format, timezone } = given;
    if (dateString == null) return 'onNull' in given ? given['onNull'] : null;
    if (format === null || ('timezone' in given && timezone == null)) return null;
    return recovering(given, () => {
      if (typeof dateString !== 'string')
        fail(
          'ConversionFailure',
          `$dateFromString requires that 'dateString' be a string, found: ${typeOf(dateString)}`,
        );
      return parseDate(
        dateString,
        format === undefined ? format : asText(format, site, 40_684),
        zoneOf(timezone),
      );
    });
  }),
};
