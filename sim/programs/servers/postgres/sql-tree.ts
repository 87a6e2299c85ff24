/** The tokens of any SQL text, nested by their brackets, and without casts. */
import type { Token } from './sql.ts';
import { tokensIn } from './sql.ts';

/** A list is what stands in round or square brackets. */
export type Item = Token | readonly Item[];

/** The later words of a type, as in `timestamp with time zone`. */
const TYPE_WORDS = ['varying', 'precision', 'with', 'without', 'time', 'zone'];
/** A text, or the `E` before one. Its backslashes are kept. */
const TEXT_OR_PREFIX = /("(?:[^"]|"")*"|'(?:[^']|'')*')|\bE(?=')/gi;

export function treeOf(text: string): readonly Item[] {
  const open: Item[][] = [[]];
  for (const token of tokensIn(text.replace(TEXT_OR_PREFIX, '$1'))) {
    if (is(token, '(', '[')) {
      const group: Item[] = [];
      open.at(-1)!.push(group);
      open.push(group);
    } else if (!is(token, ')', ']')) open.at(-1)!.push(token);
    else if (open.length > 1) open.pop();
  }
  return withoutCasts(open[0]!);
}

function withoutCasts(items: readonly Item[]): readonly Item[] {
  const kept: Item[] = [];
  for (let at = 0; at < items.length; at += 1) {
    const item = items[at]!;
    if (is(item, '::')) {
      at += 1 + 2 * (namesAt(items, at + 1).length - 1);
      while (isGroup(items[at + 1]) || is(items[at + 1], ...TYPE_WORDS)) at += 1;
    } else if (!isGroup(item)) kept.push(item);
    else if (!is(kept.at(-1), 'cast')) kept.push(withoutCasts(item));
    else kept.splice(-1, 1, withoutCasts(split(item, 'as')[0]!));
  }
  return kept;
}

export function isGroup(item: Item | undefined): item is readonly Item[] {
  return Array.isArray(item);
}

/** Whether it is one of these words or signs. */
export function is(item: Item | undefined, ...texts: readonly string[]): boolean {
  if (item === undefined || isGroup(item)) return false;
  return (item.kind === 'word' || item.kind === 'sign') && texts.includes(item.text);
}

export function identifierOf(item: Item | undefined): string | undefined {
  return item !== undefined && !isGroup(item) && ['word', 'name'].includes(item.kind) ? item.text : undefined;
}

/** The parts of a name such as `public.users.id`. Each but the last is followed by a dot. */
export function namesAt(items: readonly Item[], at: number): readonly string[] {
  const name = identifierOf(items[at]);
  if (name === undefined) return [];
  return is(items[at + 1], '.') ? [name, ...namesAt(items, at + 2)] : [name];
}

export function split(
  items: readonly Item[],
  ...separators: readonly string[]
): readonly (readonly Item[])[] {
  const parts: Item[][] = [[]];
  for (const item of items)
    if (is(item, ...separators)) parts.push([]);
    else parts.at(-1)!.push(item);
  return parts;
}

/** Without the brackets around all of it. */
export function unwrapped(items: readonly Item[]): readonly Item[] {
  const [first] = items;
  return items.length === 1 && isGroup(first) ? unwrapped(first) : items;
}
