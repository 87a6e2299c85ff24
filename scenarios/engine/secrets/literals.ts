/**
 * Credentials that are written in the user's own files, such as the token that a client sends. Once the code
 * or a run has shown one in a header, it is masked in all texts, and a repro finds it in its file again. A
 * credential that is in no file was made during the run, and is masked only in its header.
 */
import { createHash } from 'node:crypto';
import { readEnvText } from '../../../sim/platform/env-files.ts';
import { unrecorded } from '../../../sim/platform/real-reads.ts';
import { SharedMap } from '../../../sim/platform/shared-map.ts';
import { credentialsInCode, type Credential } from './headers.ts';
import { isOpaque } from './parts.ts';

/** The files of the scenarios that were loaded, and of their programs. */
export const ownFiles = new SharedMap<true>('own files');

/** The texts of the credentials, by their places: `client.ts#AUTHORIZATION-24-3fa2c1d0`. */
export const literals = new SharedMap<string>('literal credentials');

/** A length and a digest, unlike an offset, still find the text after its file was edited. */
const place = /^(.*)#(\w+)-(\d+)-([\da-f]{8})$/s;

let sources: (readonly [file: string, text: string])[] = [];

/** Notes the credentials that their code shows, so that the first report of a run has none of them either. */
export function noteOwnSources(files: readonly string[]): void {
  for (const file of files) ownFiles.set(file, true);
  noteCredentials(credentialsInCode(ownSources().map(([, text]) => text)));
}

/** Notes those that are written in one of `ownFiles`. */
export function noteCredentials(credentials: readonly Credential[]): void {
  if (credentials.length === 0) return;
  const known = new Set(literals.all.values());
  for (const { name, text } of credentials.flatMap((one) => [one, ...passwordOf(one)])) {
    if (known.has(text) || !isOpaque(text)) continue;
    known.add(text);
    const [file] = ownSources().find(([, source]) => source.includes(text)) ?? [];
    if (file !== undefined) noteLiteral(file, name, text);
  }
}

export function noteLiteral(file: string, name: string, text: string): void {
  literals.set(`${file}#${name}-${text.length}-${digestOf(text)}`, text);
}

/** Null: it is no place of a credential. */
export function literalPlaceOf(path: string): { readonly file: string; readonly name: string } | null {
  const [, file, name] = place.exec(path) ?? [];
  return file === undefined || name === undefined ? null : { file, name };
}

/** Finds and notes the credential of a place. Undefined: its file no longer has it. */
export function takeLiteral(path: string): string | undefined {
  if (literals.all.has(path)) return literals.all.get(path);
  const [, file = '', , length, digest] = place.exec(path) ?? [];
  const source = readEnvText(file) ?? '';
  for (let at = 0; at + Number(length) <= source.length; at += 1) {
    const text = source.slice(at, at + Number(length));
    if (/\s/.test(text) || digestOf(text) !== digest) continue;
    literals.set(path, text);
    return text;
  }
  return undefined;
}

/** A program encodes the login of `Basic` itself, so its file has only the password. */
export function passwordOf({ name, at, text }: Credential): Credential[] {
  const [, password] = /^[ -9;-~]*:([!-~]+)$/.exec(Buffer.from(text, 'base64').toString('latin1')) ?? [];
  return password === undefined ? [] : [{ name, at, text: password }];
}

function ownSources(): typeof sources {
  const files = [...ownFiles.all.keys()].sort();
  if (sources.length !== files.length || sources.some(([file], at) => file !== files[at]))
    sources = unrecorded(() => files.map((file) => [file, readEnvText(file) ?? ''] as const));
  return sources;
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
