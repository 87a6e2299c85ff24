import assert from 'node:assert';

export async function pay({ amount }: { amount: number }) {
  const answer = await fetch(`http://wallet:8080/${amount}`);
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return (await answer.json()) as { isCovered: boolean; balance: number };
}

export async function balanceIsNotNegative() {
  const { balance } = await pay({ amount: 0 });
  assert(balance >= 0, `the balance is ${balance}`);
}
