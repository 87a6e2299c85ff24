/** What `postgres()` and `init app` both must know about a schema of Prisma. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const ENGINE = '@prisma/schema-engine-wasm';
/* Prisma 7 refuses a `url` in the schema, and the older ones demand it. These are of 6.19 and 7.10. */
const UP_TO_6 = '7.1.1-3.c2990dca591cba766e3b7ef5d9e8a84796e47ab7';
const FROM_7 = '8.1.0-1.d1b3f377ca835d73fd50954a5e22128b9ebdd6b8';

/** The text between the braces of each such block, without comments. */
export function blocksIn(schema: string, kind: string): { readonly name: string; readonly body: string }[] {
  const plain = schema.replace(/("(?:[^"\\\n]|\\.)*")|\/\/.*|\/\*[^]*?\*\//g, '$1');
  const block = new RegExp(String.raw`^\s*${kind}\s+(\S+?)\s*\{([^]*?)\}\s*$`, 'gm');
  return [...plain.matchAll(block)].map(([, name = '', body = '']) => ({ name, body }));
}

export function settingIn(body: string, name: string): string | undefined {
  return new RegExp(String.raw`\b${name}\s*=\s*"(.*?)"`).exec(body)?.[1];
}

export function providerIn(schema: string): string | undefined {
  const provider = settingIn(blocksIn(schema, 'datasource')[0]?.body ?? '', 'provider');
  return provider === 'postgres' ? 'postgresql' : provider;
}

/** The folder of the package that makes tables from the schema at this path. */
export function findSchemaEngine(path: string): string | undefined {
  return findAbove(path, ENGINE);
}

/** As `name@version`. @param wanted the version of the client, if none is installed */
export function schemaEngineFor(path: string, wanted = ''): string {
  const client = findAbove(path, '@prisma/client');
  const manifest = client === undefined ? '{}' : readFileSync(join(client, 'package.json'), 'utf8');
  const { version = wanted } = JSON.parse(manifest) as { readonly version?: string };
  return `${ENGINE}@${Number(/\d+/.exec(version)) >= 7 ? FROM_7 : UP_TO_6}`;
}

function findAbove(path: string, name: string): string | undefined {
  const folder = join(path, 'node_modules', name);
  if (existsSync(join(folder, 'package.json'))) return folder;
  return path === dirname(path) ? undefined : findAbove(dirname(path), name);
}
