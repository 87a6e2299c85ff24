bug: >-
  In an idle group that sent no heartbeats, a candidate woke a follower. That follower let its leader sleep
  on, campaigned because it heard no heartbeats, and deposed a healthy leader.
undo:
  - file: core/raft/sleep.ts
    replace: if (isSameBoot && s.rules.followerRousesLeader())
    with: if (false)
guard:
  file: dev/corpus/repros.test.ts
  test: one-link-down-asleep-1.json
