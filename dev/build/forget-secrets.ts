/** Test files share a process. A secret that one has noted would switch off the caches of the next. */
import { SharedMap } from '../../sim/platform/shared-map.ts';

for (const name of [
  'env files',
  'files of variables',
  'secret variables',
  'literal credentials',
  'own files',
  'public words',
])
  new SharedMap(name).clear();
