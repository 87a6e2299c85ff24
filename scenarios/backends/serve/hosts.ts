/** The hosts of the scenario. */
export const founders: readonly string[] = ['replica-1:7000', 'replica-2:7000', 'replica-3:7000'];
/** This replica waits until it takes the place of the first founder. */
export const spare = 'spare:7000';
export const clientCount = 3;
