import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';

/** The last message of a login with SCRAM-SHA-256 (RFC 7677). */
export function scram(password, hello, challenge) {
  const [nonce, salt, rounds] = challenge.split(',').map((part) => part.slice(2));
  const salted = pbkdf2Sync(password, Buffer.from(salt, 'base64'), Number(rounds), 32, 'sha256');
  const key = createHmac('sha256', salted).update('Client Key').digest();
  const stored = createHash('sha256').update(key).digest();
  const signature = createHmac('sha256', stored).update(`${hello},${challenge},c=biws,r=${nonce}`).digest();
  return `c=biws,r=${nonce},p=${key.map((byte, i) => byte ^ signature[i]).toString('base64')}`;
}
