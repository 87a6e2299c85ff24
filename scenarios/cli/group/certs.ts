/** `stormglass certs`: makes an authority for tests, and certificates of it. */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { HostError, systemCode } from '../../../core/host/host-error.ts';
import { usualCluster } from '../../../core/host/network/network.ts';
import { issue, newAuthority } from '../../../core/host/tls/authority.ts';
import type { Issued, Period } from '../../../core/host/tls/authority.ts';
import { certificatesIn, keyIn, readPem } from '../../../core/host/tls/credentials.ts';
import { uriOf } from '../../../core/host/tls/identity.ts';
import type { Identity } from '../../../core/host/tls/identity.ts';
import { endOf, showTime, untimeliness } from '../../../core/host/tls/validity.ts';
import { replaceFile } from '../../../sim/platform/replace-file.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { table } from '../../../core/text/table.ts';

type Arguments = ArgumentsOf<'certs'>;

const authorityDays = 3_650;
const hourMs = 3_600_000;
const help = ['try: npx stormglass certs --help'];
const firstHolders = { replica: '0,1,2', client: 'app', operator: 'admin' } as const;

export function certs(args: Arguments, outlet: Outlet): number {
  const { dir = 'certs', cluster = usualCluster, renew } = args;
  if (dir === '') throw new InputError('BAD_OPTION', '--dir takes a folder; got "".', help);
  const period = periodOf(daysOf(args.days ?? '365'));
  const named = holdersOf(args, cluster);
  const ca = join(dir, 'ca');
  const known = authorityAt(ca);
  if (known !== null && named.length === 0) {
    throw new InputError('BAD_OPTION', `${dir} has an authority already.`, [
      'Say which certificates to add, with --replica, --client or --operator.',
    ]);
  }
  const holders = named.length > 0 ? named : holdersOf(firstHolders, cluster);
  const pathOf = ({ role, name }: Identity): string => join(dir, `${role}-${name}`);
  const taken = holders.map(pathOf).flatMap(filesOf).find(existsSync);
  if (taken !== undefined && !renew) {
    throw new InputError('BAD_OPTION', `${taken} exists already.`, ['Add --renew to replace it.']);
  }
  const authority = known ?? newAuthority(periodOf(authorityDays));
  if (known === null) write(dir, ca, authority);
  const notAfter = new Date(Math.min(period.notAfter.getTime(), endOf(authority.certificate)));
  for (const one of holders) write(dir, pathOf(one), issue(authority, one, { ...period, notAfter }));
  const rows = [
    ...(known === null ? [[ca, `a new authority; copy ca.pem to each machine, and keep ca.key secret`]] : []),
    ...holders.map((one) => [pathOf(one), uriOf(one)]),
  ].map(([path, about]) => [`${path}.{pem,key}`, about!]);
  outlet.say([...table(rows), `The certificates are valid until ${showTime(notAfter.getTime())}.`]);
  return 0;
}

function holdersOf(
  lists: { readonly [role in Identity['role']]?: string | undefined },
  cluster: string,
): Identity[] {
  return (['replica', 'client', 'operator'] as const).flatMap((role) =>
    [...new Set(lists[role]?.split(','))].map((name) => {
      const [pattern, takes] =
        role === 'replica'
          ? [/^(0|[1-9]\d{0,8})$/, 'ids such as 0,1,2']
          : [/^\w[\w.-]{0,49}$/, 'names of up to 50 letters, digits, dots and dashes'];
      if (pattern.test(name)) return { cluster, role, name };
      throw new InputError('BAD_OPTION', `--${role} takes ${takes}; got "${name}".`, help);
    }),
  );
}

function daysOf(text: string): number {
  const days = /^\d+$/.test(text) ? Number(text) : 0;
  if (days >= 1 && days <= authorityDays) return days;
  throw new InputError(
    'BAD_OPTION',
    `--days takes a number from 1 to ${authorityDays}; got "${text}".`,
    help,
  );
}

/** The period begins an hour ago, for machines whose clocks are behind. */
function periodOf(days: number): Period {
  const now = Math.floor(Date.now() / 1_000) * 1_000;
  return { notBefore: new Date(now - hourMs), notAfter: new Date(now + days * 24 * hourMs) };
}

function filesOf(path: string): [certificate: string, key: string] {
  return [`${path}.pem`, `${path}.key`];
}

/** @returns `null` if the folder has no authority yet */
function authorityAt(path: string): Issued | null {
  const [pem, keyFile] = filesOf(path);
  if (!existsSync(pem) && !existsSync(keyFile)) return null;
  const unusable = (what: string): InputError =>
    new InputError('BAD_TLS', what, ['Use the folder in which certs made the authority, or a new folder.']);
  try {
    const key = keyIn(keyFile, readPem(keyFile));
    // While an authority is being replaced, the file holds two.
    const certificate = certificatesIn(pem, readPem(pem)).find((one) => one.ca && one.checkPrivateKey(key));
    if (certificate === undefined) throw unusable(`${keyFile} is not the key of an authority in ${pem}.`);
    if (key.asymmetricKeyType !== 'ec') throw unusable(`${keyFile} is not a key that certs has made.`);
    const flaw = untimeliness(certificate, Date.now());
    if (flaw !== null) throw unusable(`the authority in ${pem} ${flaw}.`);
    return { certificate, key };
  } catch (error) {
    throw error instanceof HostError ? unusable(error.what) : error;
  }
}

function write(dir: string, path: string, { certificate, key }: Issued): void {
  const [pem, keyFile] = filesOf(path);
  try {
    mkdirSync(dir, { recursive: true });
    replaceFile(keyFile, key.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
    replaceFile(pem, certificate.toString(), { mode: 0o644 });
  } catch (error) {
    throw new InputError('FOLDER_UNUSABLE', `${dir} cannot be written (${systemCode(error)}).`, [
      'Choose another --dir.',
    ]);
  }
}
