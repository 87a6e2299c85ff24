/** Makes the live request of a recorded step, and compares its response. */
import { variableOf } from '../clients/signing.ts';
import { withFields, type Field, type Message } from './fields.ts';
import { replacerOf } from './in-texts.ts';
import {
  firstError,
  fieldKey,
  IN_TEXT,
  leadsToLogin,
  refusesInBody,
  type Fresh,
  type JourneyStep,
  type Link,
} from './journey.ts';

export interface LiveResponse extends Message {
  readonly status: number;
  /** Only in a dry run: the first error that a program has printed meanwhile. */
  readonly logged?: string;
}

/** The fields of the live responses, by their steps. */
export type Given = ReadonlyMap<number, readonly Field[]>;

const SHOWN_MAX = 200;

/** The rest of a sentence about a step whose link has no live value; undefined: each has one. */
export function lackOf(step: JourneyStep, steps: readonly JourneyStep[], given: Given): string | undefined {
  const from = step.links.find((link) => liveValue(link, given) === undefined)?.from;
  return (
    from && `was not sent, because the response to ${steps[from.step]!.name} had nothing for ${from.key}`
  );
}

/** @param at the position of the step */
export function liveRequest(step: JourneyStep, at: number, given: Given, all: readonly Fresh[]): Message {
  const fresh = new Map(
    all.flatMap(([recorded, value, from = 0]) => (from <= at ? [[recorded, value]] : [])),
  );
  const request = withFields(step.request, (field) => {
    const link = step.links.find(({ key, value }) => value === field.value && key === fieldKey(field));
    if (link !== undefined) return liveValue(link, given)!;
    return step.settings?.includes(fieldKey(field)) === true ? field.value : renamed(field, fresh);
  });
  const inTexts = new Map([
    ...step.links.flatMap((link) =>
      link.key === IN_TEXT ? [[link.value, liveValue(link, given)!] as const] : [],
    ),
    ...[...fresh].filter(([recorded]) => variableOf(recorded) !== undefined),
  ]);
  return inTexts.size === 0 ? request : replacerOf(inTexts)(request);
}

export interface Mismatch {
  /** The rest of a sentence about the step: `got status 500, …`. */
  readonly why: string;
  /** The user may lack a right for the request. */
  readonly mayLackRights?: boolean;
}

/** How the response differs from the recorded one; undefined: it does not. */
export function mismatchOf(step: JourneyStep, response: LiveResponse): Mismatch | undefined {
  const got = (what: string, mayLackRights = true): Mismatch => ({
    why: `got ${what.replace(/\s+/g, ' ').replace(/: $/, '').slice(0, SHOWN_MAX)}`,
    mayLackRights,
  });
  const { status } = response;
  // The start of a page says nothing.
  const body = /<title>([^<]+)<\/title>/i.exec(response.body)?.[1] ?? response.body;
  if (step.leadsToLogin === false && leadsToLogin(status, response)) return got('a redirect to the login');
  if (status !== step.status)
    return got(
      `status ${status}, and the recording has ${step.status}: ${body}`,
      [401, 403].includes(status),
    );
  const error = step.hasErrors ? undefined : firstError(step.request, response);
  if (error !== undefined) return got(`errors: ${error}`);
  // A read may show a row that has a field `error`.
  const isRefused =
    step.refusesInBody === false && status < 300 && step.method !== 'GET' && refusesInBody(response);
  return isRefused ? got(`a refusal with status ${status}: ${body}`) : undefined;
}

function liveValue({ from, value }: Link, given: Given): string | undefined {
  const alike = given.get(from.step)?.filter((one) => fieldKey(one) === from.key) ?? [];
  // The set-up has made such a thing, and its place in a list may change. A number may be equal by chance.
  if (!/^\d+$/.test(value) && alike.some((one) => one.value === value)) return value;
  // A live list may be shorter than the recorded one.
  return (alike[from.index] ?? alike.at(-1))?.value;
}

/** A segment of a path may join a name with others, as in `user:ann` or `ann.json`. */
function renamed({ place, value }: Field, fresh: ReadonlyMap<string, string>): string {
  const inParts = (): string => value.replace(/[\w-]+/g, (part) => fresh.get(part) ?? part);
  // The slug of a page may be its path.
  const ofPath = (): string => fresh.get(`/${value}`)?.slice(1) ?? inParts();
  return fresh.get(value) ?? (place === 'path' ? ofPath() : value);
}
