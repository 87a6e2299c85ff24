/** `replay --dump 'cache:jobs:*'`: the keys, tables or requests of a built-in server that match a pattern. */
import { listData } from '../../../sim/server-data.ts';
import type { World } from '../../../sim/world.ts';

export interface DataPattern {
  readonly host: number;
  /** `*` stands for any text, and `?` for one character. */
  readonly pattern: string;
}

export interface FoundData extends DataPattern {
  /** Null if no built-in server runs on the host. */
  readonly rows: readonly string[] | null;
  /** The first few names that do not match. */
  readonly others: readonly string[];
}

const OTHERS_MAX = 5;

export function findData({ host, pattern }: DataPattern, world: World): FoundData {
  const source = pattern
    .replaceAll(/[\\^$.|+()[\]{}]/g, '\\$&')
    .replaceAll('?', '.')
    .replaceAll(/\*+/g, '.*');
  const wanted = new RegExp(`^${source}$`, 's');
  const others = new Set<string>();
  const rows = listData(world, host, (name) => {
    if (wanted.test(name)) return true;
    if (others.size < OTHERS_MAX) others.add(name);
    return false;
  });
  return { host, pattern, rows, others: [...others] };
}
