bug: >-
  A client tried one replica after the other, with a timeout for each. When half of a group of 51 was cut
  off, an operation gave up before the client had come to a replica that it could reach.
undo:
  - file: core/client/dispatcher.ts
    replace: if (isNews) this.#scout();
    with: ''
guard:
  file: core/client/client.test.ts
  test: finds replica 50, the only one of 51 that it can reach, within 2.5 s
