bug: >-
  The checker of progress accused a group that refused to open a session, although its limit of sessions
  was reached, and the sessions of dead clients had not expired yet.
undo:
  - file: properties/liveness/session-excuses.ts
    replace: return refusal !== undefined &&
    with: return false && refusal !== undefined &&
guard:
  file: properties/liveness/core-terms.test.ts
  test: while the limit is reached
