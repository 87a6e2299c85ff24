/** Lists the values that `init app` tries next for an environment variable that may have caused a failure. */
import { LISTENED_ON_PORT } from '../../../../sim/programs/index.ts';
import { isSecretName } from '../../../engine/secrets/signs.ts';
import { hostVariable, isAddress } from '../environment/addresses.ts';
import { forms, switchForm } from '../environment/forms.ts';
import { madeUp, madeUpAccount, madeUpKey } from '../../../engine/secrets/made-up.ts';
import type { Reading } from '../read-app.ts';
import { serverOfVariable } from '../server-kinds.ts';
import { complaintOf, databasesOf, obstacleOf, type Tried } from './tried.ts';

/** First the values that the error or the code offers, then one of each form. Null: unset. */
export function valuesFor(name: string, { sources, switches }: Reading, tried: Tried): (string | null)[] {
  const current = tried.app.env.get(name) ?? null;
  const [, ...afterName] = complaintOf(tried).split(name);
  const untilNextName = afterName.map((text) => text.slice(0, 200).split(/[A-Z]{2}_[A-Z]/)[0]);
  const error = untilNextName.join('\n') || (obstacleOf(tried) ?? '').replace(LISTENED_ON_PORT, '');
  const comparison = new RegExp(String.raw`\b${name.replace(/\W/g, '.')}\W{0,4}[=!]==? ?['"]([\w.-]+)`, 'g');
  const compared = sources.all(comparison).map(({ groups }) => groups[0]!);
  const isServer = isAddress(name, null) && (serverOfVariable(name)?.holds ?? 'mail') !== 'mail';
  const plain = [
    ...(switches.includes(name) ? switchForm.samples : compared),
    ...(isServer ? [addressFor(name, tried)] : []),
    ...(current === null ? [] : [...hintedBy(error), null]),
    ...[...hintedBy(name), ...hintedBy(error), 'made-up', ...forms.map(({ samples }) => samples[0])],
  ];
  // A secret that the code compares with must not reach the scenario.
  const secret = [null, madeUp(name, ''), hex(name, 64), ...hintedBy(error)];
  // In its tests, a program often skips its checks or its database.
  const modes = ['development', 'production', ...compared.filter((mode) => mode !== 'test')];
  const usual = isSecretName(name) ? secret : plain;
  const all = [...offeredBy(error, name), ...(name === 'NODE_ENV' ? modes : usual)];
  return [...new Set(all)].filter((value) => value !== current);
}

/** It is pointed at the simulated server later. */
export function addressFor(name: string, { app }: Tried): string {
  const hinted = serverOfVariable(name);
  const kind = hinted?.holds === 'keys' ? hinted.name : (databasesOf(app)[0]?.kind ?? hinted?.name);
  return hostVariable.test(name) ? 'localhost' : `${kind}://localhost`;
}

function offeredBy(error: string, name: string): string[] {
  const choice = /(?:one of(?: the following values)?|expected(?= \\?['"]))\W+(\w[\w.-]*)/i.exec(error)?.[1];
  const prefix = /(?:start|begin)s? with\W+(\w[\w.-]*)/i.exec(error)?.[1];
  const [, size, unit] = /(\d{1,3})[ -](byte|char|hex)/.exec(error) ?? [];
  return [
    choice,
    prefix && prefix + hex(name, 32),
    size && hex(name, Number(size) * (unit === 'byte' ? 2 : 1)),
    /PEM|private.?key/i.test(error + name) && madeUpKey(`RSA_${name}`, ''),
    error.includes('JSON') && madeUpAccount(),
  ].filter((value) => typeof value === 'string');
}

function hintedBy(text: string): string[] {
  const words = text.toLowerCase().split(/[^a-z]+/);
  const isThere = (hint: string): boolean => words.some((word) => word.startsWith(hint));
  return forms.flatMap(({ hints, samples }) => (hints.some(isThere) ? samples : []));
}

function hex(name: string, length: number): string {
  return madeUp(name, 'a'.repeat(512)).slice(0, length);
}
