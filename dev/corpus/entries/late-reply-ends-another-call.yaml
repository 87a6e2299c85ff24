bug: >-
  After follow() had left a replica out and named it again, the client numbered its attempts there from the
  start. A late reply to an earlier call then ended another call with the wrong result.
undo:
  - file: core/client/dispatcher.ts
    replace: 'const peer = this.#known.get(node) ?? {'
    with: 'const peer = this.#peers?.find((one) => one.node === node) ?? {'
guard:
  file: core/client/client.test.ts
  test: a late reply of a replica that was left and is followed again ends no other call
