bug: >-
  A candidate asked each voter only once. A bare majority of 51 servers needs every one of a hundred
  messages for an election, so with 2 % loss it had no leader for five seconds.
undo:
  - file: core/raft/election.ts
    replace: 's.askAgainAt = isLarge ? now + s.timings.heartbeatUs : never;'
    with: s.askAgainAt = never;
guard:
  file: core/raft/election.test.ts
  test: in a large group asks again those voters that have not answered
