import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { certifiedId } from '../../../core/host/tls/credentials.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { tlsFilesOf } from '../../../dev/machines/served.ts';
import type { ArgumentsOf } from '../commands.ts';
import { certs } from './certs.ts';

let dir = '';
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'stormglass-certs-'))));
afterEach(() => rmSync(dir, { recursive: true, force: true }));

function run(args: Partial<ArgumentsOf<'certs'>> = {}): string {
  const lines: string[] = [];
  const outlet = { say: (said: readonly string[]) => lines.push(...said) } as unknown as Outlet;
  certs({ dir, ...args } as ArgumentsOf<'certs'>, outlet);
  return lines.join('\n');
}

const textOf = (name: string): string => readFileSync(join(dir, name), 'utf8');

test('makes an authority and five certificates, and only their owner can read the keys', () => {
  expect(run()).toMatch(/operator-admin.{pem,key} +stormglass:\/\/stormglass\/operator\/admin/);
  const keys = readdirSync(dir).filter((name) => name.endsWith('.key'));
  expect(keys.map((name) => statSync(join(dir, name)).mode & 0o777)).toEqual(Array(6).fill(0o600));
  expect(certifiedId(tlsFilesOf(dir, 'replica-2'), 'stormglass')).toBe(2);
});

test('adds certificates with the same authority, and replaces one only if asked to', () => {
  const cluster = `it's "a", b/ü`;
  run({ cluster });
  const [authority, first] = [textOf('ca.pem'), textOf('replica-0.pem')];
  expect(() => run()).toThrow('has an authority already');
  expect(() => run({ replica: '3,0' })).toThrow('replica-0.pem exists already');
  run({ replica: '3,0', cluster, renew: true });
  expect(textOf('ca.pem')).toBe(authority);
  expect(textOf('replica-0.pem')).not.toBe(first);
  expect(certifiedId(tlsFilesOf(dir, 'replica-3'), cluster)).toBe(3);
});

test('makes no second authority where the key of the first is missing', () => {
  run();
  rmSync(join(dir, 'ca.key'));
  expect(() => run({ client: 'web' })).toThrow('ca.key cannot be read (ENOENT)');
});

test.each([{ replica: 'one' }, { replica: '01' }, { client: '../a' }, { operator: '' }, { days: '0' }])(
  'refuses %o, and writes nothing',
  (args) => {
    expect(() => run(args)).toThrow(`--${Object.keys(args)[0]} takes`);
    expect(readdirSync(dir)).toEqual([]);
  },
);
