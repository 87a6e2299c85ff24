import { eventually } from '../common/eventually.ts';
import { get } from '../common/get.ts';

export async function sweeps(): Promise<number> {
  return Number(await get('http://sweeper/'));
}

export async function sweepsGoOn(): Promise<void> {
  const before = await sweeps();
  await eventually(async () => (await sweeps()) > before, 'the job has not run');
}
