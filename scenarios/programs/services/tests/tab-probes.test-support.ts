/** Runs the functions of `_testdata/tab-probes.mjs` in Chromium and in a simulated tab. */
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { chromiumPath } from '../../../engine/page/chromium.test-support.ts';
import { calls, exactly, inMacrotask, runSeed, scenario, services } from '../../../backends/index.ts';

/** The name of an exported function, or something that happens to the tab. */
export type Step = string | { readonly does: 'disconnect' | 'connect' | 'reload' | 'crash' };
type Seen = { [probe: string]: unknown };

const from = join(import.meta.dirname, '_testdata');
/** Each step gets this much virtual time. */
const STEP_MS = 100_000;

export async function seenInChromium(steps: readonly Step[]): Promise<Seen> {
  const file = pathToFileURL(join(from, 'tab-server.mjs')).href;
  const { server } = (await import(file)) as { server: Server };
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const browser = await chromium.launch({ executablePath: chromiumPath()! });
  onTestFinished(async () => {
    await browser.close();
    server.close().closeAllConnections();
  });
  const context = await browser.newContext();
  await context.addInitScript('globalThis.SERVER = location.origin');
  const openTab = async () => {
    const page = await context.newPage();
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    const devtools = await context.newCDPSession(page);
    await devtools.send('Network.enable');
    const setOffline = async (offline: boolean) => {
      // With a latency, Chromium is online even on a machine that has only loopback.
      const conditions = { offline, latency: 1, downloadThroughput: -1, uploadThroughput: -1 };
      await devtools.send('Network.emulateNetworkConditions', conditions);
      await page.waitForFunction(`navigator.onLine === ${!offline}`);
    };
    return { page, setOffline };
  };
  let tab = await openTab();
  const seen: Seen = {};
  for (const step of steps) {
    if (typeof step === 'string') {
      if (step === 'first') await tab.setOffline(false);
      const text = await tab.page.evaluate<string>(`import('/tab-probes.mjs').then((all) => all.${step}())`);
      Object.assign(seen, JSON.parse(text));
    } else if (step.does === 'reload') await tab.page.reload();
    else if (step.does === 'crash') tab = await tab.page.close().then(openTab);
    else await tab.setOffline(step.does === 'disconnect');
  }
  return seen;
}

export async function seenInTab(steps: readonly Step[]): Promise<Seen> {
  const server = { run: './tab-server.mjs', env: { PORT: '80' } };
  const process = services({ server }, { from, client: { run: './tab-probes.mjs', browser: true } });
  const timed = steps.map((step, i) => ({ step, atMs: 1_000 + i * STEP_MS }));
  const faultOf = {
    disconnect: { fault: 'isolated', forMs: 2 * STEP_MS },
    connect: undefined,
    reload: { fault: 'tab-reload', forMs: 100 },
    crash: { fault: 'client-crash', forMs: 100 },
  };
  const run = exactly(scenario({ name: 'probes', process, workload: calls({ first: {} }), properties: [] }), {
    servers: 1,
    untilMs: (steps.length + 1) * STEP_MS,
    operations: timed.flatMap(({ step: f, atMs }) =>
      typeof f === 'string' ? { atMs, client: 'client-1', op: { f } } : [],
    ),
    faults: timed.flatMap(({ step, atMs }) => {
      const fault = typeof step === 'string' ? undefined : faultOf[step.does];
      return fault === undefined ? [] : { ...fault, atMs, hosts: ['client-1'] };
    }),
  });
  const seen: Seen = {};
  const completed = (call: object): void =>
    void Object.assign(seen, JSON.parse(String((call as Seen)['value'])));
  const { findings } = await inMacrotask(() => runSeed(run, 1, { listener: { completed } }));
  return findings.length === 0 ? seen : { ...seen, findings: findings.map(({ message }) => message) };
}
