/** Runs a task at 03:00 each day. As packages for cron jobs do, it drops a tick that comes late. */
export function daily(task) {
  const DAY_MS = 86_400_000;
  const dueMs = Math.floor((Date.now() - 3 * 3_600_000) / DAY_MS + 1) * DAY_MS + 3 * 3_600_000;
  setTimeout(
    () => {
      daily(task);
      if (Math.abs(Date.now() - dueMs) < 1_000) task(dueMs).catch(() => {});
    },
    dueMs - Date.now() + 5,
  );
}
