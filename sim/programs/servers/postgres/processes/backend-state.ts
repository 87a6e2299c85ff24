/** Reads and changes the private memory of the backend that is in place, without letting it run. */
import type { BackendState, Module } from './process.ts';

/** The offset of `SeqTableData.filenumber` (sequence.c). */
const SEQUENCE_FILE = 4;
/** More than the size of a `HASH_SEQ_STATUS`. */
const SCAN_BYTES = 64;

export function stateOf(module: Module): BackendState {
  const { exports } = module;
  return {
    // The extended protocol also opens one without BEGIN, from its first message until `Sync`.
    isInTransaction: exports['IsTransactionState']!() !== 0 || exports['IsTransactionBlock']!() !== 0,
    temporarySchema: module.word(module.addressOf('myTempNamespace')),
  };
}

/** A backend drops the values that it has cached when a sequence seems to have another file. */
export function dropCachedSequenceValues(module: Module): void {
  const { exports } = module;
  const table = module.word(module.addressOf('seqhashtab'));
  if (table === 0) return;
  const scan = exports['malloc']!(SCAN_BYTES);
  exports['hash_seq_init']!(scan, table);
  for (let entry; (entry = exports['hash_seq_search']!(scan)) !== 0;)
    module.setWord(entry + SEQUENCE_FILE, 0);
  exports['free']!(scan);
}
