import { expect, test } from 'vitest';
import { expectSameAsNode } from '../same-as-node.test-support.ts';
import { withOwnImports } from './dynamic-imports.ts';

const mentions = [
  "exports.hint = 'use import(x)';",
  "/** @type {import('x').Y} */ // import(x)",
  'const hint = `import(${1})`, pattern = /import(x)/;',
  'const loader = { import(x) {} }; loader.import(1); loader?.import(2);',
  'class Loader { static async import(x = (1))\n{} #import() {} }',
].join('\n');

test('a file that only mentions the word stays as it is', () => {
  expect(withOwnImports(mentions)).toBe(mentions);
});

test('next to a real import, the mentions stay as they are', () => {
  const changed = withOwnImports(`${mentions}\nimport('x');\n${mentions}`).split('\n');
  expect(changed.splice(6, 1)[0]).toContain('jitiImport');
  expect(changed.join('\n')).toBe(`${mentions}\n${mentions}`);
});

test('CommonJS imports as on Node, wherever the call stands', async () => {
  const program = `const glob = '/* *'
    import('./a.mjs').then(async ({ name }) => {
      console.log(name, \`\${(await import /* later */ (\`./\${name}.mjs\`)).name}\`);
      if (await import((await import('./a.mjs')).next, {})) { console.log('nested */'); }
      await import({ toString() { throw new Error('no text'); } }).catch(({ message }) => console.log(message));
    })`;
  const module = "export const name = 'a', next = 'node:path';";
  await expectSameAsNode({ 'program.cjs': program, 'a.mjs': module }, 'program.cjs');
});
