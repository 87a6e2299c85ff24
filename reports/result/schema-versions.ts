/**
 * Numbers of the schemas of the documents that are written. Whoever raises one adds a step to
 * `reports/migrations/`. They stand apart from the schemas, which only readers load.
 */

/** The schema of repro files. Raise it if an older reader would misunderstand a file. */
export const reproSchemaVersion = 2;

/** The schema of a campaign's result. Raise it if a field changes its meaning or is removed. */
export const resultSchemaVersion = 7;
