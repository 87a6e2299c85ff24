import type { ServerDefinition } from '../definition.ts';
import { makeStubHost } from './host.ts';

export const stub: ServerDefinition = {
  name: 'stub',
  faults: { role: 'third-party' },
  makeHost: makeStubHost,
};
