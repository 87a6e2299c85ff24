/** A full pool is placed at the caller that left its transaction, and not in the repository. */
import { inTransaction } from './database.mjs';
import { findTariff, saveFee } from './repository.mjs';
import { isMended, serve } from './serve.mjs';

function bill(id) {
  return inTransaction(async (db) => {
    const cents = await findTariff(isMended ? db : undefined); // found
    await saveFee(id, cents, db);
  });
}

serve({ add: ({ id }) => bill(id) });
