/**
 * Decides which routes get the search's effort first. The races that cost money are in routes that use
 * several tables, such as a checkout. Those routes come first, with the ones that make the rows which others
 * need.
 */
import type { Catalog } from '../play/catalog.ts';
import type { Book } from '../play/recipe.ts';
import { isUnwelcome } from './attempt.ts';
import type { Effort } from './changes/index.ts';
import type { Climb } from './climb.ts';
import { needsAmong, tablesUsedBy } from './needs.ts';

/** One pass through the routes. The search begins with the first again whenever a further route works. */
export interface Pass {
  readonly effort: Effort;
  /** Only the main routes take part. */
  readonly isForMain?: true;
}

export const PASSES: readonly Pass[] = [
  { effort: 'shown' },
  { effort: 'roles' },
  { effort: 'prepared', isForMain: true },
  { effort: 'edited', isForMain: true },
  { effort: 'returned', isForMain: true },
  { effort: 'blind', isForMain: true },
  { effort: 'prepared' },
  { effort: 'edited' },
  { effort: 'returned' },
  { effort: 'blind' },
];

/** The main routes among those that do not work, the most important first. */
export function mainRoutesAmong(climbs: readonly Climb[], book: Book, catalog: Catalog): readonly Climb[] {
  const needs = needsAmong(climbs, book, catalog);
  const makers = [...needs.values()].map(({ maker }) => maker);
  const lacksUser = climbs.some(({ best }) => best !== null && isUnwelcome(best));
  const weightOf = (climb: Climb): number => {
    const { route, best, working } = climb;
    // A route that waits for a row would only repeat its refusal.
    if (working !== null || best === null || needs.get(climb)?.maker !== undefined) return 0;
    const mayLetIn = lacksUser && best.recipe.role === null && best.recipe.fields.length > 0;
    const tables = route.method === 'POST' ? tablesUsedBy(best).size : 0;
    return makers.filter((one) => one === climb).length + (tables > 1 ? tables : 0) + Number(mayLetIn) / 2;
  };
  const weights = new Map(climbs.map((climb) => [climb, weightOf(climb)]));
  return climbs.filter((one) => weights.get(one)! > 0).sort((a, b) => weights.get(b)! - weights.get(a)!);
}
