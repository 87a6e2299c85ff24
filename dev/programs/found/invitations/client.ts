import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

type Meeting = { meeting: string; guests: string[] };

export async function schedule(meeting: Meeting) {
  const headers = { 'content-type': 'application/json' };
  const answer = await fetch('http://api/meetings', {
    method: 'POST',
    headers,
    body: JSON.stringify(meeting),
  });
  if (!answer.ok) throw new Error(`HTTP ${answer.status}`);
}

export async function everyGuestIsInvited() {
  await sleep(15_000);
  const meetings = (await (await fetch('http://api/meetings')).json()) as Meeting[];
  const mails = (await (await fetch('http://mail/-/requests')).json()) as {
    body: { to: string; meeting: string };
  }[];
  for (const { meeting, guests } of meetings)
    for (const guest of guests)
      assert(
        mails.some(({ body }) => body.to === guest && body.meeting === meeting),
        `${guest} got no invitation to ${meeting}`,
      );
}
