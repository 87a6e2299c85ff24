/** The signatures here follow the manuals of their providers, and share no code with the replay. */
import { createHmac } from 'node:crypto';
import { describe, expect, test, vi } from 'vitest';
import type { Guest } from '../../../sim/programs/index.ts';
import { Fleet } from '../../../sim/supervisor.ts';
import { givenFieldsOf } from '../../programs/services/journeys/in-texts.ts';
import { liveRequest } from '../../programs/services/journeys/replay-step.ts';
import { Signer, type ComputeHeaders } from '../../programs/services/clients/signing.ts';
import { cleaned } from './clean.ts';
import { entry } from './entry.test-support.ts';
import { exchangesOf, harText } from './har.ts';
import { scriptOf } from './script.ts';
import { withSignatures, type Secrets } from './signatures.ts';
import { stepsOf } from './steps.ts';

type Sign = (secret: string, body: string, time: number) => Record<string, string>;
const hmac = (key: string | Buffer, text: string, algorithm = 'sha256') =>
  createHmac(algorithm, key).update(text);
const providers = {
  Stripe: (secret, body, time) => ({
    'stripe-signature': `t=${time},v1=${hmac(secret, `${time}.${body}`).digest('hex')}`,
  }),
  GitHub: (secret, body) => ({
    'x-hub-signature-256': `sha256=${hmac(secret, body).digest('hex')}`,
    'x-hub-signature': `sha1=${hmac(secret, body, 'sha1').digest('hex')}`,
  }),
  Shopify: (secret, body) => ({ 'x-shopify-hmac-sha256': hmac(secret, body).digest('base64') }),
  Svix: (secret, body, time) => ({
    'svix-id': 'msg_1',
    'svix-timestamp': String(time),
    'svix-signature': `v1,${hmac(Buffer.from(secret.slice(6), 'base64'), `msg_1.${time}.${body}`).digest('base64')}`,
  }),
  Slack: (secret, body, time) => ({
    'x-slack-request-timestamp': String(time),
    'x-slack-signature': `v0=${hmac(secret, `v0:${time}:${body}`).digest('hex')}`,
  }),
} satisfies Record<string, Sign>;
const ownScheme: Sign = (secret, body, time) => ({
  'x-sent-time': `${time}000`,
  'x-proof': hmac(secret, `${body}|${time}000`, 'sha512').digest('base64url'),
});

const [RECORDED, LIVE] = ['whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw', 'whsec_b3RoZXIgc2VjcmV0IDQ='];
const [THEN, NOW] = [1_900_000_000, 1_700_000_000];
const known: Secrets = {
  variables: [
    ['HOME', '/root'],
    ['HOOK_SECRET', RECORDED],
  ],
  named: new Map(),
};
const event = { id: 'evt_1', note: 'Grüße' };
const webhook = (sign: Sign, status = 200) => {
  const headers = sign(RECORDED, JSON.stringify(event), THEN);
  return entry('POST /hook', event, { got: headers }, { headers, status });
};

function recordingOf(entries: readonly object[], secrets: Secrets) {
  const signed = withSignatures(exchangesOf(entries), secrets);
  const file = harText(cleaned(signed.exchanges, signed.secrets).exchanges, '1');
  const exchanges = exchangesOf(JSON.parse(file).log.entries);
  return { found: signed.headers, file, exchanges, steps: stepsOf(exchanges) };
}

function signerWith(env: Record<string, string>, compute?: ComputeHeaders) {
  const supervisor = new Fleet(1).of(0);
  supervisor.variable = (name) => env[name];
  const client = {
    globals: { globalThis: { Date: { now: () => NOW * 1_000 } } },
    ports: { servers: [0], supervisor },
    cannotRun: vi.fn(),
  };
  const signer = new Signer(client as unknown as Guest, compute ? [compute] : []);
  const sign = (headers: readonly (readonly [string, string])[]) =>
    Object.fromEntries(
      signer.headersOf({ method: 'POST', target: '/hook', headers, body: Buffer.from('changed ü') }),
    );
  return { sign, client };
}

describe.each([...Object.entries(providers), ['an own scheme', ownScheme]] as [string, Sign][])(
  '%s',
  (_, sign) => {
    test('the file has the name of the secret, and the replay signs another body with its live value', () => {
      const { found, file, steps } = recordingOf([webhook(sign)], known);
      expect(found[0]).toMatchObject({ variable: 'HOOK_SECRET', isVerified: true });
      const digests = Object.values(sign(RECORDED, JSON.stringify(event), THEN))
        .join()
        .match(/[\w+/-]{27,}/g)!;
      expect([RECORDED, ...digests].filter((one) => file.includes(one))).toEqual([]);
      const { request } = steps[0]!;
      expect(signerWith({ HOOK_SECRET: LIVE }).sign(request.headers)).toMatchObject(
        sign(LIVE, 'changed ü', NOW),
      );
    });
  },
);

test.each(Object.entries(providers))('without the secret, the form shows the scheme of %s', (_, sign) => {
  const { found, steps } = recordingOf([webhook(sign)], { variables: [], named: new Map([['', 'MINE']]) });
  expect(found[0]).toMatchObject({ variable: 'MINE', isVerified: false });
  const request = liveRequest(steps[0]!, 0, new Map(), [['${MINE}', LIVE]]);
  expect(signerWith({}).sign(request.headers)).toMatchObject(sign(LIVE, 'changed ü', NOW));
});

test('a secret that a response gave comes from the live response', () => {
  const giving = (secret: string) => entry('POST /endpoints', {}, { secret });
  const { steps, file } = recordingOf([giving(RECORDED), webhook(providers.Stripe)], {
    ...known,
    variables: [],
  });
  const given = new Map([[0, givenFieldsOf(exchangesOf([giving(LIVE)])[0]!.response)]]);
  const { headers } = liveRequest(steps[1]!, 1, given, []);
  expect(file).not.toContain(RECORDED);
  expect(signerWith({}).sign(headers)).toMatchObject(providers.Stripe(LIVE, 'changed ü', NOW));
});

test('each call delivers a new event', () => {
  const { fresh } = scriptOf(recordingOf([webhook(providers.Svix)], known).steps);
  expect([...fresh].map(({ value }) => value)).toEqual(['msg_1', 'evt_1']);
});

test('a good signature is made anew also if its request was refused', () => {
  const one = webhook(providers.Stripe, 400);
  one.response.headers.push({ name: 'date', value: new Date(THEN * 1_000).toUTCString() });
  expect(recordingOf([one], known).found).toHaveLength(1);
});

test('a refused signature, and a token that never changes, are not signed anew', () => {
  const constant = { headers: { 'x-signature': 'ab'.repeat(32) } };
  const entries = [
    webhook(providers.Stripe, 400),
    entry('POST /a', 1, {}, constant),
    entry('POST /a', 2, {}, constant),
  ];
  expect(recordingOf(entries, known).found).toEqual([]);
});

describe('the function of a workload', () => {
  const { headers } = recordingOf([webhook(providers.Shopify)], known).steps[0]!.request;

  test('goes before a stored scheme, whose secret may then be missing', () => {
    const compute: ComputeHeaders = ({ body, now }) => ({ 'X-Shopify-Hmac-Sha256': `${body} ${now}` });
    expect(signerWith({}, compute).sign(headers)['x-shopify-hmac-sha256']).toBe(`changed ü ${NOW}000`);
    expect(() => signerWith({}).sign(headers)).toThrow('no program has the variable HOOK_SECRET');
  });

  test.each([
    [() => ({ a: 1 }), 'returned { a: 1 }'],
    [async () => ({}), 'returned Promise'],
    [() => JSON.parse(''), 'threw SyntaxError'],
  ])('ends the run without a verdict if it fails: %#', (compute, message) => {
    const { sign, client } = signerWith({}, compute as ComputeHeaders);
    expect(() => sign([])).toThrow(message);
    expect(client.cannotRun).toHaveBeenCalledWith(expect.objectContaining({ code: 'BAD_HEADERS' }));
  });
});
