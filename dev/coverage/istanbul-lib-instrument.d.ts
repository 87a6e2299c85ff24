/** The package has no types, and those of DefinitelyTyped describe its version 1. */
declare module 'istanbul-lib-instrument' {
  import type { FileCoverageData } from 'istanbul-lib-coverage';

  export function createInstrumenter(options: {
    readonly esModules: boolean;
    readonly parserPlugins: readonly string[];
    readonly coverageGlobalScope: string;
    readonly coverageGlobalScopeFunc: boolean;
  }): {
    instrumentSync(source: string, file: string): string;
    lastFileCoverage(): FileCoverageData;
  };
}
