import assert from 'node:assert/strict';

export async function collect({ member, points }: { member: number; points: number }) {
  const answer = await fetch(`http://points/members/${member}/points`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ points }),
  });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

export async function pointsAddUp() {
  const answer = await fetch('http://points/members');
  for (const { id, points, booked } of (await answer.json()) as {
    id: number;
    points: number;
    booked: number;
  }[])
    assert.equal(points, booked, `member ${id} has ${points} points, but ${booked} were booked`);
}
