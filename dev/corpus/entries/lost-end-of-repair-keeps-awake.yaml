bug: >-
  A follower says only once that the repair of its log is over. When that message was lost in an idle
  group, the leader never asked again, and the group never went to sleep.
undo:
  - file: core/raft/sleep.ts
    replace: if (repairing && match === s.log.lastIndex) probe(s, now, peer);
    with: ''
guard:
  file: core/raft/sleep.test.ts
  test: sleeps although the message was lost in which a member said that its repair is over
