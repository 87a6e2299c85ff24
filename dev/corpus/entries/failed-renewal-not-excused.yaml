bug: >-
  A renewal had 60 ms of its lease left when the leader was cut off, so it failed before the client could
  send anything. The checker progress excused only a renewal with an unknown outcome, and raised a false
  alarm.
undo:
  - file: properties/liveness/core-terms.ts
    replace: "op['f'] === 'renew' && at - invokedAt"
    with: "op['f'] === 'renew' && ending.outcome === 'info' && at - invokedAt"
guard:
  file: properties/liveness/core-terms.test.ts
  test: accepts a renewal that fails because too little is left of its lease
