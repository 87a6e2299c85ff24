// The child makes a payout by appending its id to a file.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

process.on('message', async (id: string) => {
  fs.appendFileSync('/data/paid', `${id}\n`);
  await sleep(20); // Writes the receipt.
  process.send!(id);
});
