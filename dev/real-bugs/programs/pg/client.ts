import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { eventually } from '../common/eventually.ts';

let step = 'done';

export async function report(): Promise<void> {
  const db = new pg.Client({ host: 'db', user: 'reports' }).on('error', console.error);
  await db.connect();
  try {
    step = 'working';
    await db.query('SELECT now()');
    await sleep(500); // Renders the report.
  } finally {
    step = 'closing its connection';
    await db.end();
    step = 'done';
  }
}

export function everyReportEnds(): Promise<void> {
  return eventually(() => step === 'done', `a report is still ${step}`);
}
