import type { Handlers } from '../../property.ts';

/** The two hosts of a connection that a fault has silenced for good. */
export interface Silence {
  readonly client: number;
  readonly server: number;
  readonly connection: string;
}

/** Returns handlers that append each silenced connection to the list. */
export function collectSilences(silences: Silence[]): Handlers {
  return {
    connectionHit: ({ how, client, server, connection }) => {
      if (how === 'silenced') silences.push({ client, server, connection });
    },
  };
}
