/** All commands by their names. */
import type { Commands } from '../command.ts';
import { unsupported } from '../unsupported.ts';
import { bits } from './bits.ts';
import { clients } from './clients.ts';
import { connection } from './connection.ts';
import { debugging } from './debug.ts';
import { hashes } from './hashes.ts';
import { keys } from './keys.ts';
import { lists } from './lists.ts';
import { persistence } from './persistence.ts';
import { publishing } from './publishing.ts';
import { replication } from './replication.ts';
import { scripting } from './scripting.ts';
import { server } from './server.ts';
import { sets } from './sets.ts';
import { sortedCombinations } from './sorted-combinations.ts';
import { sortedSets } from './sorted-sets.ts';
import { streamDeliveries } from './stream-deliveries.ts';
import { streamGroups } from './stream-groups.ts';
import { streams } from './streams.ts';
import { strings } from './strings.ts';
import { transactions } from './transactions.ts';

export const commands: Commands = {
  ...unsupported,
  ...connection,
  ...clients,
  ...server,
  ...persistence,
  ...replication,
  ...debugging,
  ...keys,
  ...transactions,
  ...publishing,
  ...scripting,
  ...strings,
  ...bits,
  ...hashes,
  ...lists,
  ...sets,
  ...sortedSets,
  ...sortedCombinations,
  ...streams,
  ...streamGroups,
  ...streamDeliveries,
};
