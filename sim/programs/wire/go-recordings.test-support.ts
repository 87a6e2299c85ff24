/** What real Go programs have written to their connections. */

export interface Write {
  readonly isClient: boolean;
  readonly data: Buffer;
}

/** Each write is in base64, after `>` if it is the client's, and after `<` if it is the server's. */
function writesIn(text: string): Write[] {
  return (text.match(/[<>][^<>]+/g) ?? []).map((one) => ({
    isClient: one.startsWith('>'),
    data: Buffer.from(one.slice(1), 'base64'),
  }));
}

/** The same bytes, with each write cut into pieces, as by a small buffer. The first write stays whole. */
export function inPieces([first, ...others]: readonly Write[], size: number): Write[] {
  const pieces = others.flatMap(({ isClient, data }) =>
    Array.from({ length: Math.ceil(data.length / size) }, (_, at) => ({
      isClient,
      data: data.subarray(at * size, (at + 1) * size),
    })),
  );
  return [first!, ...pieces];
}

/**
 * hashicorp/raft 1.7.3: a pre-vote, a vote, a heartbeat and TimeoutNow. Then two AppendEntries in a pipeline,
 * of which the second is refused, and a snapshot that fails. The content of that snapshot is `{"term":7}`.
 */
export const hashicorp = writesIn(`
  >BIakQWRkcqNhOjGiSUShYaxMYXN0TG9nSW5kZXgBq0xhc3RMb2dUZXJtAa9Qcm90b2NvbFZlcnNpb24DpFRlcm0C
  <oIWkQWRkcsCnR3JhbnRlZMOiSUTAr1Byb3RvY29sVmVyc2lvbgCkVGVybQI=
  >AYikQWRkcqNhOjGpQ2FuZGlkYXRlwKJJRKFhrExhc3RMb2dJbmRleAGrTGFzdExvZ1Rlcm0BskxlYWRlcnNoaXBUcmFuc2ZlcsKvUHJ
  vdG9jb2xWZXJzaW9uA6RUZXJtAg==
  <oIakQWRkcsCnR3JhbnRlZMOiSUTApVBlZXJzwK9Qcm90b2NvbFZlcnNpb24ApFRlcm0C
  >AImkQWRkcqNhOjGnRW50cmllc8CiSUShYaZMZWFkZXLAsUxlYWRlckNvbW1pdEluZGV4AKxQcmV2TG9nRW50cnkAq1ByZXZMb2dUZXJ
  tAK9Qcm90b2NvbFZlcnNpb24DpFRlcm0C
  <oIekQWRkcsCiSUTAp0xhc3RMb2cArk5vUmV0cnlCYWNrb2Zmwq9Qcm90b2NvbFZlcnNpb24Ap1N1Y2Nlc3PDpFRlcm0C
  >A4OkQWRkcqNhOjGiSUShYa9Qcm90b2NvbFZlcnNpb24D
  <oIOkQWRkcsCiSUTAr1Byb3RvY29sVmVyc2lvbgA=
  >AImkQWRkcqNhOjGnRW50cmllc5OGqkFwcGVuZGVkQXSvAQAAAAAAAAAAAAAAAP//pERhdGHaAEKBp1NlcnZlcnOSg6dBZGRyZXNzo2I
  6MaJJRKFiqFN1ZmZyYWdlAIOnQWRkcmVzc6NhOjGiSUShYahTdWZmcmFnZQCqRXh0ZW5zaW9uc8ClSW5kZXgBpFRlcm0BpFR5cGUFhqp
  BcHBlbmRlZEF0rwEAAAAAAAAAAAAAAAD//6REYXRhwKpFeHRlbnNpb25zwKVJbmRleAKkVGVybQKkVHlwZQGGqkFwcGVuZGVkQXSvAQA
  AAA6zLMEAAAAAAAAApERhdGGi//6qRXh0ZW5zaW9uc8ClSW5kZXgDpFRlcm0CpFR5cGUAoklEoWGmTGVhZGVywLFMZWFkZXJDb21taXR
  JbmRleACsUHJldkxvZ0VudHJ5AKtQcmV2TG9nVGVybQCvUHJvdG9jb2xWZXJzaW9uA6RUZXJtAg==
  >AImkQWRkcqNhOjGnRW50cmllc5GGqkFwcGVuZGVkQXSvAQAAAAAAAAAAAAAAAP//pERhdGGseyJvcCI6InB1dCJ9qkV4dGVuc2lvbnP
  ApUluZGV4BKRUZXJtAqRUeXBlAKJJRKFhpkxlYWRlcsCxTGVhZGVyQ29tbWl0SW5kZXgDrFByZXZMb2dFbnRyeQOrUHJldkxvZ1Rlcm0
  Cr1Byb3RvY29sVmVyc2lvbgOkVGVybQI=
  <oIekQWRkcsCiSUTAp0xhc3RMb2cArk5vUmV0cnlCYWNrb2Zmwq9Qcm90b2NvbFZlcnNpb24Ap1N1Y2Nlc3PDpFRlcm0C
  <oIekQWRkcsCiSUTAp0xhc3RMb2cArk5vUmV0cnlCYWNrb2Zmwq9Qcm90b2NvbFZlcnNpb24Ap1N1Y2Nlc3PCpFRlcm0C
  >AoykQWRkcqNhOjGtQ29uZmlndXJhdGlvbsCyQ29uZmlndXJhdGlvbkluZGV4AKJJRKFhrExhc3RMb2dJbmRleASrTGFzdExvZ1Rlcm0
  CpkxlYWRlcqNhOjGlUGVlcnPAr1Byb3RvY29sVmVyc2lvbgOkU2l6ZQqvU25hcHNob3RWZXJzaW9uAKRUZXJtAg==
  >eyJ0ZXJtIjo3fQ==
  <pGZ1bGyFpEFkZHLAoklEwK9Qcm90b2NvbFZlcnNpb24Ap1N1Y2Nlc3PCpFRlcm0C
`);

/** hashicorp/raft of 2016, after a byte that chooses the protocol: a vote, and one entry. */
export const oldHashicorp = writesIn(`
  >AQ==
  >AYSpQ2FuZGlkYXRlo2E6MaxMYXN0TG9nSW5kZXgAq0xhc3RMb2dUZXJtAKRUZXJtAQ==
  <oIOnR3JhbnRlZMOlUGVlcnPApFRlcm0B
  >AIanRW50cmllc5GEpERhdGGheKVJbmRleAGkVGVybQGkVHlwZQCmTGVhZGVyo2E6MbFMZWFkZXJDb21taXRJbmRleACsUHJldkxvZ0V
  udHJ5AKtQcmV2TG9nVGVybQCkVGVybQE=
  <oISnTGFzdExvZwCuTm9SZXRyeUJhY2tvZmbCp1N1Y2Nlc3PDpFRlcm0B
`);

/**
 * net/rpc after `rpc.DialHTTP`: a vote, and two AppendEntries whose responses come in the other order. The
 * first has three entries and is accepted. The last call fails.
 */
export const netRpc = writesIn(`
  >Q09OTkVDVCAvX2dvUlBDXyBIVFRQLzEuMAoK
  <SFRUUC8xLjAgMjAwIENvbm5lY3RlZCB0byBHbyBSUEMKCg==
  >Ln8DAQEHUmVxdWVzdAH/gAABAgENU2VydmljZU1ldGhvZAEMAAEDU2VxAQYAAAAV/4ABEFJhZnQuUmVxdWVzdFZvdGUAUP+BAwEBCFZ
  vdGVBcmdzAf+CAAEEAQRUZXJtAQQAAQtDYW5kaWRhdGVJZAEEAAEMTGFzdExvZ0luZGV4AQQAAQtMYXN0TG9nVGVybQEEAAAAB/+CAQI
  CAQA=
  <Ov+DAwEBCFJlc3BvbnNlAf+EAAEDAQ1TZXJ2aWNlTWV0aG9kAQwAAQNTZXEBBgABBUVycm9yAQwAAAAV/4QBEFJhZnQuUmVxdWVzdFZ
  vdGUAMP+FAwEBCVZvdGVSZXBseQH/hgABAgEEVGVybQEEAAELVm90ZUdyYW50ZWQBAgAAAAf/hgECAQEA
  >Gf+AARJSYWZ0LkFwcGVuZEVudHJpZXMBAQBu/4cDAQEKQXBwZW5kQXJncwH/iAABBgEEQmFzZQH/igABCExlYWRlcklkAQQAAQxQcmV
  2TG9nSW5kZXgBBAABC1ByZXZMb2dUZXJtAQQAAQdFbnRyaWVzAf+QAAEMTGVhZGVyQ29tbWl0AQQAAAAb/4kDAQEEQmFzZQH/igABAQE
  EVGVybQEGAAAAG/+PAgEBDFtdbWFpbi5FbnRyeQH/kAAB/4wAADD/iwMBAQVFbnRyeQH/jAABAwEEVGVybQEEAAEHQ29tbWFuZAEQAAE
  CQXQB/44AAAAQ/40FAQEEVGltZQH/jgAAAEv/iAEBAQAEAwECAQhtYWluLlB1dP+RAwEBA1B1dAH/kgABBAEDS2V5AQwAAQRUYWdzAf+
  UAAEFUmF0aW8BCAABBUlubmVyARAAAAAe/5MEAQEObWFwW3N0cmluZ11pbnQB/5QAAQwBBAAAX/+SMQEBawEBAXj+AlgB/uA/AQhtYWl
  uLkRlbP+VAwEBA0RlbAH/lgABAQEDS2V5AQwAAAAI/5YEAQFkAAABDwEAAAAOsyzBAAAAAAD//wABAgEDaW50BAIADgABAgAA
  >Gf+AARJSYWZ0LkFwcGVuZEVudHJpZXMBAgAL/4gBAQEAAgoBAgA=
  <Gf+EARJSYWZ0LkFwcGVuZEVudHJpZXMBAgAv/5cDAQELQXBwZW5kUmVwbHkB/5gAAQIBBEJhc2UB/4oAAQdTdWNjZXNzAQIAAAAb/4k
  DAQEEQmFzZQH/igABAQEEVGVybQEGAAAAB/+YAQEBAAA=
  <Gf+EARJSYWZ0LkFwcGVuZEVudHJpZXMBAQAJ/5gBAQEAAQEA
  >F/+AARBSYWZ0LlJlcXVlc3RWb3RlAQMABf+CARIA
  <IP+EARBSYWZ0LlJlcXVlc3RWb3RlAQMBB3N0b3BwZWQACv+ZAwEC/5oAAAAD/5oA
`);

/** net/rpc/jsonrpc: a vote. */
export const jsonRpc = writesIn(`
  >eyJtZXRob2QiOiJSYWZ0LlJlcXVlc3RWb3RlIiwicGFyYW1zIjpbeyJUZXJtIjoxLCJDYW5kaWRhdGVJZCI6MCwiTGFzdExvZ0luZGV
  4IjowLCJMYXN0TG9nVGVybSI6MH1dLCJpZCI6MH0K
  <eyJpZCI6MCwicmVzdWx0Ijp7IlRlcm0iOjEsIlZvdGVHcmFudGVkIjp0cnVlfSwiZXJyb3IiOm51bGx9Cg==
`);

/** One value of gob: a request for a vote in term 3. */
export const gobBody = writesIn(`
  >UP+BAwEBCFZvdGVBcmdzAf+CAAEEAQRUZXJtAQQAAQtDYW5kaWRhdGVJZAEEAAEMTGFzdExvZ0luZGV4AQQAAQtMYXN0TG9nVGVybQE
  EAAAABf+CAQYA
`);

/**
 * grpc-go 1.82: a stream with two AppendEntries, of which the second is refused. Then two calls of `Step`,
 * each with a MsgVote of etcd in a field of bytes.
 */
export const grpc = writesIn(`
  >UFJJICogSFRUUC8yLjANCg0KU00NCg0K
  >AAAABAAAAAAA
  <AAAGBAAAAAAAAAUAAEAA
  <AAAABAEAAAAA
  >AAAABAEAAAAAAABAAQQAAAABg4ZFlWLF9o5UsQ11lqkwVJsMVGs1ZaDVF0EBYl+LHXXQYg0mPUxNZWR6iprKyLTHYCu8JcNAAnRlhk2
  DNQWxHwAAFAAAAAAAAQAAAAAPCAEiBAgBEAEiBQgBGgF4AAAPAAAAAAABAAAAAAoQAhgBIgIIAQgB
  <AAAECAAAAAAAAAAAFAAACAYAAAAAAAIEEBAJDgcHAAAOAQQAAAABiF+LHXXQYg0mPUxNZWQAAAkAAAAAAAEAAAAABAgBEAEAAAcAAAA
  AAAEAAAAAAggBAAAYAQUAAAABQIiaysiyEjTajwEwQImaysi1JUIHMX8AAAAEAwAAAAABAAAAAA==
  >AAAIBgEAAAAAAgQQEAkOBwcAAAQIAAAAAAAAAAAJAAAIBgAAAAAAAgQQEAkOBwcAAAQDAAAAAAEAAAAAAAARAQQAAAADg4ZFiWLF9o5
  Usbklr8LBwL8AAA8AAQAAAAMAAAAACgoICAUQAhgBIAI=
  <AAAIBgEAAAAAAgQQEAkOBwcAAAQIAAAAAAAAAAAeAAAIBgAAAAAAAgQQEAkOBwcAAAIBBAAAAAOIwAAABQAAAAAAAwAAAAAAAAACAQU
  AAAADv74=
  >AAAIBgEAAAAAAgQQEAkOBwcAAAQIAAAAAAAAAAAMAAAIBgAAAAAAAgQQEAkOBwcAAAcBBAAAAAWDhr7CwcC/AAAPAAEAAAAFAAAAAAo
  KCAgFEAIYASAD
  <AAAIBgEAAAAAAgQQEAkOBwcAAAQIAAAAAAAAAAAPAAAIBgAAAAAAAgQQEAkOBwcAAAIBBAAAAAWIwAAABQAAAAAABQAAAAAAAAACAQU
  AAAAFv74=
  >AAAIBgEAAAAAAgQQEAkOBwcAAAQIAAAAAAAAAAAFAAAIBgAAAAAAAgQQEAkOBwc=
  <AAAIBgEAAAAAAgQQEAkOBwc=
`);

/** The descriptor of that service, compressed with gzip. */
export const grpcDescriptor = writesIn(`
  >H4sIAAAAAAAA/1yQT0vDMBjGjc3++K5uI2OzzkspKD2FMT/BUPGyraN6L7V9HYWuCWl0Fr+8JJUddgo8+YXf8wR6iksltGBEBRk4a7F
  nLlCN6uARn4SU3QLVjUTv0ifhcDngiq/Fnr83Eg2Ypzr1HJ+EbnAP1KYjGKyj1+Qp2mxW2+fxBXOhb4JtFO3GJPiF7kpKrPIzzwyGUuF
  3Uop9gpVWjTVSNoXrU25xx8Y30DNUgbVHfSccLLttM3YHkxLTHFWSicOh0ElR5fjjdcyr4AE6McqyOXOPoFd/ZRnWtZX2gwk4cXo8DTS
  Uu9wBjdNPzRYwbRe8tAV2hcSyqJBdccXbm3mfK25NIVkQNgP6plEy0zFOj/P/86Nrv/7xLwAA//+DpgtkhQEAAA==
`);

/** The stream `msgappv2` of etcd 3.7: entries 5, 6 and 7, each in a message of its own, and a keep-alive. */
export const etcdAppends = writesIn(`
  >R0VUIC9yYWZ0L3N0cmVhbS9tc2dhcHAvMiBIVFRQLzEuMQ0KSG9zdDogYQ0KDQo=
  <SFRUUC8xLjEgMjAwIE9LDQpYLUV0Y2QtQ2x1c3Rlci1JZDogMQ0KWC1TZXJ2ZXItVmVyc2lvbjogMy43LjENCkRhdGU6IFR1ZSwgMDU
  gSmFuIDIwMjcgMTI6NDg6MTAgR01UDQpUcmFuc2Zlci1FbmNvZGluZzogY2h1bmtlZA0KDQo=
  <MjANCgIAAAAAAAAAFwgDEAIYASACKAIwBDoHEAIYBSIBeEAEDQo=
  <MjANCgEAAAAAAAAAAQAAAAAAAAAHEAIYBiIBeQAAAAAAAAAFDQo=
  <MWYNCgEAAAAAAAAAAQAAAAAAAAAGEAIYByIAAAAAAAAAAAYNCg==
  <MQ0KAA0K
`);

/** Its stream `message`: a heartbeat and a keep-alive. */
export const etcdMessages = writesIn(`
  >R0VUIC9yYWZ0L3N0cmVhbS9tZXNzYWdlLzIgSFRUUC8xLjENCkhvc3Q6IGENCg0K
  <SFRUUC8xLjEgMjAwIE9LDQpYLUV0Y2QtQ2x1c3Rlci1JZDogMQ0KWC1TZXJ2ZXItVmVyc2lvbjogMy43LjENCkRhdGU6IFR1ZSwgMDU
  gSmFuIDIwMjcgMTI6NDg6MTAgR01UDQpUcmFuc2Zlci1FbmNvZGluZzogY2h1bmtlZA0KDQo=
  <MTINCgAAAAAAAAAKCAgQAhgBIAJABQ0K
  <YQ0KAAAAAAAAAAIICA0K
`);
