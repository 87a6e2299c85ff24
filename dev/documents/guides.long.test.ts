/** These tests take too long for `services.test.ts`. */
import { expect, test } from 'vitest';
import { project } from './guides.test-support.ts';

test('the faults of the guide hit the wallet', async () => {
  // The page shows the wallet before its fix.
  project.write('wallet.ts', project.files.get('wallet.ts')!);
  const { code, out } = await project.run('run --scenario wallet-faults.ts --seeds 2');
  project.expectPrinted('npx stormglass run --scenario wallet-faults.ts --seeds 2', out);
  expect(out).toMatch(/faults +(?=.*crash ×).*pause ×/);
  expect(code).toBe(0);
});

test('the shutdown of the guide is healthy under deployments', async () => {
  const { code, out } = await project.run('run --scenario shop-deployed.ts --seeds 2');
  expect(code, out).toBe(0);
});
