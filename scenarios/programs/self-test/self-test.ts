/** Runs the program of the self-test. */
import { CannotRun } from '../../../sim/cannot-run.ts';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { scenario } from '../scenario.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { services } from '../services/services.ts';

/**
 * The same on every supported Node. A change of the kernel may change it: `self-test.test.ts` then prints the
 * new one.
 */
const HASH = 'd5466b85735e';

/** @returns what went wrong, without a full stop; null if nothing did */
export async function selfTest(): Promise<string | null> {
  const process = services({ server: serverProgram('self-test') });
  const world = scenario({ name: 'self-test', durationMs: 70_000, properties: [], process });
  let lastLine = '';
  const listener = { printed: ({ text }: { readonly text?: unknown }) => void (lastLine = String(text)) };
  try {
    const { findings, hash } = await inMacrotask(() => runSeed(world, 1, { listener, withTimeline: false }));
    if (lastLine !== 'passed') return findings[0]?.message.replace(/\.$/, '') ?? 'its program did not end';
    return hash === HASH ? null : `its run has the hash ${hash}, not ${HASH}`;
  } catch (error) {
    return (error instanceof CannotRun ? error.reason : (error as Error).message).replace(/\.$/, '');
  }
}
