/** The writes of `discovered()` that do not work, grouped by their causes. */
import { group } from 'd3-array';
import type { Counts } from '../result/counters.ts';
import { exact } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';

type Line = readonly [label: string, text: string];

/** In the order of the list. */
const CAUSES = new Map([
  ['login', 'No login was found that these accept'],
  ['role', 'These refused each user'],
  ['values', 'These refused the values or the state'],
  ['row', 'These lack a row that no request has made'],
  ['error', 'These failed'],
  ['unchanged', 'These succeeded, but changed no data'],
  ['limit', 'A rate limit refused these'],
  ['again', 'These worked once, but not again in a fresh run'],
  ['unsupported', 'These need what is not simulated'],
  ['not sent', 'The search ended before these'],
]);
const SHOWN_MAX = 3;
const TEXT_MAX = 170;

/**
 * @param counts its keys have a cause and a route, and may have more: `role: POST /boats: 403 (app.js:9)`
 * @param working a longer search has made these routes work after all
 */
export function refusalLines(counts: Counts, working: readonly string[] = []): readonly Line[] {
  const isOpen = (key: string): boolean => !working.includes(partsOf(key.slice(key.indexOf(': ') + 2)).route);
  const groups = group(Object.keys(counts).filter(isOpen), (key) => key.slice(0, key.indexOf(': ')));
  return [...new Set([...CAUSES.keys(), ...groups.keys()])].flatMap((cause): Line[] => {
    const own = groups.get(cause)?.map((key) => key.slice(cause.length + 2)) ?? [];
    if (own.length === 0) return [];
    // A guard refuses many routes with one message.
    const alike = [...group(own, (text) => partsOf(text).answer).values()].sort(
      (a, b) => b.length - a.length,
    );
    const more = alike.slice(SHOWN_MAX).flat().length;
    return [
      ['refused', `${CAUSES.get(cause) ?? cause} (${exact(own.length)}):`],
      ...alike.slice(0, SHOWN_MAX).map((same): Line => ['', `· ${lineOf(same)}`]),
      ...(more > 0 ? [['', `· and ${exact(more)} more`] as const] : []),
    ];
  });
}

function lineOf([first = '', ...others]: readonly string[]): string {
  const { route, answer } = partsOf(first);
  const [, message = answer, place = ''] = /^(.*)( \(\S+:\d+\))$/s.exec(answer) ?? [];
  const routes = others.length === 0 ? route : `${route} and ${exact(others.length)} more`;
  // A long message must leave room for the line that has refused.
  const start = oneLine(routes + message, Math.max(routes.length, TEXT_MAX - place.length));
  return oneLine(start + place, 2 * TEXT_MAX);
}

function partsOf(text: string): { readonly route: string; readonly answer: string } {
  const end = /: | \(|$/.exec(text)?.index ?? text.length;
  return { route: text.slice(0, end), answer: text.slice(end) };
}
