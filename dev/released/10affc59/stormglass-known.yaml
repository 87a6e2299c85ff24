# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: lock-exclusion
    place: box.mjs:7
    message: Lock orders was granted to box, while box held it.
    scenario: one-host
    fingerprints: [ ffa458a4efa2, cac25bfae9a2 ]
    fingerprintFormat: 2

  - check: lock-exclusion
    place: worker.mjs:10
    message: Lock orders was granted to worker-2, while worker-1 held it.
    scenario: two-hosts
    fingerprints: [ 80a5df11f14b, c50fe1d07790 ]
    fingerprintFormat: 2

  - check: linearizable-cas-register
    place:
    message: "The history is not linearizable: read → null by process 1 at 0.149 s fits no order. In every valid order of the others, it found 403. The value it saw is from before the first write; write = 403 (#1000001) ended 105.73 ms before."
    scenario: stale-read
    fingerprints: [ 6e71dc038f69 ]
    fingerprintFormat: 2
