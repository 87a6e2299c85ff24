# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: converges
    place:
    message: The edit op1005, which client-2 made at 1.307 s before a restart, is missing on client-1 and client-2 at the end of the run. No replica has it.
    scenario: tab
    fingerprints: [ e2d8f4a66a3b ]
    fingerprintFormat: 2

  - check: lost-folder
    place:
    message: "An fsync is missing: raft-3 synced its new file /app/data/raft.log, but not the folders /app and /app/data, so a power cut removed the file. Sync the folders /app and /app/data after creating the file. ext4 would have kept the file, because its fsync of a new file also writes the new names that lea…"
    scenario: folders
    fingerprints: [ 2d46d5ceb005 ]
    fingerprintFormat: 2

  - check: linearizable-register
    place:
    message: c1’s “get k0” returned 10, though it began 150 ms after c2’s “put k0 = 2000014” had returned ok. That write had overwritten the value of c0’s “put k0 = 10”.
    scenario: core
    fingerprints: [ 790997dbdb1c ]
    fingerprintFormat: 2

  - check: card-progress
    place: lock.mjs:12
    message: While taking the free lock, caller 1 was paused between SET (lock.mjs:12) and its work. Caller 1 did not work, but still had the key "orders". Its SET (lock.mjs:12) had taken that at 0.302 s. Nobody worked in the lock from 0.311 s to 20.412 s, although caller 2 (worker-2) waited. The lease is 2.000…
    scenario: lock
    fingerprints: [ 3b9332b41a86, a863d20cec9c, 5d19f17b86a7, 5b42acc977ed, a1dd8a7e0370, 4c8a16788886 ]
    fingerprintFormat: 2
