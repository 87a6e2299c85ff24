import { expect, test } from 'vitest';
import { learningOf } from './learn.test-support.ts';
import { serverWith, signUp, storing, tokenLogin } from './programs.test-support.ts';

test('the summary names a rate limit that keeps a write from working again', async () => {
  const { causes, summary } = await learningOf({
    server: serverWith(`
      const times = [];
      app.use((req, res, next) => {
        if (times.filter((ms) => Date.now() - ms < 60_000).length >= 4) return refuse(res, 429, 'Slow down');
        times.push(Date.now());
        next();
      });
      ${tokenLogin}${signUp}${storing('/notes', 'member')}`),
  });
  expect(causes['POST /notes']).toBe('limit');
  expect(summary).toMatch(/A rate limit refused these[^]*429 Slow down[^]*Raise the rate limit/);
});
