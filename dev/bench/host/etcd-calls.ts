/** The few calls of etcd's gRPC API that the benchmark makes (https://etcd.io/docs/v3.4/learning/api/). */
import { readFileSync } from 'node:fs';
import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js';
import type { TlsFiles } from '../../../core/host/index.ts';

/** A message, from the type and the number of each field. */
function message(fields: {
  readonly [name: string]: readonly [type: string, id: number, rule?: 'repeated'];
}): object {
  return {
    fields: Object.fromEntries(
      Object.entries(fields).map(([name, [type, id, rule]]) => [name, { type, id, rule }]),
    ),
  };
}

const messages = {
  Ignored: message({}),
  Key: message({ key: ['bytes', 1] }),
  Put: message({ key: ['bytes', 1], value: ['bytes', 2], lease: ['int64', 3] }),
  Range: message({
    key: ['bytes', 1],
    end: ['bytes', 2],
    limit: ['int64', 3],
    order: ['int32', 5],
    by: ['int32', 6],
  }),
  Compare: message({
    target: ['int32', 2],
    key: ['bytes', 3],
    createRevision: ['int64', 5],
    modRevision: ['int64', 6],
  }),
  Step: message({ range: ['Range', 1], put: ['Put', 2] }),
  Txn: message({ compare: ['Compare', 1, 'repeated'], success: ['Step', 2, 'repeated'] }),
  TxnAnswer: message({ succeeded: ['bool', 2], steps: ['StepAnswer', 3, 'repeated'] }),
  StepAnswer: message({ range: ['RangeAnswer', 1] }),
  RangeAnswer: message({ found: ['Found', 2, 'repeated'] }),
  Found: message({ modRevision: ['int64', 3], value: ['bytes', 5] }),
  Grant: message({ ttl: ['int64', 1] }),
  Granted: message({ id: ['int64', 2] }),
  Lock: message({ name: ['bytes', 1], lease: ['int64', 2] }),
  Locked: message({ key: ['bytes', 2] }),
  Header: message({ member: ['uint64', 2] }),
  Status: message({ header: ['Header', 1], leader: ['uint64', 4] }),
};

const calls = {
  put: ['/etcdserverpb.KV/Put', 'Put', 'Ignored'],
  range: ['/etcdserverpb.KV/Range', 'Range', 'Ignored'],
  delete: ['/etcdserverpb.KV/DeleteRange', 'Key', 'Ignored'],
  txn: ['/etcdserverpb.KV/Txn', 'Txn', 'TxnAnswer'],
  grant: ['/etcdserverpb.Lease/LeaseGrant', 'Grant', 'Granted'],
  lock: ['/v3lockpb.Lock/Lock', 'Lock', 'Locked'],
  unlock: ['/v3lockpb.Lock/Unlock', 'Key', 'Ignored'],
  status: ['/etcdserverpb.Maintenance/Status', 'Ignored', 'Status'],
} as const;

export interface EtcdConnection {
  call<Answer>(name: keyof typeof calls, request: object): Promise<Answer>;
  close(): void;
}

export async function connectToEtcd(address: string, files: TlsFiles): Promise<EtcdConnection> {
  // Only a clone has these packages, and other sections must load without them.
  const [grpc, loader] = await Promise.all([import('@grpc/grpc-js'), import('@grpc/proto-loader')]);
  const methods = Object.fromEntries(
    Object.entries(calls).map(([name, [, requestType, responseType]]) => [
      name,
      { requestType, responseType },
    ]),
  );
  const definition = { nested: { ...messages, Etcd: { methods } } } as Parameters<typeof loader.fromJSON>[0];
  const service = loader.fromJSON(definition, { longs: String })['Etcd'] as ServiceDefinition;
  const [ca, key, cert] = [files.ca, files.key, files.cert].map((path) => readFileSync(path));
  const client = new grpc.Client(
    address,
    // The certificates name no hosts.
    grpc.credentials.createSsl(ca, key, cert, { checkServerIdentity: () => undefined }),
    {
      'grpc.use_local_subchannel_pool': 1,
      'grpc.enable_http_proxy': 0,
      'grpc.ssl_target_name_override': 'etcd',
    },
  );
  return {
    call: <Answer>(name: keyof typeof calls, request: object) =>
      new Promise<Answer>((resolve, reject) => {
        const method = service[name] as MethodDefinition<object, Answer>;
        client.makeUnaryRequest(
          calls[name][0],
          method.requestSerialize,
          method.responseDeserialize,
          request,
          (error, answer) => (error === null ? resolve(answer!) : reject(error)),
        );
      }),
    close: () => client.close(),
  };
}
