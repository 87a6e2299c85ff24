/** The possible names of a project's configuration, in order of priority. */
export const configNames = ['js', 'mjs', 'ts', 'cjs', 'mts', 'cts'].map(
  (ending) => `stormglass.config.${ending}`,
);
