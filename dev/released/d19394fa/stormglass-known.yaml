# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: atomic-calls
    place: redeliveries.mjs:8
    message: If the same event is delivered again, POST /webhook does its work a second time.
    scenario: redeliveries
    fingerprints: [ b912e4d25057, d52178470ddf, 59a94a832988 ]
    fingerprintFormat: 2

  - check: atomic-calls
    place: race.mjs:7
    message: Two requests POST /add/* at once both get 200. Neither order of the two gives these responses.
    scenario: race
    fingerprints: [ 05c9e464bf00, 94db08ee55cc, 82503fd04d4c ]
    fingerprintFormat: 2
