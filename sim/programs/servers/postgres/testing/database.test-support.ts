import type { Host } from '../../../harness.test-support.ts';
import { attachServer, serverProgram } from '../../index.ts';
import { prepare } from '../package.ts';
import type { Settings } from '../settings.ts';

/** A host with PostgreSQL, for `runHosts`. @param schema the SQL for its new database */
export function database(schema: string | readonly string[] = '', settings: Settings = {}): Host {
  prepare();
  return {
    file: serverProgram('postgres'),
    prepare: attachServer,
    env: {
      SCHEMA: JSON.stringify([schema].flat().map((text) => ({ text, file: 'schema.sql' }))),
      SETTINGS: JSON.stringify(settings),
    },
  };
}
