/** Reads the reason of a failed call from its error. */
import type { ObservationOf } from '../../../../core/observe.ts';
import { withCauses } from '../../../../core/text/errors.ts';
import { isError } from '../../../../core/text/realms.ts';
import { errorText, framesIn } from '../../../../sim/programs/index.ts';
import { ExportError } from './exports.ts';
import { RouteError } from './http-calls.ts';

type Sign = ObservationOf<'callRejected'>['sign'];

/** The first one that fits counts. An error of gRPC begins with its status. */
const signs: readonly (readonly [Sign, RegExp])[] = [
  ['refused', /\b(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH)\b/],
  ['reset', /\b(ECONNRESET|EPIPE|UND_ERR_SOCKET)\b|socket hang up|other side closed|terminated unexpectedly/],
  ['time-out', /ETIMEDOUT|time(d )?-?out|^AbortError\b|\b4 DEADLINE_EXCEEDED\b/i],
  ['server-error', /\b(2 UNKNOWN|13 INTERNAL|14 UNAVAILABLE|15 DATA_LOSS):/],
];

/** Call it during the program's event, because a stack is computed when it is first read. */
export function signOf(error: unknown): Sign {
  if (error instanceof RouteError) return 'own';
  const texts = withCauses(error).map(errorText);
  const [sign] = signs.find(([, words]) => texts.some((text) => words.test(text))) ?? [];
  return sign ?? (!(error instanceof ExportError) && isFromPackage(error) ? 'package' : 'own');
}

export function isFromPackage(error: unknown): boolean {
  return isError(error) && framesIn(error.stack)[0]?.includes('/node_modules/') === true;
}
