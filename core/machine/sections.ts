/**
 * Writes and reads the sections of a snapshot, one item in each step.
 *
 * `save` of each part of the state freezes that part at once, and returns the steps that write it. So `save`
 * itself must not be a generator: it would look at the state only in its first step, after later entries.
 */
import type { ByteReader, ByteWriter } from '../bytes.ts';
import { limits } from '../errors.ts';
import { eachRange } from '../slices.ts';
import type { Steps } from '../slices.ts';

/** Writes the number of items, then each one. */
export function* writeEach<Item>(
  writer: ByteWriter,
  items: readonly Item[],
  write: (item: Item) => void,
): Steps {
  writer.u32(items.length);
  for (const item of items) {
    write(item);
    yield;
  }
}

export function* readEach(reader: ByteReader, read: () => void): Steps {
  for (let left = reader.u32(); left > 0; left -= 1) {
    read();
    yield;
  }
}

export function* inOneStep(work: () => void): Steps {
  work();
  yield;
}

export function* inOrder(parts: readonly Steps[]): Steps {
  for (const part of parts) yield* part;
}

/** Runs the steps that write items, as many in each slice as fill it. @returns the bytes */
export function* writeInSlices(
  writer: ByteWriter,
  parts: readonly Steps[],
  sliceBytes: number,
): Steps<Uint8Array> {
  let end = sliceBytes;
  for (const items of parts) {
    while (items.next().done !== true) {
      if (writer.length < end) continue;
      yield;
      yield* makeRoom(writer, sliceBytes);
      end = writer.length + sliceBytes;
    }
  }
  // The system gives no memory to the untouched end of a large buffer.
  return writer.length <= sliceBytes ? writer.finish() : writer.buffer.subarray(0, writer.length);
}

/** A writer that runs out of room copies all its bytes in one step. So it gets a larger buffer first. */
function* makeRoom(writer: ByteWriter, sliceBytes: number): Steps {
  const { buffer, length } = writer;
  // The last item of a slice may be larger than the slice.
  const needed = length + sliceBytes + Math.ceil(length / 8);
  if (buffer.length >= Math.min(needed, limits.snapshotBytes)) return;
  const larger = new Uint8Array(Math.min(2 * needed, limits.snapshotBytes));
  yield* eachRange(length, sliceBytes, (start, end) => larger.set(buffer.subarray(start, end), start));
  writer.buffer = larger;
}

export function* readInSlices(reader: ByteReader, items: Steps, sliceBytes: number): Steps {
  let end = sliceBytes;
  while (items.next().done !== true) {
    if (reader.offset < end) continue;
    yield;
    end = reader.offset + sliceBytes;
  }
}
