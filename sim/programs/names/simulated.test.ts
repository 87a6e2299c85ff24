import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import { modules } from './modules.ts';
import { verdictsOf } from './verdicts.ts';

const real = createRequire(import.meta.url);

/** A call of these would end the program, or start another one. Their own tests call them. */
const notCalled =
  /^(child_process|cluster|process\.(abort|exit|kill|reallyExit|dlopen|binding)|worker_threads\.Worker|module\.register)/;

const simulated = (module: string): string[] =>
  [...verdictsOf(module)]
    .filter(([name, { kind }]) => kind === 'simulated' && !name.startsWith('_'))
    .map(([name]) => name);

test.each(Object.keys(modules).filter((module) => !module.startsWith('_') && simulated(module).length > 0))(
  'each name of node:%s that is listed as simulated is there, and can be called',
  async (module) => {
    const exports = real(`node:${module}`) as Record<string, unknown>;
    const names = simulated(module)
      .filter((name) => exports[name] !== undefined)
      .map((name) => [name, typeof exports[name] === 'function' && !notCalled.test(`${module}.${name}`)]);
    // Most of these arguments are wrong. But if a call reaches a binding that we lack, the run ends.
    const { lines } = await runProgram(
      `const fs = require('node:fs');
    const own = require('node:${module}');
    const missing = [];
    process.on('uncaughtException', () => {});
    for (const [name, isCalled] of ${JSON.stringify(names)}) {
      if (own[name] === undefined) missing.push(name);
      if (!isCalled) continue;
      fs.writeFileSync('/tmp/a', 'text');
      const file = fs.openSync('/tmp/a', 'r+');
      for (const args of [[], ['/tmp/a'], ['/tmp/a', '/tmp/b'], ['/tmp/a', 0, 0], [file], [file, 0, 0], [{}]])
        for (const last of [[], [() => {}]])
          try { /^[A-Z]/.test(name) ? new own[name](...args, ...last) : own[name](...args, ...last); } catch {}
    }
    console.log('missing:', missing.join());`,
      { file: 'program.cjs', durationMs: 200 },
    );
    expect(lines.map((line) => line.trim())).toContain('missing:');
  },
);
