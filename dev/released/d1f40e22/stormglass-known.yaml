# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: card-exclusion
    place: lock.mjs
    message: At 7.689 s, caller 3 (worker-1) entered the lock "orders" while caller 1 (worker-1) was inside.
    scenario: lock
    fingerprints: [ 31150107fad0, e67480917cc8 ]
    fingerprintFormat: 2
