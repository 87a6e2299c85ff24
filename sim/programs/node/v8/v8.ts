/** `node:v8`, with a heap that does not depend on the real one. */
import { deserialize, getHeapStatistics, serialize } from 'node:v8';
import { fixedLike } from '../../program/statistics.ts';

const [LIMIT, SIZE, USED] = [2e9, 5e7, 3e7];

export function makeV8(): object {
  const heap = { heap_size_limit: LIMIT, total_heap_size: SIZE, used_heap_size: USED };
  return {
    serialize,
    deserialize,
    getHeapStatistics: () => fixedLike(getHeapStatistics(), { ...heap, total_available_size: LIMIT - USED }),
    getHeapSpaceStatistics: () => [
      {
        space_name: 'old_space',
        space_size: SIZE,
        space_used_size: USED,
        space_available_size: SIZE - USED,
        physical_space_size: SIZE,
      },
    ],
    startupSnapshot: { isBuildingSnapshot: () => false },
  };
}
