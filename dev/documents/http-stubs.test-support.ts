import { projectOf, recipe } from './manual.test-support.ts';

export const project = projectOf([recipe('payment-stub')]);

const reliable = { errors: 0, lostAnswers: 0, lateAnswers: 0 };
const stubs = { reliable, slow: { ...reliable, latencyMs: [3_000, 8_000] }, failing: { errors: 1 } };

/** Runs a shop that sends these form bodies. Returns the output, with a line for each response. */
export async function charge(stub: keyof typeof stubs, bodies: string[]): Promise<string> {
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
    `import { atEnd, scenario, services, stub } from 'stormglass';
     const stripe = stub('./provider.ts', ${JSON.stringify(stubs[stub])});
     const shop = { run: './${name}-shop.ts', env: { NODE_OPTIONS: '--import ./redirect.ts' }, restartMs: 100 };
     const process = services({ stripe, shop }, { client: './provider-check.ts' });
     export default scenario({ name: 'shop', durationMs: 10_000, process, properties: [atEnd('nobodyPaidTwice')] });`,
  );
  return (await project.run(`replay shop --scenario ${name}.ts --seed 1 --trace`)).out;
}
