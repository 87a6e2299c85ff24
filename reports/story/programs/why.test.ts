/** The causes of typical mistakes, in records that are as short as possible. */
import { expect, test } from 'vitest';
import { RecordedServices } from './recorded-services.test-support.ts';

const decisive = (story: readonly string[]): string | undefined => story.find((one) => one.startsWith('►'));

test('two requests read the same value, and the later write overwrites the other', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  const [a, b] = ['/a', '/b'].map((path) =>
    run.ask('client', 'shop', `POST ${path}`, { cause: run.call({ f: 'buy' }) }),
  );
  for (const cause of [a!, b!])
    run.ask('shop', 'redis', 'GET stock', { cause, answer: '3', used: { stock: ['3', '3'] } });
  run.ask('shop', 'redis', 'SET stock 2', { cause: a!, answer: 'OK', used: { stock: ['3', '2'] } });
  run.ask('shop', 'redis', 'SET stock 1', { cause: b!, answer: 'OK', used: { stock: ['2', '1'] } });
  run.ask('client', 'redis', 'GET stock', { cause: 'check check', answer: '1', used: { stock: ['1', '1'] } });
  expect(run.why('too few are left')).toEqual([
    'client asked: buy',
    'shop got request A from client: POST /a',
    'client asked: buy',
    'shop got request B from client: POST /b',
    'redis answered shop for request A: GET stock → 3',
    '► redis answered shop for request B: GET stock → 3',
    'redis answered shop for request A: SET stock 2 → OK',
    'redis answered shop for request B: SET stock 1 → OK. This overwrites the change, which it had not read',
  ]);
});

test('a database that answers late is told with the time of its answer', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  const [a, b] = ['/a', '/b'].map((path) =>
    run.ask('client', 'shop', `POST ${path}`, { cause: run.call({ f: 'buy' }) }),
  );
  for (const [cause, ms] of [
    [a!, 0],
    [b!, 2_000],
  ] as const)
    run.ask('shop', 'redis', 'GET stock', { cause, ms, answer: '3', used: { stock: ['3', '3'] } });
  run.ask('shop', 'redis', 'SET stock 2', { cause: a!, answer: 'OK', used: { stock: ['3', '2'] } });
  run.ask('shop', 'redis', 'SET stock 1', { cause: b!, answer: 'OK', used: { stock: ['2', '1'] } });
  run.ask('client', 'redis', 'GET stock', { cause: 'check check', answer: '1', used: { stock: ['1', '1'] } });
  expect(decisive(run.why('too few are left'))).toMatch(
    /^► redis answered shop for request B, at 2\.\d{3} s: GET stock → 3$/,
  );
});

test('two requests read the same file, and the later write overwrites the other', () => {
  const run = new RecordedServices('shop', 'client');
  const [a, b] = ['/a', '/b'].map((path) =>
    run.ask('client', 'shop', `POST ${path}`, { cause: run.call({ f: 'buy' }) }),
  );
  for (const cause of [a!, b!]) run.useFile('shop', cause, '/stock', '3');
  run.useFile('shop', a!, '/stock', '3', '2');
  run.useFile('shop', b!, '/stock', '2', '1');
  const check = run.ask('client', 'shop', 'GET /stock', { cause: 'check check' });
  run.useFile('shop', check, '/stock', '1');
  run.answer('client', 'shop', check, '200 OK');
  expect(run.why('too few are left').slice(4)).toEqual([
    'shop read /stock for request A: 3',
    '► shop read /stock for request B: 3',
    'shop wrote /stock for request A: 2',
    'shop wrote /stock for request B: 1. This overwrites the change, which it had not read',
  ]);
});

test('of several mistakes, the one with the value of the violation is told', () => {
  const run = new RecordedServices('db', 'points', 'client');
  for (const member of ['1', '2']) {
    const both = ['a', 'b'].map((name) =>
      run.ask('client', 'points', `POST /${name}`, { cause: run.call({ f: 'collect', member }) }),
    );
    for (const cause of both)
      run.ask('points', 'db', 'SELECT points FROM members WHERE id = $1', {
        cause,
        values: [member],
        answer: '(50) SELECT 1',
      });
    for (const [i, cause] of both.entries())
      run.ask('points', 'db', 'UPDATE members SET points = $2 WHERE id = $1', {
        cause,
        values: [member, `6${i}`],
        answer: 'UPDATE 1',
      });
  }
  run.ask('client', 'db', 'SELECT id, points FROM members', {
    cause: 'check check',
    answer: '(1,61) (2,61)',
  });
  expect(decisive(run.why('member 1 has 61 points, but 71 were booked', { member: 1 }))).toMatch(
    /WHERE id = 1 /,
  );
});

test('a request loses its lock while it waits for another service', () => {
  const run = new RecordedServices('redis', 'bank', 'shop-1', 'shop-2', 'client');
  const call = run.call({ f: 'pay' });
  const [a, b] = ['shop-1', 'shop-2'].map((shop) => run.ask('client', shop, 'POST /pay/7', { cause: call }));
  const lock = { answer: 'OK', used: { 'lock:7': [null, 'on'] } } as const;
  run.ask('shop-1', 'redis', 'SET lock:7 on PX 100 NX', { cause: a!, ...lock });
  const first = run.ask('shop-1', 'bank', 'POST /charges 7', { cause: a! });
  run.ask('shop-2', 'redis', 'SET lock:7 on PX 100 NX', { cause: b!, ...lock });
  run.ask('shop-2', 'bank', 'POST /charges 7', { cause: b!, answer: '200 OK' });
  run.answer('shop-1', 'bank', first, '200 OK');
  run.ask('client', 'bank', 'GET /charges', { cause: 'check check', answer: '["7","7"]' });
  expect(decisive(run.why('order 7 was charged twice', { order: 7 }))).toMatch(
    /^► redis answered shop-2: SET lock:7 on PX 100 NX → OK\. The lock of shop-1 had ended after \d ms, before it was done$/,
  );
});

test('a request is sent again because its answer got lost', () => {
  const run = new RecordedServices('warehouse', 'orders', 'client');
  const cause = run.ask('client', 'orders', 'POST /orders/7', { cause: run.call({ f: 'order' }) });
  run.ask('orders', 'warehouse', 'POST /parcels {"order":7}', { cause });
  run.ask('orders', 'warehouse', 'POST /parcels {"order":7}', { cause, answer: '200 OK' });
  run.ask('client', 'warehouse', 'GET /-/requests', { cause: 'check check', answer: '[…]' });
  expect(run.why('2 !== 1').slice(2)).toEqual([
    '► warehouse got from orders: POST /parcels {"order":7}, and did not answer',
    'warehouse got from orders: POST /parcels {"order":7}. This was the second time',
  ]);
});

test('a request is sent again because its server crashed', () => {
  const run = new RecordedServices('warehouse', 'orders', 'client');
  const cause = run.ask('client', 'orders', 'POST /orders/7', { cause: run.call({ f: 'order' }) });
  run.ask('orders', 'warehouse', 'POST /parcels {"order":7}', { cause });
  run.happens('warehouse', 'crashed');
  run.happens('warehouse', 'started');
  run.ask('orders', 'warehouse', 'POST /parcels {"order":7}', { cause, answer: '200 OK' });
  run.ask('client', 'warehouse', 'GET /-/requests', { cause: 'check check', answer: '[…]' });
  expect(run.why('2 !== 1').slice(2)).toEqual([
    '► warehouse got from orders: POST /parcels {"order":7}, and did not answer',
    'warehouse crashed',
    'warehouse got from orders: POST /parcels {"order":7}. This was the second time',
  ]);
});

test('a request that the server refused was not done', () => {
  const run = new RecordedServices('warehouse', 'orders', 'client');
  const order = (id: number, first?: string): void => {
    const cause = run.ask('client', 'orders', `POST /orders/${id}`, { cause: run.call({ f: 'order' }) });
    run.ask('orders', 'warehouse', `POST /parcels {"order":${id}}`, {
      cause,
      ...(first && { answer: first }),
    });
    run.ask('orders', 'warehouse', `POST /parcels {"order":${id}}`, { cause, answer: '200 OK' });
  };
  order(7);
  order(8, '503 Service Unavailable');
  run.ask('client', 'warehouse', 'GET /-/requests', { cause: 'check check', answer: '[…]' });
  expect(decisive(run.why('3 !== 2'))).toContain('{"order":7}');
});

test('a worker crashes between a mail and its acknowledgement', () => {
  const run = new RecordedServices('redis', 'mail', 'worker', 'client');
  const fetch = (from: string, id: number): void =>
    void run.ask('worker', 'redis', `XREADGROUP GROUP g w STREAMS orders ${from}`, { answer: `order ${id}` });
  const send = (id: number): void =>
    void run.ask('worker', 'mail', `POST /messages {"order":${id}}`, { answer: '200 OK' });
  for (const id of [1, 2, 3, 4]) {
    fetch('>', id);
    send(id);
    run.ask('worker', 'redis', `XACK orders g 17-${id}`, { answer: '1' });
  }
  fetch('>', 5);
  send(5);
  run.happens('worker', 'crashed');
  run.happens('worker', 'started');
  fetch('0', 5);
  send(5);
  run.ask('client', 'mail', 'GET /-/requests', { cause: 'check check', answer: '[…]' });
  expect(decisive(run.why('order 5 was confirmed twice', { order: 5 }))).toBe(
    '► worker crashed before it sent XACK orders g …',
  );
});

test('a request leaves out what the others did', () => {
  const run = new RecordedServices('redis', 'catalog', 'shop', 'client');
  for (const [name, price] of [
    ['tea', 1],
    ['rice', 2],
    ['milk', 3],
    ['salt', 4],
    ['soap', 5],
  ] as const) {
    const call = run.call({ f: 'change', name });
    const cause = run.ask('client', 'shop', `PUT /products/${name} {"price":${price}}`, { cause: call });
    run.ask('shop', 'catalog', `PUT /${name} {"price":${price}}`, { cause, answer: '200 OK' });
    const key = `price:${name}`;
    if (name !== 'soap')
      run.ask('shop', 'redis', `DEL ${key}`, { cause, answer: '1', used: { [key]: ['9', null] } });
  }
  run.ask('client', 'redis', 'GET price:soap', {
    cause: 'check check',
    answer: '9',
    used: { 'price:soap': ['9', '9'] },
  });
  expect(decisive(run.why('the shop shows 9 for soap', { name: 'soap' }))).toBe(
    '► catalog got from shop: PUT /soap {"price":5}. After that, shop sent no DEL price:soap, as it did for 4 others',
  );
});

test('a database loses in a crash what was not on its disk', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  const cause = run.ask('client', 'shop', 'POST /orders/7', { cause: run.call({ f: 'order' }) });
  run.ask('shop', 'redis', 'SET order:7 paid', { cause, answer: 'OK', used: { 'order:7': [null, 'paid'] } });
  run.happens('redis', 'crashed');
  run.happens('redis', 'started');
  run.ask('client', 'redis', 'GET order:7', {
    cause: 'check check',
    answer: 'nil',
    used: { 'order:7': [null, null] },
  });
  expect(run.why('order 7 is gone', { order: 7 })).toEqual([
    'redis answered shop: SET order:7 paid → OK',
    '► redis crashed, and lost what was not on its disk yet',
    'redis answered client: GET order:7 → nil',
  ]);
});

test('a service works on two requests at once', () => {
  const run = new RecordedServices('wallet', 'client');
  const [a, b] = [15, 12].map((amount) =>
    run.ask('client', 'wallet', `GET /${amount}`, { cause: run.call({ f: 'pay', amount }) }),
  );
  run.answer('client', 'wallet', a!, '200 OK {"balance":5}');
  run.answer('client', 'wallet', b!, '200 OK {"balance":-7}');
  run.ask('client', 'wallet', 'GET /0', { cause: 'check check', answer: '200 OK {"balance":-7}' });
  expect(decisive(run.why('the balance is -7'))).toBe(
    '► wallet got from client: GET /12, and worked on both at once',
  );
});

test('without a cause, the story has the changes of what the check read', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  for (const [before, after] of [
    ['3', '2'],
    ['2', '1'],
  ] as const) {
    const cause = run.ask('client', 'shop', 'POST /buy', { cause: run.call({ f: 'buy' }) });
    run.ask('shop', 'redis', 'GET stock', { cause, answer: before, used: { stock: [before, before] } });
    run.ask('shop', 'redis', `SET stock ${after}`, { cause, answer: 'OK', used: { stock: [before, after] } });
    run.answer('client', 'shop', cause, '200 OK');
  }
  run.ask('client', 'redis', 'GET stock', { cause: 'check check', answer: '1', used: { stock: ['1', '1'] } });
  expect(run.why('something else')).toEqual([
    'shop got from client: POST /buy',
    'redis answered shop: SET stock 2 → OK',
    'shop got from client: POST /buy',
    'redis answered shop: SET stock 1 → OK',
  ]);
});

test('a late attempt puts an old value back', () => {
  const run = new RecordedServices('directory', 'people', 'client');
  const [old, now] = ['1', '2'].map((phone) =>
    run.ask('client', 'people', `PUT /people/ada ${phone}`, { cause: run.call({ f: 'move', phone }) }),
  );
  run.ask('people', 'directory', 'PUT /ada 2', { cause: now!, answer: '200 OK' });
  run.ask('people', 'directory', 'PUT /ada 1', { cause: old!, answer: '200 OK' });
  run.ask('client', 'directory', 'GET /', { cause: 'check check', answer: '{"ada":1}' });
  expect(decisive(run.why('1 !== 2'))).toBe(
    '► directory got from people for request A: PUT /ada 1. This request is older than the one before, and puts its value back',
  );
});

test('a request fails after it has changed something', () => {
  const run = new RecordedServices('redis', 'hotel', 'nights', 'client');
  const cause = run.ask('client', 'nights', 'POST /ada', { cause: run.call({ f: 'book', member: 'ada' }) });
  run.ask('nights', 'redis', 'DECRBY points:ada 10', {
    cause,
    answer: '90',
    used: { 'points:ada': ['100', '90'] },
  });
  run.ask('nights', 'hotel', 'POST /rooms', { cause, answer: '503 Service Unavailable' });
  run.answer('client', 'nights', cause, '502 Bad Gateway');
  run.ask('client', 'redis', 'GET points:ada', {
    cause: 'check check',
    answer: '90',
    used: { 'points:ada': ['90', '90'] },
  });
  expect(run.why('90 !== 100').slice(2)).toEqual([
    'redis answered nights: DECRBY points:ada 10 → 90',
    '► hotel got from nights: POST /rooms, and answered 503 Service Unavailable',
    'nights answered client: POST /ada → 502 Bad Gateway',
  ]);
});

test('nobody hears a message', () => {
  const run = new RecordedServices('redis', 'prices', 'client');
  const cause = run.ask('client', 'prices', 'PUT /gas/7', { cause: run.call({ f: 'change', fuel: 'gas' }) });
  run.ask('prices', 'redis', 'PUBLISH prices gas', { cause, answer: '0' });
  run.answer('client', 'prices', cause, '204 No Content');
  run.ask('client', 'prices', 'GET /board', { cause: 'check check', answer: '{}' });
  expect(decisive(run.why('gas has no price', { fuel: 'gas' }))).toBe(
    '► redis answered prices: PUBLISH prices gas → 0: nobody listened',
  );
});

test('a report passes over a row that is committed later', () => {
  const run = new RecordedServices('db', 'report', 'ledger', 'client');
  const cause = run.ask('client', 'ledger', 'POST /toys/5', { cause: run.call({ f: 'spend' }) });
  run.ask('ledger', 'db', 'BEGIN', { cause, answer: 'BEGIN' });
  run.ask('ledger', 'db', "INSERT INTO entries (account) VALUES ('toys') RETURNING id", {
    cause,
    answer: '(22) INSERT 0 1',
  });
  run.ask('report', 'db', 'SELECT id FROM entries WHERE id > 20 ORDER BY id', {
    answer: '(21) (23) SELECT 2',
  });
  run.ask('ledger', 'db', 'COMMIT', { cause, answer: 'COMMIT' });
  run.ask('client', 'report', 'GET /', { cause: 'check check', answer: '2' });
  expect(decisive(run.why('2 !== 3'))).toMatch(/This passes over 22, which was not committed yet$/);
});

test('replicas count for themselves', () => {
  const run = new RecordedServices('redis', 'doors-1', 'doors-2', 'client');
  ['doors-1', 'doors-2', 'doors-1'].forEach((door, i) => {
    const cause = run.ask('client', door, `POST /dan/${i}`, { cause: run.call({ f: 'enter' }) });
    const used = { 'log:dan': [`[${i}]`, `[${i + 1}]`] } as const;
    run.ask(door, 'redis', 'RPUSH log:dan wrong', { cause, answer: String(i + 1), used });
    run.answer('client', door, cause, '200 OK');
  });
  run.ask('client', 'redis', 'LRANGE log:dan 0 -1', {
    cause: 'check check',
    answer: 'wrong wrong wrong',
    used: { 'log:dan': ['[3]', '[3]'] },
  });
  expect(decisive(run.why('3 > 2'))).toBe(
    '► redis answered doors-1: RPUSH log:dan wrong → 3. doors-1 and doors-2 share no memory',
  );
});

test('clients are no replicas that should share their memory', () => {
  const run = new RecordedServices('counter', 'client-1', 'client-2');
  for (const client of ['client-1', 'client-2']) {
    const cause = run.call({ f: 'count' });
    run.ask(client, 'counter', 'POST /', { cause, answer: '200 OK' });
  }
  run.ask('client-2', 'counter', 'GET /', { cause: 'check check', answer: '1' });
  expect(run.why('1 !== 2').join()).not.toContain('share no memory');
});

test('data changes while a client reads it in steps', () => {
  const run = new RecordedServices('redis', 'bikes', 'client');
  const count = run.ask('client', 'bikes', 'GET /sum', { cause: run.call({ f: 'count' }) });
  const read = (key: string, value: string): void =>
    void run.ask('bikes', 'redis', `GET ${key}`, {
      cause: count,
      answer: value,
      used: { [key]: [value, value] },
    });
  read('market', '5');
  const move = run.ask('client', 'bikes', 'POST /move', { cause: run.call({ f: 'move' }) });
  run.ask('bikes', 'redis', 'DECR market', { cause: move, answer: '4', used: { market: ['5', '4'] } });
  run.ask('bikes', 'redis', 'INCR station', { cause: move, answer: '3', used: { station: ['2', '3'] } });
  read('station', '3');
  expect(decisive(run.whyAsserted('8 !== 7', count))).toBe(
    '► redis answered bikes: INCR station → 3. client was still reading',
  );
});

test('each of two transactions changes another row, and both had read that the other one is unchanged', () => {
  const run = new RecordedServices('db', 'beach', 'client');
  const [kim, jonas] = ['kim', 'jonas'].map((name) =>
    run.ask('client', 'beach', `POST /${name}/leave`, { cause: run.call({ f: 'leave', name }) }),
  );
  for (const cause of [kim!, jonas!])
    run.ask('beach', 'db', 'SELECT name FROM guards', { cause, answer: '(kim) (jonas) SELECT 2' });
  run.ask('beach', 'db', "UPDATE guards SET on_duty = false WHERE name = 'kim'", {
    cause: kim!,
    answer: 'UPDATE 1',
  });
  run.ask('beach', 'db', "UPDATE guards SET on_duty = false WHERE name = 'jonas'", {
    cause: jonas!,
    answer: 'UPDATE 1',
  });
  run.ask('client', 'db', 'SELECT count(*) FROM guards', { cause: 'check check', answer: '(0) SELECT 1' });
  const story = run.why('nobody is left');
  expect(decisive(story)).toBe(
    '► db answered beach for request B: SELECT name FROM guards → (kim) (jonas) SELECT 2',
  );
  expect(story.at(-1)).toMatch(/This follows from what it had read before the change$/);
});

test('a request arrives after its sender has given up', () => {
  const run = new RecordedServices('redis', 'catalog', 'shop', 'client');
  const put = run.ask('client', 'shop', 'PUT /prices/7 2', { cause: run.call({ f: 'change' }) });
  run.answer('client', 'shop', put, '500 timed out');
  run.ask('shop', 'catalog', 'PUT /7 2', { cause: put, answer: '200 OK' });
  const check = run.ask('client', 'shop', 'GET /prices/7', { cause: 'check check' });
  run.ask('shop', 'redis', 'GET price:7', { cause: check, answer: '1', used: { 'price:7': ['1', '1'] } });
  expect(run.why('the price of 7 is wrong')).toEqual([
    'client asked: change',
    'shop got from client: PUT /prices/7 2',
    '► catalog got from shop: PUT /7 2. By then, shop had answered 500 to client',
    'redis answered shop: GET price:7 → 1',
  ]);
});

test('a new master gives a lock that the old one had given', () => {
  const run = new RecordedServices('redis', 'replica', 'shop', 'client');
  const buy = (master: string, token: string): void => {
    const cause = run.ask('client', 'shop', 'POST /seats/7', { cause: run.call({ f: 'buy', seat: 7 }) });
    const text = `SET lock:7 ${token} PX 600000 NX`;
    run.ask('shop', master, text, { cause, answer: 'OK', used: { 'lock:7': [null, token] } });
    run.answer('client', 'shop', cause, '200 yours');
  };
  buy('redis', 'a');
  run.print('replica', 'MASTER MODE enabled');
  buy('replica', 'b');
  expect(run.why('seat 7 was sold twice')).toEqual([
    'client asked: buy seat 7',
    'shop got request A from client: POST /seats/7',
    'redis answered shop for request A: SET lock:7 a PX 600000 NX → OK',
    'replica became the master',
    'client asked: buy seat 7',
    'shop got request B from client: POST /seats/7',
    '► replica answered shop for request B: SET lock:7 b PX 600000 NX → OK. redis had given this lock already, and replica did not know of it',
  ]);
});
