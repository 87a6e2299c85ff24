import type { ChangeFacts, Json } from '../../../../core/observe-requests.ts';
import type { ServerDefinition } from '../definition.ts';
import { makeStubHost } from './host.ts';

export const stub: ServerDefinition = {
  name: 'stub',
  faults: { role: 'third-party' },
  describeChange({ place, after }) {
    const {
      method,
      headers,
      query,
      body,
      status = 200,
      response,
      effect,
    } = after as { readonly [name: string]: Json };
    return {
      kind: 'request',
      name: `${method as string} ${place}`,
      after: { query: query!, body: body! },
      headers: headers as ChangeFacts['headers'],
      response,
      isRefused: Number(status) >= 300,
      ...(effect !== undefined && { effect: effect as ChangeFacts['effect'] }),
    };
  },
  makeHost: makeStubHost,
};
