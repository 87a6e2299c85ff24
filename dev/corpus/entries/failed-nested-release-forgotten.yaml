bug: >-
  A holder did not notice that the release of an again() had given up. If its last release failed, too, it
  repeated only that one, and the lock stayed held until its lease expired.
undo:
  - file: core/client/held-lock.ts
    replace: "else if (then === null && outcome !== 'ok') {"
    with: 'else if (false) {'
guard:
  file: core/client/held-lock.test.ts
  test: the release of an again() that fails before the last release is repeated without a time limit
