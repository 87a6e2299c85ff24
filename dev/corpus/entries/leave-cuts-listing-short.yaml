bug: >-
  leave() waited only for the requests that were in flight. A listing of several pages sent its next request
  afterwards, and ended with UNKNOWN.
undo:
  - file: core/host/client/client-driver.ts
    replace: 'this.#longCalls.add(call);'
    with: ''
guard:
  file: core/host/client/leave.test.ts
  test: waits for the last page of a listing
