# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: leader-completeness
    place: stormglass/raft.ts:129
    message: "raft-2 became leader of term 39 without entry 58, which raft-1 had applied before that term: it put a new entry there."
    scenario: my-raft
    fingerprints: [ 04188dd974c6, 18f6c678b2b8 ]
    fingerprintFormat: 2
