/** Gives services time to recover after the last fault. */
import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';

/** Asks once a second, and fails with the complaint after 25 s. An error or a late answer counts as no. */
export async function eventually(isWell: () => unknown, complaint: string): Promise<void> {
  let reason = '';
  const ask = async (): Promise<unknown> => isWell();
  for (let second = 0; second < 25; second += 1) {
    const wait = sleep(1_000, false);
    const answer = ask().catch((error: Error) => void (reason = `: ${error.message}`));
    if (await Promise.race([answer, wait])) return;
    await wait;
  }
  assert.fail(`${complaint} 25 s after the last fault${reason}`);
}
