# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: atomic-calls
    place: server.js:13
    message: Two requests POST /members at once both get 201. Neither order of the two gives these responses.
    scenario: club
    fingerprints: [ 671c8219ba81, 1b8f01f80ce3, fc00a70aa9cf ]
    fingerprintFormat: 2
