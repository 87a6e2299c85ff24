/** Properties over notes that had nothing to judge in any run. They did not hold: they were not tried. */
import { missingNote } from '../../core/text/note-words.ts';
import type { ScenarioTally } from './tally.ts';

export interface Unjudged {
  readonly property: string;
  /** One or more sentences. */
  readonly why: string;
}

export function unjudgedIn({ counters = {} }: Pick<ScenarioTally, 'counters'>): readonly Unjudged[] {
  const heard = Object.keys(counters['notes'] ?? {});
  const needs = Object.keys(counters['needed-notes'] ?? {}).map(propertyAndRest);
  return Object.entries(counters['judged'] ?? {}).flatMap(([key, count]) => {
    if (count > 0) return [];
    const [property, things] = propertyAndRest(key);
    const missing = needs
      .flatMap(([id, names]) => (id === property ? [names.split('|')] : []))
      .find((names) => !names.some((name) => heard.includes(name)));
    return {
      property,
      why: missing === undefined ? `There were no ${things}.` : missingNote(missing, heard),
    };
  });
}

function propertyAndRest(key: string): readonly [property: string, rest: string] {
  const at = key.indexOf(' ');
  return [key.slice(0, at), key.slice(at + 1)];
}
