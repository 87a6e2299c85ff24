/** Keeps the requests that failed under instrumentation, to check later whether they also fail without it. */
import type { Book, Recipe, Role, Route } from '../play/recipe.ts';
import type { Attempt } from './attempt.ts';

/** A request of the search, and what came of it. */
export interface Tried {
  readonly route: Route;
  readonly recipe: Recipe;
  /** Null: the request has ended its world, for example because it needs what is not simulated. */
  readonly attempt: Attempt | null;
}

/** Each request that is sent again costs time, and a route may fail in a hundred attempts. */
const LATEST_WAYS = 3;

export class Failures {
  readonly #book: Book;
  /** By route, and by the way in which it has failed: the first such request. */
  readonly #ways = new Map<string, Map<string, Tried>>();
  /** The search drops a role that has not helped, and the next new role gets its number. */
  readonly #roles = new WeakMap<Recipe, Role | undefined>();
  /** By route: a request that was sent, and has no result yet. */
  readonly #open = new Map<string, Tried>();

  constructor(book: Book) {
    this.#book = book;
  }

  /** The requests whose worlds have ended before they had a result. */
  get unfinished(): readonly Tried[] {
    return [...this.#open.values()];
  }

  begin(route: Route, recipe: Recipe): void {
    this.#roles.set(recipe, this.#roleOf(recipe));
    this.#open.set(route.name, { route, recipe, attempt: null });
  }

  end(route: Route, attempt: Attempt): void {
    this.#open.delete(route.name);
    if (attempt.works) return;
    const { recipe, sent, observed } = attempt;
    const ways = this.#ways.getOrInsertComputed(route.name, () => new Map<string, Tried>());
    const way = JSON.stringify([sent.status, sent.steps.length, observed.line, observed.blocks.size]);
    if (!ways.has(way)) ways.set(way, { route, recipe, attempt });
  }

  /** The first request of a route, and those that have failed in the latest new ways. */
  of({ name }: Route): readonly Tried[] {
    const [first, ...later] = this.#ways.get(name)?.values() ?? [];
    return first === undefined ? [] : [first, ...later.slice(-LATEST_WAYS)];
  }

  /** False: the role of its user is gone. */
  canBeSent({ recipe }: Tried): boolean {
    return this.#roles.get(recipe) === this.#roleOf(recipe);
  }

  clear(): void {
    this.#ways.clear();
    this.#open.clear();
  }

  #roleOf({ role }: Recipe): Role | undefined {
    return this.#book.roles[role ?? -1];
  }
}
