bug: >-
  After a crash of the process, recovery continued a segment whose name had not been synced. A power cut
  then kept only the name of the newer segment, and the log could not be opened.
undo:
  - file: core/wal/wal.ts
    replace: 'if (restsOnUnsyncedName) this.#folder.syncFoundNames();'
    with: ''
guard:
  file: core/wal/wal.test.ts
  test: recovery names no segment before the name of the segment under it is durable
