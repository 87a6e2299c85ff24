/** Classifies a response of HTTP, gRPC, GraphQL or a client's function as succeeded, refused or failed. */
import { jsonIn } from '../../../../core/text/plain-data.ts';
import type { Response } from '../../../../properties/backends/atomic/outcome.ts';
import { errorResult, listedError, saysNo } from '../../../programs/services/clients/graphql-errors.ts';
import type { Resent } from '../../../programs/services/clients/resend.ts';
import { isGraphQl } from '../requests/fields.ts';
import type { Call } from './harness.ts';
import type { Request } from '../plan/trial.ts';

/** UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, UNAVAILABLE and DATA_LOSS leave open what was done. */
const GRPC_FAILURES = [2, 4, 13, 14, 15];
const NONE: Response = { status: 'no response', result: 'failed', body: '' };

export function responseOf(request: Request, { end }: Call): Response {
  if (end === null) return NONE;
  if (!end.isOk) return { status: 'rejected', result: 'failed', body: '' };
  if (request.http !== undefined) {
    const resent = end.value as Resent;
    return { ...httpResponse(resent, isGraphQl(request)), ...(resent.setsCookie && { setsCookie: true }) };
  }
  return {
    status: 'resolved',
    result: saysNo(end.value) ? 'refused' : 'succeeded',
    body: JSON.stringify(end.value),
  };
}

function httpResponse({ status, grpcStatus, body }: Resent, isOfGraphQl: boolean): Response {
  if (status === 0) return NONE;
  if (grpcStatus === 0) return { status: 'gRPC OK', result: 'succeeded', body };
  if (grpcStatus !== null)
    return {
      status: `gRPC ${grpcStatus}`,
      result: GRPC_FAILURES.includes(grpcStatus) ? 'failed' : 'refused',
      body,
    };
  if (status >= 400) return { status: String(status), result: status >= 500 ? 'failed' : 'refused', body };
  const value = jsonIn(body) ?? null;
  // GraphQL does not say whether a mutation with errors has changed anything.
  if (listedError(value) !== undefined) return { status: `${status} with errors`, result: 'failed', body };
  if (isOfGraphQl && errorResult(value) !== undefined)
    return { status: `${status} with an error result`, result: 'refused', body };
  // Such a request may count as not made. Its status is still compared as it is.
  return { status: String(status), result: saysNo(value) ? 'refused' : 'succeeded', body };
}
