// The adapter for proper-lockfile.
import lockfile from 'proper-lockfile';

export async function withLock(name, work) {
  const lost = new AbortController();
  const options = { realpath: false, stale: 2_000, onCompromised: () => lost.abort() };
  const release = await lockfile.lock(`/tmp/${name}`, options);
  try {
    await work({ signal: lost.signal });
  } finally {
    await release();
  }
}
