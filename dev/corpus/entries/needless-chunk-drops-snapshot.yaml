bug: >-
  A follower dropped the snapshot that it was receiving when a late chunk of an older one arrived, whose
  entries it held but had not committed yet. The transfer then began again.
undo:
  - file: core/raft/snapshot-receiving.ts
    replace: 'if (s.rules.snapshotMatchesLog(m.snapshotTerm, s.log.termAt(m.index))) {'
    with: 'if (s.rules.snapshotMatchesLog(m.snapshotTerm, s.log.termAt(m.index))) { s.assembly = null;'
guard:
  file: core/raft/replication.test.ts
  test: a late chunk of a snapshot that the log covers does not undo the transfer of a newer one
