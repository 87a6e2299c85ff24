/** What `postgres()` and `init app` both must know about a schema of Prisma. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { findUp } from '../../../sim/platform/real-paths.ts';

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
  const manifest = findUp(path, `node_modules/${ENGINE}/package.json`);
  return manifest === undefined ? undefined : dirname(manifest);
}

/** As `name@version`. @param wanted the version of the client, if none is installed */
export function schemaEngineFor(path: string, wanted = ''): string {
  const client = findUp(path, 'node_modules/@prisma/client/package.json');
  const manifest = client === undefined ? '{}' : readFileSync(client, 'utf8');
  const { version = wanted } = JSON.parse(manifest) as { readonly version?: string };
  return `${ENGINE}@${Number(/\d+/.exec(version)) >= 7 ? FROM_7 : UP_TO_6}`;
}
