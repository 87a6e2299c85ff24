import assert from 'node:assert';
import { get } from '../common/get.ts';

export function forecast({ town }: { town: number }): Promise<string> {
  return get(`http://weather/${town}`);
}

export async function eachForecastIsComputedOnce(): Promise<void> {
  const towns: string[] = JSON.parse(await get('http://weather/computed'));
  const repeated = towns.find((town, index) => towns.indexOf(town) < index);
  assert(repeated === undefined, `the forecast of town ${repeated} was computed twice`);
}
