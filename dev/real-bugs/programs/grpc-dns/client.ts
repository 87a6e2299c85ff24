import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { api } from './api.ts';

const client = new (grpc.makeGenericClientConstructor(api, 'Api'))(
  'api:50051',
  grpc.credentials.createInsecure(),
  {
    'grpc.service_config': '{"loadBalancingConfig":[{"round_robin":{}}]}',
    'grpc.dns_min_time_between_resolutions_ms': 2_000,
  },
);

export async function who(): Promise<string> {
  return promisify(client.who!).call(client, '?', { deadline: Date.now() + 2_000 });
}
