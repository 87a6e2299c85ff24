bug: >-
  When a chunk of a snapshot or its answer was lost, the leader waited half a second before it sent the
  chunk again. Over a lossy link, a follower did not catch up within five seconds.
undo:
  - file: core/raft/snapshot-sending.ts
    replace: if (complete && now - sending.movedAt < s.timings.snapshotRetryUs) return;
    with: if (now - sending.movedAt < s.timings.snapshotRetryUs) return;
guard:
  file: core/interaction/interaction.test.ts
  test: snapshot-first-chunk-lost.txt
