export const expensiveTests: readonly string[];
export const alwaysTested: readonly string[];
export const tiers: {
  readonly [tier in 'test' | 'test:integration' | 'test:long']: (file: string) => boolean;
};
