import fetch from 'node-fetch';
import { eventually } from '../common/eventually.ts';

let running = 0;

export async function download(): Promise<string> {
  running += 1;
  try {
    return await (await fetch('http://exports/')).text();
  } finally {
    running -= 1;
  }
}

export function everyDownloadEnds(): Promise<void> {
  return eventually(() => running === 0, 'a download has neither succeeded nor failed');
}
