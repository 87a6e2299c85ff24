import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from './ask.mjs';

const submitted = new Set();
const rendered = [];
let last = '0-0';

/** Reads events until the stream ends, or has been silent for a while. */
async function readEvents() {
  const abort = new AbortController();
  const silence = setTimeout(() => abort.abort(), 8_000);
  try {
    const { body } = await fetch('http://front/events', {
      headers: { 'last-event-id': last },
      signal: abort.signal,
    });
    let rest = '';
    for await (const text of body.pipeThrough(new TextDecoderStream())) {
      silence.refresh();
      const events = (rest + text).split('\n\n');
      rest = events.pop();
      for (const [, id, job] of events.map((event) => /^id: (.*)\ndata: (.*)$/.exec(event)).filter(Boolean)) {
        last = id;
        rendered.push(job);
      }
    }
  } finally {
    clearTimeout(silence);
  }
}

async function follow() {
  for (; ; await sleep(1_000)) await readEvents().catch(() => undefined);
}
void follow();

export async function submit({ job }) {
  await ask(`http://front/jobs/${job}`, {});
  submitted.add(job);
}

export async function eachJobIsReportedOnce() {
  const missing = () => [...submitted].find((job) => !rendered.includes(job));
  for (let wait = 0; wait < 25 && missing() !== undefined; wait += 1) await sleep(1_000);
  assert(missing() === undefined, `job ${missing()} was submitted, and never reported`);
  const twice = rendered.find((job, i) => rendered.indexOf(job) !== i);
  assert(twice === undefined, `job ${twice} was reported twice`);
}
