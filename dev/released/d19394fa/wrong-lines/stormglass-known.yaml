# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: atomic-calls
    place: timers.ts:22
    message: Two replicas that run a tick of the timer timers.ts:22 at once leave data that neither order of the two leaves.
    scenario: timers
    fingerprints: [ 349360456094, 644df7f5dd99, 5ecca06be8b5, b0685d79d18d ]
    fingerprintFormat: 2

  - check: atomic-calls
    place: race.ts:13
    message: Two requests POST /add/* at once both get 200. Neither order of the two gives these responses.
    scenario: race
    fingerprints: [ b446c8fb1cd9, 3d11219ffaa4, cab0ada37ab0 ]
    fingerprintFormat: 2

  - check: process-alive
    place: crashes.ts:20
    message: "api-2 threw: TypeError: Cannot read properties of null (reading 'count')"
    scenario: crashes
    fingerprints: [ 19622f204e7a, 09e306f3fddd, b9fbfbc6d7e2 ]
    fingerprintFormat: 2

  - check: process-alive
    place: crashes.ts:7
    message: "api-1 threw: Error: nobody listens"
    scenario: crashes
    fingerprints: [ 37b3d8dd9b36, dcc27a9a1cab, 2925e7fba3f5 ]
    fingerprintFormat: 2
