/**
 * Follows the example of `init services` in the current folder, where the package, express and ioredis are
 * installed: found, replayed, mended. It needs no shell, so it runs on every system. Its last line is the
 * hash of seed 1.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

const main = 'node_modules/stormglass/dist/scenarios/cli/main.js';
const repro = 'stormglass-out/payments-1.json';
const shop = 'stormglass/shop.ts';

/** Runs a command that must end with an exit code and print some texts. */
function must(code, texts, ...words) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...words], { encoding: 'utf8' });
  const missing = texts.filter((text) => !stdout.includes(text));
  console.log(`$ stormglass ${words.join(' ')}\n${stdout}${stderr}`);
  if (status !== code) throw new Error(`The exit code is ${status}, not ${code}.`);
  if (missing.length > 0) throw new Error(`It does not print: ${missing.join(', ')}`);
}

must(0, ['npx stormglass run'], 'init', 'services');
const told = [
  'was charged twice',
  '  stormglass/customer.ts:14\n',
  '> 14 | ',
  '(shop.ts:14',
  `replay ${repro}`,
];
must(1, told, 'run', '--seeds', '2', '--workers', '2', '--no-shrink');
must(1, ['Same run:'], 'replay', repro);
const text = readFileSync(shop, 'utf8');
writeFileSync(shop, text.replace('body: id }', "body: id, headers: { 'idempotency-key': id } }"));
must(0, ['Passed:'], 'run', '--seed', '1');
writeFileSync(shop, text);
console.log(JSON.parse(readFileSync(repro, 'utf8')).hash);
