import assert from 'node:assert';
import EventSource from 'eventsource';

const received: string[] = [];
new EventSource('http://ticker/').onmessage = ({ data }: { data: string }) => received.push(data);

export function headlines(): number {
  return received.length;
}

export function noHeadlineComesTwice(): void {
  const repeated = received.find((headline, index) => received.indexOf(headline) < index);
  assert(repeated === undefined, `${repeated} came twice`);
}
