/**
 * The stubs of docs/servers/http-stubs.md answer as the page says, to a client with a fixed HTTPS address.
 */
import { expect, test } from 'vitest';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(['servers/http-stubs']);

/** Runs a shop that sends these form bodies. Returns the output, with a line for each response. */
async function charge(stub: string, bodies: string[]): Promise<string> {
  const name = `${stub}-${bodies.length}`;
  project.write(
    `${name}-shop.ts`,
    `for (const body of ${JSON.stringify(bodies)}) {
       const start = Date.now();
       const answer = await fetch('https://api.stripe.com/v1/charges', { method: 'POST', body: new URLSearchParams(body) });
       console.log(Math.floor((Date.now() - start) / 1000) + 's', answer.status, await answer.text());
     }`,
  );
  project.write(
    `${name}.ts`,
    `import { atEnd, scenario, services } from 'stormglass';
     import { ${stub} as stripe } from './provider-stubs.ts';
     const shop = { run: './${name}-shop.ts', env: { NODE_OPTIONS: '--import ./redirect.ts' }, restartMs: 100 };
     const process = services({ stripe, shop }, { client: './provider-check.ts' });
     export default scenario({ name: 'shop', durationMs: 10_000, process, properties: [atEnd('nobodyPaidTwice')] });`,
  );
  return (await project.run(`replay shop --scenario ${name}.ts --seed 1 --trace`)).out;
}

test('the stub reads a form, and declines a large amount', async () => {
  const out = await charge('reliable', ['amount=5&metadata[order]=1', 'amount=5000&metadata[order]=2']);
  expect(out).toContain('0s 200 {"id":"ch_1","amount":5}');
  expect(out).toContain('0s 402 {"error":{"type":"card_error"');
  expect(out).not.toContain('✗');
});

test('the slow stub takes seconds', async () =>
  expect(await charge('slow', ['amount=5'])).toMatch(/[3-8]s 200 /));

test('the failing stub answers with 503', async () =>
  expect(await charge('failing', ['amount=5'])).toContain('0s 503 '));

test('the check of the stub finds an order that was paid twice', async () => {
  const bodies = [7, 7, 7].map((order) => `amount=5&metadata[order]=${order}`);
  expect(await charge('reliable', bodies)).toMatch(/✗ nobodyPaidTwice[^]*1 !== 3/);
});
