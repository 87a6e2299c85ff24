bug: >-
  A follower dropped the snapshot that it was receiving whenever a late copy of a chunk arrived whose
  snapshot it had already committed. With many late copies, the transfer began again and again.
undo:
  - file: core/raft/snapshot-receiving.ts
    replace: 'if (s.rules.snapshotIsStale(m.index, s.commitIndex)) {'
    with: 'if (s.rules.snapshotIsStale(m.index, s.commitIndex)) { s.assembly = null;'
guard:
  file: core/interaction/interaction.test.ts
  test: late-chunk-of-an-older-snapshot.txt
