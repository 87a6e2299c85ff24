/** Answers PostgreSQL's requests for a password. A simulated login needs no random nonce. */
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { framed, message } from '../../wire/postgres-messages.ts';

const REQUEST = { md5: 5, sasl: 10, saslContinue: 11 };
const FIRST = 'n=,r=stormglass';

/** @returns null if the message needs no answer */
export function answerLogin(request: Buffer, user: string, password: string): Buffer | null {
  const data = request.subarray(9);
  switch (request.readInt32BE(5)) {
    case REQUEST.md5:
      return message('p', `md5${md5(md5(password, user), data)}`);
    case REQUEST.sasl:
      return framed(
        'p',
        Buffer.from(`SCRAM-SHA-256\0\0\0\0${String.fromCharCode(FIRST.length + 3)}n,,${FIRST}`),
      );
    case REQUEST.saslContinue:
      return framed('p', Buffer.from(scramProof(data.toString(), password)));
    default:
      return null;
  }
}

function md5(text: string, salt: string | Buffer): string {
  return createHash('md5').update(text).update(salt).digest('hex');
}

/** RFC 5802, section 3. */
function scramProof(challenge: string, password: string): string {
  const [nonce, salt = '', rounds] = challenge.split(',').map((field) => field.slice(2));
  const salted = pbkdf2Sync(
    password.normalize('NFKC'),
    Buffer.from(salt, 'base64'),
    Number(rounds),
    32,
    'sha256',
  );
  const key = createHmac('sha256', salted).update('Client Key').digest();
  const last = `c=biws,r=${nonce}`;
  const stored = createHash('sha256').update(key).digest();
  const signature = createHmac('sha256', stored).update(`${FIRST},${challenge},${last}`).digest();
  return `${last},p=${Buffer.from(key.map((byte, at) => byte ^ signature.readUInt8(at))).toString('base64')}`;
}
