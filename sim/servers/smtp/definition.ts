import type { ServerDefinition } from '../definition.ts';

export const smtp: ServerDefinition = {
  name: 'smtp',
  faults: { role: 'third-party' },
};
