/** Secrets that no name shows. */
import { generateKeyPairSync } from 'node:crypto';
import { expect, test } from 'vitest';
import { isCardNumber } from '../../engine/secrets/secrecy.ts';
import { cleaned } from './clean.ts';
import { entry } from './entry.test-support.ts';
import { exchangesOf } from './har.ts';
import { leftoversOf } from './leftovers.ts';

function clean(...entries: ReturnType<typeof entry>[]) {
  const raw = exchangesOf(entries);
  const result = cleaned(raw);
  return {
    sent: result.exchanges.map(({ request }) => JSON.parse(request.body)),
    text: JSON.stringify(result.exchanges),
    lookAt: leftoversOf(result, raw).random,
  };
}

const token = 'Qm7xT2vK9pL4wZ8nR3cY';

test.each([
  ['/login', { email: 'ana@example.com', senha: 'Inverno2031!' }, {}],
  ['/login', { senha: 'Inverno2031', usuario: 'ana.silva' }, {}],
  ['/login', { senha: 'inverno' }, {}],
  [
    '/login',
    { email: 'ana@example.com', senha: '/Inv{erno@2031.br', version: '2.14.0', device: 'iPhone15' },
    {},
  ],
  ['/login', { email: 'ana@example.com', senha: 'inverno', plataforma: 'iOS17' }, {}],
  ['/login', { empresa: 'acme', usuario: 'joao.silva', senha: 'Inverno2031' }, {}],
  ['/entrar', { usuario: 'ana', senha: 'inverno' }, { token }],
  ['/login', { senha: 'Inverno2031', conta: 'ana-7', grant_type: 'password' }, { conta: 'ana-7' }],
])('the free text of a login to %s is a password, and the rest stays', (path, body, answer) =>
  expect(clean(entry(`POST ${path}`, body, answer)).sent).toEqual([{ ...body, senha: '${PASSWORD}' }]),
);

test.each([{}, { token }])(
  'a sign-up that answers %j sets the password with which the login works',
  (answer) => {
    const account = { email: 'ana@example.com', senha: 'Inverno2031!' };
    const { sent, text } = clean(
      entry('POST /cadastro', account, answer),
      entry('POST /entrar', account, { token: `${token}b` }),
      entry('PUT /conta', { novaSenha: 'Verao-2032' }),
    );
    expect(sent[0]).toEqual({ ...account, senha: expect.stringMatching(/^Made-Up-/) });
    expect(sent[1]).toEqual(sent[0]);
    expect(text).not.toMatch(/Inverno|Verao/);
  },
);

test('a login may answer 201, and carry the key of its application', () => {
  const more = { status: 201, headers: { 'x-api-key': 'Hj4kL9pQ2wE7rT5yU8iO3aS6' } };
  const login = entry('POST /sessoes', { email: 'ana@example.com', senha: 'Inverno2031' }, { token }, more);
  expect(clean(login).sent[0].senha).toBe('${PASSWORD}');
});

test('a note that gets a token is no login', () => {
  const note = { title: 'first', text: 'some words' };
  expect(clean(entry('POST /notes', note, { editToken: token })).sent).toEqual([note]);
});

test('where it cannot decide, it lists the place, and not the value', () => {
  const { sent, lookAt } = clean(
    entry('POST /login', { email: 'ana@example.com', geraet: 'android', kennwort: 'Winter-2031' }),
    entry('POST /konten', { email: 'bo@example.com', geheim: 'Herbst2031' }),
    entry('POST /router', { wlan: 'Sommer#2031' }),
  );
  expect(sent[0]).toMatchObject({ geraet: 'android', kennwort: '${PASSWORD}' });
  expect(lookAt).toEqual([
    'geraet in the request of POST /login (entry 1)',
    'geheim in the request of POST /konten (entry 2)',
    'wlan in the request of POST /router (entry 3)',
  ]);
});

test('a private key is replaced, as a field and inside a text', () => {
  const pemOf = () =>
    String(generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }));
  const { text } = clean(entry('POST /notes', { text: `Mine:\n${pemOf()}` }, { pem: pemOf() }));
  expect(text).not.toContain('PRIVATE KEY');
});

test('a card becomes a test card of its brand; a test card and an id stay', () => {
  const body = { numero: '4539 1488 0343 6467', outro: '4242424242424242', orderId: '4556737586899855' };
  const [sent] = clean(entry('POST /pagar', body)).sent;
  expect(sent).toEqual({ ...body, numero: '4500 0000 0000 0007' });
  expect(clean(entry('POST /notes', { text: 'Cartao 4539148803436467 ok' })).text).not.toContain('8803');
  expect([body.numero, '4539148803436468', sent.numero].map(isCardNumber)).toEqual([true, false, false]);
});
