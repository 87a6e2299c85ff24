bug: >-
  Near its quota, a leader refuses commands until it has applied its log. The checker replication-advances
  wrongly expected it to accept them as soon as the log was committed.
undo:
  - file: properties/raft/replication/refusals-explained.ts
    replace: '(applied[node] ?? 0) >= leader.appended'
    with: leader.commit >= leader.appended
guard:
  file: properties/raft/replication/commits-advance.test.ts
  test: must have entries that it has not applied, if it says so
