import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { campaign } from '../../../reports/result/campaign.test-support.ts';
import { openCheckout } from './checkout.ts';

test('a fingerprint follows the line that its text names', () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-checkout-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const scenario = { ...campaign([]).scenarios[0]!, folders: [folder] };
  const fingerprintAt = (line: number, code: string): string => {
    writeFileSync(join(folder, 'shop.ts'), code);
    return openCheckout().fingerprintOf(scenario, [`shop.ts:${line} orders`]);
  };
  const before = fingerprintAt(1, 'pay();\n');
  expect(fingerprintAt(2, 'refund();\npay();\n')).toBe(before);
  expect(fingerprintAt(1, 'refund();\npay();\n')).not.toBe(before);
  expect(openCheckout().textAt(join(folder, 'shop.ts'), 2)).toBe('pay();');
});
