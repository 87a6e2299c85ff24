import type { Handlers, Property } from '../../../properties/property.ts';

/** A property that checks nothing, for a run that only collects facts. */
export function listening(on: Handlers): Property {
  return {
    id: 'listener',
    sentence: 'It only listens.',
    assumes: [],
    mayNeverRun: true,
    needs: 'virtual-time',
    watch: () => ({ on }),
  };
}
