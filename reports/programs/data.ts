/** Which requests change data, and which concern the same data. */
import { accessesOf, overlap, type Access } from '../../properties/programs/requests/data-access.ts';
import { commitsConnection, type Request } from '../../properties/programs/requests/requests.ts';

const known = new WeakMap<Request, readonly Access[]>();

/** Lists the data that a request reads and writes. For a request of HTTP, that is its path. */
export function dataOf(request: Request): readonly Access[] {
  let accesses = known.get(request);
  if (accesses === undefined) known.set(request, (accesses = accessesOf([request], () => true)));
  return accesses;
}

export function changesData(request: Request): boolean {
  if (request.answerFacts?.error !== undefined) return false;
  return (
    dataOf(request).some(({ writes }) => writes) ||
    request.facts.action === 'publishes' ||
    commitsConnection(request)
  );
}

export function sharesData(a: Request, b: Request): boolean {
  return dataOf(a).some((one) => dataOf(b).some((other) => overlap(one, other)));
}

/** Whether the order of two requests can matter to their data. */
export function conflicts(a: Request, b: Request): boolean {
  return sharesData(a, b) && (changesData(a) || changesData(b));
}
