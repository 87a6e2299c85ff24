/**
 * The secret by which the processes of one user know each other without TLS, like Erlang's cookie. It is read
 * for each handshake, so running processes follow if it is replaced, or removed by a cleaner of /tmp.
 */
import { createHmac, randomBytes, randomUUID, timingSafeEqual } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  linkSync,
  lstatSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { syncParents } from '../folder/durable-folder.ts';
import { fileMode, makeOwnFolder } from '../folder/owner-only.ts';
import { HostError, systemCode } from '../host-error.ts';

const variable = 'STORMGLASS_SECRET_DIR';
const secretLengthMin = 32;

/**
 * `HOME` may be that of another user, as after `setpriv`, and a service may have no home. `TMPDIR` differs
 * between the sessions of one user, so it is not asked.
 */
export function secretFolder(): string {
  const given = process.env[variable];
  if (given !== undefined && given !== '') return given;
  for (const find of [homedir, () => userInfo().homedir]) {
    try {
      const home = find();
      const folder = join(home, '.stormglass');
      if (!existsSync(folder)) accessSync(home, constants.W_OK);
      if (statSync(home).uid === process.geteuid?.()) return folder;
    } catch {
      continue;
    }
  }
  return `/tmp/.stormglass-${process.geteuid?.()}`;
}

export function secretFile(): string {
  return join(secretFolder(), 'secret');
}

/** Reads the secret, and makes one if there is none. @throws HostError `BAD_SECRET` */
export function readSecret(): string {
  const [folder, file, user] = [secretFolder(), secretFile(), process.geteuid?.()];
  const bad = (what: string, next: string): HostError =>
    new HostError('BAD_SECRET', what, `${next}, or name another folder for the secret in ${variable}.`);
  const requireOwn = (
    path: string,
    { uid, mode }: { uid: number; mode: number },
    forbidden: number,
  ): void => {
    if (uid !== user)
      throw bad(
        `${path} belongs to user ${uid}, and this process to user ${user}.`,
        "Put one of this user's own in its place",
      );
    if ((mode & forbidden) !== 0)
      throw bad(
        `${path} is open to other users (mode ${(mode & 0o777).toString(8)}).`,
        'Run chmod go= on it',
      );
  };
  try {
    makeOwnFolder(folder);
    // In /tmp, another user may have been first, with a folder or a link.
    requireOwn(folder, lstatSync(folder), 0);
    requireOwn(folder, statSync(folder), 0o022);
    if (!existsSync(file)) create(file);
    requireOwn(file, statSync(file), 0o077);
    const secret = readFileSync(file, 'utf8').trim();
    if (secret.length >= secretLengthMin) return secret;
    throw bad(`${file} has fewer than ${secretLengthMin} characters.`, 'Remove it to get a new one');
  } catch (error) {
    if (error instanceof HostError) throw error;
    throw bad(`${file} cannot be created or read (${systemCode(error)}).`, 'Check its folder');
  }
}

/** A link shows only a complete file, and replaces none. So of processes that start together, one wins. */
function create(file: string): void {
  const aside = `${file}.${randomUUID()}`;
  try {
    writeFileSync(aside, `${randomBytes(32).toString('hex')}\n`, { mode: fileMode, flush: true });
    linkSync(aside, file);
    syncParents(file);
  } catch (error) {
    if (systemCode(error) !== 'EEXIST') throw error;
  } finally {
    rmSync(aside, { force: true });
  }
}

/** Shows that its maker knows the secret, and is good for this claim only. @throws HostError `BAD_SECRET` */
export function proofOf(claim: readonly unknown[]): string {
  return createHmac('sha256', readSecret()).update(JSON.stringify(claim)).digest('hex');
}

/** A process that cannot read its secret believes nobody. */
export function proves(proof: string, claim: readonly unknown[]): boolean {
  try {
    return timingSafeEqual(Buffer.from(proof), Buffer.from(proofOf(claim)));
  } catch {
    // The comparison also throws for a proof of another length.
    return false;
  }
}
