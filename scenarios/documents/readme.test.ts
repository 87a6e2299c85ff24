/**
 * The code blocks of README.md and docs/, written to the files of a project that uses the built package, type-check, run, and print what the documents show.
 * `npm test` builds first.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Options } from 'yargs';
import { commands } from '../cli/commands.ts';
import { typeProblems } from './type-check.test-support.ts';
import type { Ran } from '../cli/installed-package.test-support.ts';
import { installPackage, root, runCommand, runNode } from '../cli/installed-package.test-support.ts';

const vitest = join(root, 'node_modules/vitest/vitest.mjs');
const pages = readdirSync(join(root, 'docs'))
  .filter((name) => name.endsWith('.md'))
  .sort();
const paths = ['README.md', ...pages.map((page) => `docs/${page}`)];
const documents = paths.map((path) => readFileSync(join(root, path), 'utf8')).join('\n');
let folder = '';

/** Code blocks by the file name in their first line, such as `// kv.ts`. */
const files = new Map(
  [...documents.matchAll(/^```(?:ts|js)\n\/\/ (\S+)[^\n]*\n([\s\S]*?)^```$/gm)].map(([, name, text]) => [
    name as string,
    text as string,
  ]),
);

/** The headings of a page, as links name them. */
function headingsOf(page: string): readonly string[] {
  return [...page.matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\p{L}\d\s-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

/** The output that the documents show for a command. */
function captureOf(command: string): string {
  const start = documents.indexOf(`<!-- capture: ${command} -->`);
  if (start < 0) throw new Error(`the documents show no capture of: ${command}`);
  const from = documents.indexOf('```text\n', start) + '```text\n'.length;
  return documents.slice(from, documents.indexOf('```', from));
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-readme-'));
  installPackage(folder, 'vitest', 'express', 'ioredis', '@types', '@grpc');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n');
  // The configuration names a folder that this project does not have.
  for (const [name, text] of files) if (!name.endsWith('.js')) writeFileSync(join(folder, name), text);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Standard output and standard error together, as a terminal shows them. */
const shown = ({ code, out, err }: Ran): { code: number | null; out: string } => ({ code, out: out + err });
const stormglass = async (...words: readonly string[]): Promise<{ code: number | null; out: string }> =>
  shown(await runCommand(folder, words));

describe('README.md and docs/', () => {
  test('the README links to every page of docs/, and links between documents work', () => {
    for (const page of pages)
      expect(readFileSync(join(root, 'README.md'), 'utf8')).toContain(`](docs/${page})`);
    for (const path of paths) {
      const links = readFileSync(join(root, path), 'utf8').matchAll(
        /\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g,
      );
      for (const [, target, heading] of links) {
        const file = target === '' ? join(root, path) : join(root, dirname(path), target as string);
        expect(existsSync(file), `${path} → ${target}`).toBe(true);
        if (heading !== undefined)
          expect(headingsOf(readFileSync(file, 'utf8')), `${path} → ${target}`).toContain(heading);
      }
    }
  });

  test('the page of the command line lists every option of run, replay and check', () => {
    const page = readFileSync(join(root, 'docs/command-line.md'), 'utf8');
    for (const name of ['run', 'replay', 'check'] as const) {
      const [, table] = new RegExp(`\\| option of \`${name}\`.*\\n((?:\\|.*\\n)+)`).exec(page)!;
      for (const [option, { hidden }] of Object.entries<Options>(commands[name].options)) {
        const isWord = commands[name].words.includes(option);
        if (hidden !== true && !isWord) expect(table, name).toMatch(new RegExp(`--(no-)?${option}\\b`));
      }
    }
  });

  test('its code type-checks under strict flags', () => {
    const sources = [...files.keys()].filter((name) => name.endsWith('.ts'));
    expect(sources.sort()).toEqual([
      'bank-api.ts',
      'bank-server.ts',
      'box-office.ts',
      'bully.ts',
      'early-acks.ts',
      'failover.ts',
      'figure-8.ts',
      'hall.ts',
      'invoices.ts',
      'kv.test.ts',
      'kv.ts',
      'one-step.ts',
      'payer.ts',
      'payout-job.ts',
      'payouts-client.ts',
      'payouts-scenario.ts',
      'payouts.ts',
      'seats.test.ts',
      'tickets.ts',
      'two-leaders.ts',
      'visitors.ts',
      'wallet-client.ts',
      'wallet-scenario.ts',
      'wallet.ts',
    ]);
    const written = sources.map((name) => join(folder, name));
    // Projects for Node have its types.
    const node = { types: ['node'], typeRoots: [join(root, 'node_modules/@types')] };
    expect(typeProblems(written, { allowImportingTsExtensions: true, ...node })).toEqual([]);
  });

  test('the protocol in twenty lines prints the violation that the page shows', async () => {
    const command = ['run', '--scenario', 'bully.ts', '--seeds', '20'];
    const { code, out } = await stormglass(...command);
    const shown = captureOf(`npx stormglass ${command.join(' ')}`);
    const format = (text: string): string =>
      text.slice(text.indexOf('✗ one-leader'), text.indexOf('  in force'));
    expect(format(shown)).toContain('and so does n');
    expect(format(out)).toBe(format(shown));
    expect(code).toBe(1);
  });

  test('the service with a race prints the violation that the page shows', async () => {
    const command = ['run', '--scenario', 'wallet-scenario.ts', '--seeds', '20', '--fail-fast'];
    // How far the search for a smaller run comes in its time depends on the machine.
    const { code, out } = await stormglass(...command, '--workers', '1', '--no-shrink');
    // The first failing seed and its figures may change with the package.
    const format = (text: string): string =>
      text
        .slice(text.indexOf('✗ balanceIsNotNegative'), text.indexOf('  story '))
        .replace(/ {2}This is the smallest run[^]*?\n\n/, '')
        .replaceAll(/\(\S*\/(?=wallet-client)/g, '(')
        .replaceAll(/\d[\d.,]*/g, 'N');
    const shown = captureOf('npx stormglass run --scenario wallet-scenario.ts --seeds 20');
    expect(format(shown)).toContain('the balance is -N');
    expect(format(out)).toBe(format(shown));
    expect(code).toBe(1);
  });

  test('a failover loses a lock as the page shows, and the hall that has the last word prevents the harm', async () => {
    const command = ['run', '--scenario', 'failover.ts', '--seeds', '20', '--fail-fast', '--workers', '1'];
    const { out } = await stormglass(...command, '--no-shrink');
    // The first failing seed and its figures may change with the packages.
    const shown = captureOf('npx stormglass run --scenario failover.ts --seeds 20');
    for (const text of [shown, out]) {
      const words = text.replaceAll(/\s+/g, ' ');
      expect(words).toMatch(/seat \d+ was sold twice/);
      expect(words).toMatch(
        /(redis|replica) had given this lock already, and (redis|replica) did not know of it/,
      );
    }
    const [refusal] = /^ *if \(request.method === 'POST' && .*$/m.exec(documents)!;
    const believing = /^ *if \(request.method === 'POST'\) tickets.*$/m;
    writeFileSync(join(folder, 'hall.ts'), files.get('hall.ts')!.replace(believing, refusal));
    const mended = await stormglass('run', '--scenario', 'failover.ts', '--seeds', '7', '--workers', '1');
    expect(mended.out).toContain('All held: 7 runs');
  });

  test('a gRPC service loses an answer as the page shows, and the bank that remembers invoices holds', async () => {
    const [, proto] = /<!-- file: bank\.proto -->\n\n```text\n([\s\S]*?)```/.exec(documents)!;
    writeFileSync(join(folder, 'bank.proto'), proto as string);
    const command = ['run', '--scenario', 'invoices.ts', '--workers', '1', '--no-shrink', '--seeds'];
    const { out } = await stormglass(...command, '1');
    const story = (text: string): string => text.slice(text.indexOf('  story '), text.indexOf('  Replay:'));
    const shown = story(captureOf('npx stormglass run --scenario invoices.ts --seeds 10'));
    expect(shown).toContain('The network failed');
    expect(story(out)).toBe(shown);
    const [mend] = /^if \(!payments\.some.*$/m.exec(documents)!;
    const server = files.get('bank-server.ts')!.replace('payments.push(request);', mend);
    writeFileSync(join(folder, 'bank-server.ts'), server);
    expect((await stormglass(...command, '5')).out).toContain('All held: 5 runs');
  });

  test('a killed child process pays twice as the page shows, and the job that looks first holds', async () => {
    const command = ['run', '--scenario', 'payouts-scenario.ts', '--workers', '1', '--seeds'];
    const { out } = await stormglass(...command, '1');
    expect(out).toContain(captureOf('npx stormglass run --scenario payouts-scenario.ts --seeds 20'));
    const again = await stormglass('replay', 'stormglass-out/payouts-1.shrunk.json');
    expect(again.out).toContain('lost its child process');
    const [mend] = /^if \(!readFileSync\('\/data\/paid'[^;]*;/m.exec(documents)!;
    const job = files.get('payout-job.ts')!.replace(/appendFileSync\(.*;/, () => mend);
    writeFileSync(join(folder, 'payout-job.ts'), job);
    expect((await stormglass(...command, '5')).out).toContain('All held: 5 runs');
  });

  test('the scenario of the built-in Raft holds, and reaches what it names', async () => {
    // Coverage is judged after fewer seeds, which takes less time.
    const soon = files.get('kv.ts')!.replace('minSeeds: 50', 'minSeeds: 20');
    writeFileSync(join(folder, 'kv-soon.ts'), soon);
    const words = ['run', '--scenario', 'kv-soon.ts', '--seeds', '20'];
    const { code, out } = await stormglass(...words, '--workers', '1');
    expect(out).toContain('All held: 20 runs');
    expect(code).toBe(0);
  });

  test('under Vitest, the test of the scenario passes, and the recorded history fails as the page shows', () => {
    const words = [vitest, 'run', '--testTimeout=120000', '--root', folder, 'kv.test.ts', 'seats.test.ts'];
    const { code, out } = shown(runNode(folder, words, { ...process.env, NO_COLOR: '1' }));
    expect(out).toMatch(/Tests\s+1 failed \| 1 passed/);
    // Real time differs between runs, and with it the unit and the width of the column.
    const format = (text: string): string =>
      text
        .slice(text.indexOf('LinearizabilityError: '), text.indexOf('in `result`.'))
        .replaceAll(/\d+\.\d+(–\d+\.\d+)? m?s */g, 'T ');
    const capture = format(captureOf('npx vitest run seats.test.ts'));
    expect(capture).toContain('Property failed after 2 operations: linearizable-seats');
    expect(format(out)).toBe(capture);
    expect(code).toBe(1);
  });

  test('the property of the page catches the mistake of the page, and its repro replays', async () => {
    const command = ['run', '--scenario', 'early-acks.ts', '--seeds', '60', '--fail-fast'];
    const { code, out } = await stormglass(...command, '--workers', '1');
    expect(captureOf(`npx stormglass ${command.join(' ')}`)).toContain(
      '✗ committed-durable — early-acks, seed 1,',
    );
    expect(out).toContain('✗ committed-durable — early-acks, seed 1,');
    expect(code).toBe(1);
    const again = await stormglass('replay', 'stormglass-out/early-acks-1.json');
    expect(again.out).toMatch(/^Same run: /);
    expect(again.code).toBe(1);
  });

  test('check prints the verdict that the page shows, with its model and history', async () => {
    const [, history] = /<!-- file: tickets\.jsonl -->\n\n```text\n([\s\S]*?)```/.exec(documents)!;
    writeFileSync(join(folder, 'tickets.jsonl'), history as string);
    const command = ['check', 'tickets.jsonl', '--model', 'tickets.ts'];
    const { code, out } = await stormglass(...command);
    const [, ...shown] = captureOf(`npx stormglass ${command.join(' ')}`).split('\n');
    const timeless = (text: string): string => text.replace(/ {2}cost .*/, '');
    expect(timeless(out)).toBe(timeless(shown.join('\n')));
    expect(code).toBe(1);
  });

  test('a change of the members in one step loses an entry as the page shows', async () => {
    const command = ['run', '--scenario', 'one-step.ts', '--seed', '17'];
    const { out } = await stormglass(...command);
    const shown = captureOf(`npx stormglass ${command.join(' ')}`);
    expect(shown).toContain('by a majority of n0, n1, n2');
    expect(out).toContain(shown);
  });

  test('the configuration of the page works', async () => {
    mkdirSync(join(folder, 'scenarios'));
    writeFileSync(join(folder, 'scenarios/bully.ts'), files.get('bully.ts') as string);
    writeFileSync(join(folder, 'stormglass.config.js'), files.get('stormglass.config.js') as string);
    expect((await stormglass('list')).out.trimStart()).toMatch(/^bully/);
  });
});
