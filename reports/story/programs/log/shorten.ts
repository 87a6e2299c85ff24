/** A request in one short line. */
import { type Request, wholeText } from '../../../../properties/run/requests.ts';

export function shortRequest(request: Request, _max: number): string {
  return wholeText(request).replaceAll(/\s+/g, ' ');
}
