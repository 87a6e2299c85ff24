# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: atomic-calls
    place: api.mjs:7
    message: Two requests POST /names/*/* at once both get 201. Neither order of the two gives these responses.
    scenario: trials
    fingerprints: [ bab72c0b6ad0, 196c275b07ec, 578cfafb7b77 ]

  - check: atomic-calls
    place: api.mjs:35
    message: Two requests POST /coupons/{id}/redeem at once both get 200. Neither order of the two gives these responses.
    scenario: document
    fingerprints: [ 1ab3cc90af83, 5a7cc9ddeb6f, 2a1937981102, 1acf25ee3dd7 ]

  - check: atomic-calls
    place: api.mjs:13
    message: Two requests POST /shows/* at once both get 201. Neither order of the two gives these responses.
    scenario: trials
    fingerprints: [ 0c7b305767cb, 8cc490a86ac6, 41346a7aa015 ]

  - check: atomic-calls
    place: api.mjs:18
    message: If api crashes, POST /orders/* stays half done. Nothing finishes, undoes or marks it.
    scenario: trials
    fingerprints: [ f96888092ab8, de2ccb295874, b795e58a5eb4 ]

  - check: process-alive
    place: bell.mjs:5
    message: "api threw: Error: nobody is here"
    scenario: crash
    fingerprints: [ 651cb7340dea, 39581a9fd738, 95455cb8f553 ]
