// What the clients do, and the check at the end of a run.
import assert from 'node:assert';

export async function payOut({ id }: { id: string }) {
  const response = await fetch(`http://payouts:8080/${id}`);
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.text();
}

export async function nobodyIsPaidTwice() {
  const paid = (await (await fetch('http://payouts:8080/paid')).text()).split('\n');
  const twice = paid.find((id, i) => paid.indexOf(id) < i);
  assert(twice === undefined, `payout ${twice} was made twice`);
}
