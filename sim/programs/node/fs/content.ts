/** The functions of Node's binding `fs` for the content of files, as steps. */
import { Buffer } from 'node:buffer';
import { constants } from './constants.ts';
import type { OpenFiles } from './open-files.ts';
import type { Path } from './paths.ts';
import { pathAsString } from './paths.ts';
import { Problem } from './problems.ts';
import type { Steps } from './steps.ts';
import { call, callOpen, fsync, transfer } from './steps.ts';
import type { FileTrace } from './trace.ts';
import { copyMode, descriptorOf } from './validity.ts';
import type { Volume } from './volume.ts';

export interface Surroundings {
  readonly volume: Volume;
  readonly files: OpenFiles;
  /** The full path of one that may be relative to the program's working directory. */
  readonly at: (path: string) => string;
  readonly trace: FileTrace | null;
}

/** How much is read or copied at once. */
const CHUNK_BYTES = 512 * 1024;

/** @param filled told of the bytes that a read has put into a buffer of the program */
export function makeContentCalls(around: Surroundings, filled: (bytes: Uint8Array) => void) {
  const { volume, files, at, trace } = around;
  return {
    open: (path: Path, flags: number, mode: number) => open(around, path, flags, mode),
    close: (file: number) => close(around, file),
    fsync: (file: number) => sync(around, 'fsync', descriptorOf(file)),
    fdatasync: (file: number) => sync(around, 'fdatasync', descriptorOf(file)),

    *read(
      file: number,
      buffer: ArrayBufferView,
      offset: number,
      length: number,
      position: unknown,
    ): Steps<number> {
      const descriptor = descriptorOf(file);
      const into = viewOf(buffer).subarray(offset, offset + length);
      const bytes = yield* transfer('read', files.isOnDisk(descriptor), () =>
        files.read(descriptor, length, positionOf(position), into),
      );
      if (bytes.buffer !== into.buffer) into.set(bytes);
      filled(into.subarray(0, bytes.length));
      return bytes.length;
    },
    *readBuffers(file: number, buffers: readonly ArrayBufferView[], position: unknown): Steps<number> {
      const descriptor = descriptorOf(file);
      const total = buffers.reduce((sum, { byteLength }) => sum + byteLength, 0);
      const bytes = yield* transfer('read', files.isOnDisk(descriptor), () => {
        if (buffers.length === 0) throw new Problem('EINVAL');
        return files.read(descriptor, total, positionOf(position));
      });
      let done = 0;
      for (const buffer of buffers) {
        viewOf(buffer).set(bytes.subarray(done, done + buffer.byteLength));
        done += buffer.byteLength;
      }
      return bytes.length;
    },
    readFileUtf8: (file: Path | number, flags: number) =>
      withFile(around, file, flags, 0o666, (descriptor) => readText(around, descriptor)),

    writeBuffer: (file: number, buffer: ArrayBufferView, offset: number, length: number, position: unknown) =>
      write(around, file, viewOf(buffer).subarray(offset, offset + length), position),
    writeBuffers: (file: number, buffers: readonly ArrayBufferView[], position: unknown) =>
      write(around, file, Buffer.concat(buffers.map(viewOf)), position),
    writeString: (file: number, text: string, position: unknown, encoding: unknown) =>
      write(around, file, Buffer.from(text, encodingOf(encoding)), position),
    writeFileUtf8(file: Path | number, text: string, flags: number, mode: number): Steps<void> {
      const bytes = Buffer.from(text);
      return withFile(around, file, flags, mode, (descriptor) => writeAll(around, descriptor, bytes));
    },

    ftruncate(file: number, length: number): Steps<void> {
      const descriptor = descriptorOf(file);
      const user = trace?.user;
      return call('ftruncate', () => files.truncate(descriptor, length, user));
    },

    *copyFile(from: Path, to: Path, mode: unknown): Steps<void> {
      const isExclusive = (copyMode(mode) & constants.COPYFILE_EXCL) !== 0;
      const [source, target] = [pathAsString(from), pathAsString(to)];
      const [fullSource, fullTarget] = [at(source), at(target)];
      const { O_RDONLY, O_WRONLY, O_CREAT, O_EXCL, O_TRUNC, S_IFMT } = constants;
      const copying = <T>(act: () => T): Steps<T> => transfer('copyfile', true, act, source, target);
      const input = yield* copying(() => files.open(fullSource, O_RDONLY, 0));
      let output: number | null = null;
      try {
        const { id, notes } = files.look(input);
        const isSame = yield* copying(() => volume.locate(fullTarget).found?.id === id);
        // Otherwise the file would be emptied before it is read.
        if (isSame && !isExclusive) return;
        const permissions = notes.mode & 0o777;
        const flags = O_WRONLY | O_CREAT | (isExclusive ? O_EXCL : O_TRUNC);
        output = yield* copying(() => {
          const opened = files.open(fullTarget, flags, permissions);
          if (files.look(opened).kind === 'file') files.truncate(opened, 0);
          // Unlike other new files, it gets all permissions.
          files.changeNotes(opened, (own) => void (own.mode = (own.mode & S_IFMT) | permissions));
          return opened;
        });
        for (let copied = 1; copied > 0;) {
          copied = yield* copying(() => {
            const bytes = files.read(input, CHUNK_BYTES, null);
            for (let done = 0; done < bytes.length;) done += files.write(output!, bytes.subarray(done), null);
            return bytes.length;
          });
        }
      } catch (error) {
        // Node removes an incomplete copy.
        if (output !== null) volume.remove(volume.find(fullTarget));
        throw error;
      } finally {
        files.close(input);
        if (output !== null) files.close(output);
      }
    },
  };
}

// The engine makes a hidden class for each new generator function. So no call and no boot makes these anew.

function* open({ files, at, trace }: Surroundings, path: Path, flags: number, mode: number): Steps<number> {
  const text = pathAsString(path);
  const full = at(text);
  const user = trace?.user;
  return yield* callOpen(() => files.open(full, flags, mode, user), text, flags);
}

function close({ files }: Surroundings, file: number): Steps<void> {
  const descriptor = descriptorOf(file);
  return call('close', () => files.close(descriptor));
}

/** Opens a file during some steps, unless it is open already. */
function* withFile<T>(
  around: Surroundings,
  file: Path | number,
  flags: number,
  mode: number,
  use: (descriptor: number) => Steps<T>,
): Steps<T> {
  if (typeof file === 'number') return yield* use(file);
  const descriptor = yield* open(around, file, flags, mode);
  try {
    return yield* use(descriptor);
  } finally {
    yield* close(around, descriptor);
  }
}

function* write(around: Surroundings, file: number, bytes: Uint8Array, position: unknown): Steps<number> {
  const { files, trace } = around;
  const descriptor = descriptorOf(file);
  const user = files.isLog(descriptor) ? undefined : trace?.user;
  const act = (): number => files.write(descriptor, bytes, positionOf(position), user);
  if (files.isLog(descriptor)) {
    // Node's threads write at once, so a line survives a `process.exit` that follows it.
    const printed = act();
    return yield* call('write', () => printed);
  }
  const written = yield* transfer('write', files.isOnDisk(descriptor), act);
  if (files.syncsWrites(descriptor)) yield* sync(around, 'write', descriptor);
  return written;
}

function* sync({ files, trace }: Surroundings, name: string, descriptor: number): Steps<void> {
  const user = trace?.user;
  // The descriptor may be closed when the disk answers.
  let path = '';
  yield* fsync(name, () => {
    path = files.pathOf(descriptor);
    return files.sync(descriptor);
  });
  if (user !== undefined) trace!.synced(user, path);
}

function* readText({ files }: Surroundings, descriptor: number): Steps<string> {
  const parts: Uint8Array[] = [];
  for (;;) {
    const part = yield* transfer('read', files.isOnDisk(descriptor), () =>
      files.read(descriptor, CHUNK_BYTES, null),
    );
    parts.push(part);
    if (part.length < CHUNK_BYTES) return viewOf(parts.length === 1 ? part : Buffer.concat(parts)).toString();
  }
}

function* writeAll(around: Surroundings, descriptor: number, bytes: Uint8Array): Steps<void> {
  for (let done = 0; done < bytes.length;)
    done += yield* write(around, descriptor, bytes.subarray(done, done + CHUNK_BYTES), null);
}

function viewOf(data: ArrayBufferView): Buffer {
  return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
}

function encodingOf(given: unknown): BufferEncoding {
  return typeof given === 'string' && Buffer.isEncoding(given) ? given : 'utf8';
}

/** @returns null: the current position of the file */
function positionOf(position: unknown): number | null {
  const number = typeof position === 'bigint' ? Number(position) : position;
  return Number.isSafeInteger(number) && (number as number) >= 0 ? (number as number) : null;
}
