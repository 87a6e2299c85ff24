/**
 * Programs that meet a fault, for a real server and for the simulated one. A simulated fault begins after a
 * second. With REAL, the program makes it.
 */
import { execSync } from 'node:child_process';
import { Socket } from 'node:net';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
const isReal = process.env.REAL !== undefined;
const client = async (more) => {
  const one = new pg.Client(more).on('error', () => {});
  await one.connect();
  return one;
};
const value = async (one, text) => Object.values((await one.query(text)).rows[0])[0];

class FromElsewhere extends Socket {
  connect(port) {
    return super.connect({ port, host: '127.0.0.1', localAddress: '127.0.0.9' });
  }
}

const cases = {
  /** Takes a lock, and then its machine is gone. */
  async holder(options, before, after = '') {
    await (await client()).query(before);
    const one = await client({ options, ...(isReal && { stream: () => new FromElsewhere() }) });
    one.query(`SELECT pg_advisory_lock(1); ${after}`).catch(() => {});
    await sleep(isReal ? 500 : 5_000);
    // Its socket closes with the program, and nothing of that may arrive.
    execSync(
      'nft "add table t; add chain t c { type filter hook input priority 0; ip saddr 127.0.0.9 drop; }"',
    );
  },
  /** Prints the seconds for which the lock was held. */
  async waiter() {
    const one = await client();
    while (!(await value(one, "SELECT count(*) > 0 FROM pg_locks WHERE locktype = 'advisory'")))
      await sleep(20);
    const since = performance.now();
    await one.query('SELECT pg_advisory_lock(1)');
    return Math.round((performance.now() - since) / 1_000);
  },
  async crash() {
    const one = await client();
    await one.query('CREATE TABLE t (id serial, how text); CREATE UNLOGGED TABLE u AS SELECT 1');
    await one.query("INSERT INTO t (how) VALUES ('on')");
    await one.query('SET synchronous_commit = off');
    const pid = await value(one, 'SELECT pg_backend_pid()');
    let acknowledged = 0;
    try {
      for (; ; await sleep(5)) {
        await one.query("INSERT INTO t (how) VALUES ('off')");
        if ((acknowledged += 1) === 150 && isReal) process.kill(pid, 'SIGKILL');
      }
    } catch {
      // The server has crashed.
    }
    let [other, wasRefused] = [null, false];
    while (other === null)
      other = await client().catch(({ code }) => ((wasRefused ||= code === '57P03'), sleep(1, null)));
    const stored = Number(await value(other, "SELECT count(*) FROM t WHERE how = 'off'"));
    return JSON.stringify({
      wasRefused,
      lostSome: stored > 0 && stored < acknowledged,
      synchronous: await value(other, "SELECT count(*) FROM t WHERE how = 'on'"),
      unlogged: await value(other, 'SELECT count(*) FROM u'),
      hasGap: await value(other, "SELECT nextval('t_id_seq') > max(id) + 1 FROM t"),
    });
  },
  /** Looks at a row while its commit waits for the disk, and afterwards. */
  async slowCommit() {
    const [one, other] = [await client(), await client()];
    await one.query('CREATE TABLE slow AS SELECT 0 AS n');
    if (isReal) await one.query('SET commit_delay = 100000; SET commit_siblings = 0');
    else await sleep(1_100);
    await one.query('BEGIN; UPDATE slow SET n = 1');
    const commit = one.query('COMMIT');
    await sleep(20);
    const look =
      'SELECT n, (SELECT count(*) FROM (SELECT FROM slow FOR UPDATE SKIP LOCKED) s) free FROM slow';
    const during = (await other.query(look)).rows;
    await commit;
    return JSON.stringify([...during, ...(await other.query(look)).rows]);
  },
};
console.log(await cases[process.argv[2]](...process.argv.slice(3)));
process.exit();
