/** `node:v8`, with a heap that does not depend on the real one. */
import { deserialize, serialize } from 'node:v8';

export function makeV8(): object {
  const heap = { heap_size_limit: 2e9, used_heap_size: 3e7, total_heap_size: 5e7 };
  return {
    serialize,
    deserialize,
    getHeapStatistics: () => heap,
    getHeapSpaceStatistics: () => [],
    startupSnapshot: { isBuildingSnapshot: () => false },
  };
}
