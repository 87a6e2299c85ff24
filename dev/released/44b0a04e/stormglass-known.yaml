# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: card-exclusion
    place: lock.mjs:13
    message: While holding the lock, caller 1 was paused in its work, before DEL (lock.mjs:13). Then the DEL (lock.mjs:13) of caller 1 deleted the lock of the next holder, caller 3. At 2.555 s, caller 4 (worker-3) entered the lock "orders" while caller 3 (worker-2) was inside.
    scenario: lock
    fingerprints: [ 4350839890d2, ec66db86b220 ]
    fingerprintFormat: 2

  - check: converges
    place:
    message: The edit op1052, which client-2 made at 8.601 s, is missing on client-1, client-2 and client-3 at the end of the run. No replica has it.
    scenario: sync
    fingerprints: [ 3392a8dfa0ae ]
    fingerprintFormat: 2

  - check: linearizable-register
    place:
    message: c3’s “get k0” returned 49, though it began 13.2 ms after c1’s “put k0 = 1000143” had returned ok. That write had overwritten the value of c0’s “put k0 = 49”.
    scenario: varied
    fingerprints: [ e7372f704a6c ]
    fingerprintFormat: 2
