/** A small program with a race, for the tests of what commands do with a finding. */

/** The source text of a property that tries only races, because the other kinds of trials take time. */
export const onlyRaces = `atomicCalls({ skip: ['half-done', 'own-work', 'timers', 'start-ups', 'stale-reads',
  'other-users', 'pools', 'bursts', 'redeliveries', 'deadlocks'] })`;

/**
 * `POST /teams/TEAM/USER` lets two users join a team of one, and line 5 is the place of that race. The
 * program has its own client of Redis, because each simulated boot would load a package again.
 */
export const teamsApi = {
  'api.mjs': `import http from 'node:http';
    import { redis } from './redis.mjs';
    async function join(team, user) {
      if ((await redis('SCARD team:' + team)) >= 1) return 409;
      await redis('SADD team:' + team + ' ' + user);
      return 201;
    }
    const server = http.createServer(async (request, response) => {
      const [, name, team, user] = request.url.split('/');
      response.statusCode = name === 'teams' ? await join(team, user).catch(() => 503) : ({ closed: 403, stats: 500 }[name] ?? 200);
      response.end();
    }).listen(80);
    process.on('SIGTERM', () => server.close(() => process.exit()));`,
  'redis.mjs': `import { connect } from 'node:net';
    export const redis = (line) => new Promise((resolve, reject) => {
      const socket = connect(6379, 'redis').setTimeout(2_000, () => socket.destroy());
      socket.on('error', reject).on('close', () => reject(new Error('no reply')));
      socket.on('data', (data) => { resolve(Number(String(data).slice(1))); socket.end(); });
      socket.write(line + '\\r\\n');
    });`,
};
