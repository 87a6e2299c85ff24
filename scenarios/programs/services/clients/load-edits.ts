/** Tells which edits of accounts a finding in a load needs. */
import { least } from 'd3-array';
import { escapeRegExp } from '../../../../core/text/plain-text.ts';
import type { Finding } from '../../../../properties/finding.ts';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import { editsIn } from './linked-calls.ts';

/** Only a finding that names a route can be told. @returns the titles of the edits */
export function editsFor(
  { message, topic = '', variant = '' }: Finding,
  { clients }: Pick<ScenarioPlan, 'clients'>,
): readonly string[] {
  const ops = clients.flatMap(({ operations }) => operations.map(({ op }) => op));
  const chains = ops.filter((op) => '$chain' in Object(op));
  const text = [message, topic, variant].join('\n');
  const needed = [...Map.groupBy(chains, functionOf)].flatMap(([route, own]) => {
    if (!patternOf(route).test(text)) return [];
    const edits = own.map((op) => editsIn([op]));
    return least(edits, ({ length }) => length) ?? [];
  });
  return [...new Set(needed)];
}

/** A finding may have a value in place of `{id}`. `POST /boats/7/trips` does not name `POST /boats`. */
function patternOf(route: string): RegExp {
  const parts = route.split(/\{[^}]*\}/).map(escapeRegExp);
  return new RegExp(`${parts.join('[^/\\s]+')}(?![\\w/-])`);
}
