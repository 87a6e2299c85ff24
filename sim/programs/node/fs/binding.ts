/**
 * The bindings through which Node's library uses files: `fs`, `fs_dir` and `fs_event_wrap`, on the disk of
 * the machine.
 */
import { isBuiltInProgram } from '../../checkout/own-code.ts';
import type { Binding } from '../../engine/binding.ts';
import type { Device } from '../../program/descriptors.ts';
import type { Guest } from '../../program/guest.ts';
import { trackResource } from '../../program/leaks.ts';
import { processOf } from '../../program/process-table.ts';
import { notePrintedError } from '../../trace/printed-errors.ts';
import type { Surroundings } from '../handles/handle.ts';
import { constants } from './constants.ts';
import { makeContentCalls } from './content.ts';
import { makeFileHandle } from './file-handle.ts';
import { makeFolders } from './folders.ts';
import type { Start } from './forms.ts';
import { makeForms } from './forms.ts';
import { HostWatches } from './host-watches.ts';
import { Image } from './image.ts';
import { noteFilled } from './large-buffers.ts';
import { makeNameCalls } from './names.ts';
import { OpenFiles } from './open-files.ts';
import type { Encoding, Path } from './paths.ts';
import { inEncoding } from './paths.ts';
import type { SocketFiles } from './socket-files.ts';
import { makeSocketFiles } from './socket-files.ts';
import { FileTrace } from './trace.ts';
import { makeTreeCalls } from './trees.ts';
import { Volume } from './volume.ts';
import { makeFsEvent, makeStatWatcher } from './watchers.ts';

/** The functions with all three forms, by the position of the request among their arguments. */
const requests: readonly (readonly [at: number, names: string])[] = [
  [1, 'close fsync fdatasync rmdir unlink'],
  [2, 'access chmod fchmod fstat ftruncate link lstat mkdtemp mkstemp readlink realpath rename stat statfs'],
  [
    3,
    'chown copyFile fchown futimes lchown lutimes mkdir open openFileHandle readBuffers readdir symlink utimes writeBuffers',
  ],
  [4, 'writeString'],
  [5, 'read writeBuffer'],
];
const requestAt = new Map(requests.flatMap(([at, names]) => names.split(' ').map((name) => [name, at])));
const NONE = -1;

export interface FileBindings {
  readonly fs: Binding;
  readonly fs_dir: Binding;
  readonly fs_event_wrap: Binding;
  /** Not a binding of Node. */
  readonly sockets: SocketFiles;
  /** Gives an open file to a child process. Null: there is none with this descriptor. */
  share(descriptor: number): Device | null;
}

/** @param real Node's own binding `fs`, for its symbols */
export function makeFileBindings(guest: Guest, streams: Surroundings, real: Binding): FileBindings {
  const { ports, program } = guest;
  const { newAsyncId } = streams;
  const process = (): NodeJS.Process => guest.globals['process'] as NodeJS.Process;
  const watches = new HostWatches(guest);
  const image = new Image(guest.machine, program.name);
  const volume = new Volume(ports, image, watches, () => process().umask());
  if (program.process === undefined && isBuiltInProgram(program.entry)) volume.disk.spare();
  const trace = FileTrace.of(guest, volume);
  const files = new OpenFiles(
    volume,
    (text) => {
      guest.print('log', text.trimEnd());
      notePrintedError(guest, text);
    },
    trace,
    processOf(guest).descriptors,
    () => trackResource(guest, handles),
  );
  const handles = { close: () => files.closeAll() };
  const at = (path: string): string =>
    path === '' || path.startsWith('/') ? path : `${process().cwd()}/${path}`;
  const surroundings = { volume, files, at, trace };

  const forms = makeForms(guest, real, newAsyncId);
  const content = makeContentCalls(surroundings, (bytes) => noteFilled(guest, bytes));
  const names = makeNameCalls(surroundings, ports.random);
  const watching = { volume, at, streams };
  const fs: Binding = {
    FSReqCallback: forms.FSReqCallback,
    // Most programs watch no files.
    get StatWatcher() {
      return makeStatWatcher(watching);
    },
    statValues: new Float64Array(36),
    internalModuleStat: names.internalModuleStat,
  };
  const add = (name: string, start: Start): void =>
    void (fs[name] = forms.inAllForms(requestAt.get(name) ?? NONE, start));
  for (const calls of [content, names.calls])
    for (const [name, start] of Object.entries(calls)) add(name, start as Start);
  let FileHandle: ReturnType<typeof makeFileHandle> | undefined;
  const fileHandle = (): NonNullable<typeof FileHandle> =>
    (FileHandle ??= makeFileHandle(streams, forms, content));
  Object.defineProperty(fs, 'FileHandle', { get: fileHandle });
  add('openFileHandle', function* (...given: Parameters<typeof content.open>) {
    return new (fileHandle())(yield* content.open(...given));
  });
  add('mkstemp', function* (prefix: Path, encoding: Encoding, form: unknown) {
    const path = names.temporaryName(prefix);
    const file = yield* content.open(path, constants.O_RDWR | constants.O_CREAT | constants.O_EXCL, 0o600);
    return [inEncoding(path, encoding), form === real['kUsePromises'] ? new (fileHandle())(file) : file];
  });
  return {
    fs: Object.assign(
      fs,
      makeTreeCalls(() => guest.builtin('fs')),
    ),
    get fs_dir() {
      return makeFolders(surroundings, forms, newAsyncId);
    },
    get fs_event_wrap() {
      return { FSEvent: makeFsEvent(watching) };
    },
    sockets: makeSocketFiles(volume, at),
    share: (descriptor) => files.share(descriptor),
  };
}
