import { spawn } from 'node:child_process';
import fs, {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { DataFolder, folderFormat } from './data-folder.ts';
import type { Founding } from './folder-fit.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'stormglass-folder-'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/** All files of a folder with what they hold. */
function contents(folder: string): Record<string, string> {
  return Object.fromEntries(
    readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')] as const),
  );
}

/** The addresses of so many founders. Nothing connects to them. */
function founding(count: number, firstPort = 7000): Founding {
  return { peers: Array.from({ length: count }, (_, id) => `127.0.0.1:${firstPort + id}`) };
}

function made(cluster = 'c', replica = 1): string {
  const path = join(root, 'data');
  DataFolder.open(path, cluster, replica, founding(3)).release();
  return path;
}

describe('a folder', () => {
  test('counts its starts, and keeps its identity', () => {
    const path = made();
    const again = DataFolder.open(path, 'c', 1, founding(3));
    expect(again.boot).toBe(2);
    const { instance } = again;
    again.release();
    const third = DataFolder.open(path, 'c', 1, founding(3));
    expect(third).toMatchObject({ boot: 3, instance });
    third.release();
  });

  test('is durable with its parents, even if an outer one refuses fsync', () => {
    const synced: number[] = [];
    const spy = vi.spyOn(fs, 'fsyncSync').mockImplementation((fd) => {
      const { ino } = fs.fstatSync(fd);
      if (ino === fs.statSync(tmpdir()).ino) throw Object.assign(new Error(), { code: 'EINVAL' });
      synced.push(ino);
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      spy.mockRestore();
      syncBuiltinESMExports();
    });
    DataFolder.open(join(root, 'a/b/c/'), 'c', 1, founding(3)).release();
    const isSynced = (path: string) => synced.includes(fs.statSync(join(root, path)).ino);
    expect(['..', '.', 'a', 'a/b', 'a/b/c'].filter(isSynced)).toEqual(['.', 'a', 'a/b', 'a/b/c']);
  });

  test('opens below a parent that it may not read', () => {
    const { openSync } = fs;
    const spy = vi.spyOn(fs, 'openSync').mockImplementation((path, ...rest) => {
      if (path === root) throw Object.assign(new Error(), { code: 'EACCES' });
      return openSync(path, ...rest);
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      spy.mockRestore();
      syncBuiltinESMExports();
    });
    expect(readdirSync(made())).toContain('identity.json');
  });

  test('remembers the peers that it met', () => {
    const path = made();
    const first = DataFolder.open(path, 'c', 1, founding(3));
    expect(first.recognises(2, 'a')).toBe(true);
    first.release();
    const second = DataFolder.open(path, 'c', 1, founding(3));
    expect(second.recognises(2, 'a')).toBe(true);
    expect(second.recognises(2, 'b')).toBe(false);
    expect(second.recognises(0, 'b')).toBe(true);
    second.release();
  });

  test.each([1, 2, 4])(
    'of a group of three is refused with %i addresses, and stays unchanged',
    (replicas) => {
      const path = made();
      const before = contents(path);
      expect(() => DataFolder.open(path, 'c', 1, founding(replicas))).toThrow('FOLDER_OF_ANOTHER');
      expect(contents(path)).toEqual(before);
    },
  );

  test.each([
    ['a mistyped address', ['127.0.0.1:7000', '127.0.0.1:7001', '127.0.0.1:7020']],
    ['the addresses in another order', ['127.0.0.1:7002', '127.0.0.1:7001', '127.0.0.1:7000']],
  ])('is refused with %s, names both lists, and stays unchanged', (_, peers) => {
    const path = made();
    const before = contents(path);
    const known = founding(3).peers.join(',');
    const open = (): unknown => DataFolder.open(path, 'c', 1, { peers });
    expect(open).toThrow(`FOLDER_OF_ANOTHER: ${path} belongs to the group at ${known}`);
    expect(open).toThrow(`the list of peers is ${peers.join(',')}`);
    expect(open).toThrow(`--moved-from ${known}`);
    expect(contents(path)).toEqual(before);
  });

  test('moves to other addresses only if the start names the old ones', () => {
    const path = made();
    const moved = { ...founding(3, 8000), movedFrom: founding(3).peers };
    const open = (how: Founding) => (): void => DataFolder.open(path, 'c', 1, how).release();
    expect(open({ ...moved, movedFrom: founding(3, 9000).peers })).toThrow('FOLDER_OF_ANOTHER');
    expect(open({ ...moved, ...founding(2, 8000) })).toThrow('a group of 3');
    open(moved)();
    open(moved)();
    open(founding(3, 8000))();
    // An option that was left in a script excuses no later mistake.
    expect(open({ ...moved, ...founding(3, 9000) })).toThrow('FOLDER_OF_ANOTHER');
    expect(open(founding(3))).toThrow('FOLDER_OF_ANOTHER');
  });

  test('of an older version learns the addresses at its next start', () => {
    const path = made();
    writeFileSync(join(path, 'boots.json'), '{"boots":4,"replicas":3,"log":true}\n');
    DataFolder.open(path, 'c', 1, founding(3, 8000)).release();
    expect(() => DataFolder.open(path, 'c', 1, founding(3))).toThrow('FOLDER_OF_ANOTHER');
  });

  test('of an older version is refused if a peer that it has met is missing in the list', () => {
    const path = made();
    writeFileSync(join(path, 'boots.json'), '{"boots":4,"log":true}\n');
    writeFileSync(join(path, 'peers.json'), '{"0":"a","2":"b"}\n');
    expect(() => DataFolder.open(path, 'c', 1, founding(2))).toThrow('a group with replica 2');
    DataFolder.open(path, 'c', 1, founding(3)).release();
    expect(() => DataFolder.open(path, 'c', 1, founding(4))).toThrow('a group of 3');
  });

  test.each([
    ['of another cluster', 'FOLDER_OF_ANOTHER', 'other', 1],
    ['of another replica', 'FOLDER_OF_ANOTHER', 'c', 2],
  ])('%s is refused and stays unchanged', (_, code, cluster, replica) => {
    const path = made();
    const before = contents(path);
    expect(() => DataFolder.open(path, cluster, replica, founding(3))).toThrow(code);
    expect(contents(path)).toEqual(before);
  });

  test('of a newer version is refused and stays unchanged', () => {
    const path = made();
    const identity = JSON.parse(readFileSync(join(path, 'identity.json'), 'utf8')) as object;
    writeFileSync(join(path, 'identity.json'), JSON.stringify({ ...identity, format: folderFormat + 1 }));
    const before = contents(path);
    expect(() => DataFolder.open(path, 'c', 1, founding(3))).toThrow('FOLDER_NEWER');
    expect(contents(path)).toEqual(before);
  });

  test.each(['identity.json', 'boots.json', 'peers.json'])('with an invalid %s is refused', (name) => {
    const path = made();
    writeFileSync(join(path, name), '{"form');
    expect(() => DataFolder.open(path, 'c', 1, founding(3))).toThrow('FOLDER_DAMAGED');
  });

  test('without its identity or its count is not treated as new', () => {
    const path = made();
    mkdirSync(join(path, '0'));
    rmSync(join(path, 'identity.json'));
    expect(() => DataFolder.open(path, 'c', 1, founding(3))).toThrow('FOLDER_DAMAGED');
    rmSync(path, { recursive: true });
    made();
    rmSync(join(path, 'boots.json'));
    expect(() => DataFolder.open(path, 'c', 1, founding(3))).toThrow('FOLDER_DAMAGED');
  });

  test('is created again after a crash during its creation', () => {
    const path = join(root, 'data');
    mkdirSync(path);
    writeFileSync(join(path, 'boots.json'), '{"boots":1}');
    writeFileSync(join(path, 'identity.json.aside'), '{"for');
    const folder = DataFolder.open(path, 'c', 1, founding(3));
    expect(folder.boot).toBe(1);
    folder.release();
  });

  test('is refused if it is a file, or below a file', () => {
    writeFileSync(join(root, 'file'), '');
    expect(() => DataFolder.open(join(root, 'file'), 'c', 1, founding(3))).toThrow('FOLDER_UNUSABLE');
    expect(() => DataFolder.open(join(root, 'file/below'), 'c', 1, founding(3))).toThrow('FOLDER_UNUSABLE');
  });

  // The superuser may write anywhere: there the refusal is tried by a process of another user.
  test('is refused if it is not writable', async () => {
    const path = made();
    chmodSync(root, 0o755);
    chmodSync(path, 0o555);
    const program = `
      import { DataFolder, folderFormat } from ${JSON.stringify(new URL('data-folder.ts', import.meta.url).href)};
      try { DataFolder.open(${JSON.stringify(path)}, 'c', 1, ${JSON.stringify(founding(3))}); } catch (error) { process.stdout.write(error.code); }`;
    const asSomebody = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};
    const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
      ...asSomebody,
      cwd: '/',
    });
    let said = '';
    child.stdout.on('data', (text: Buffer) => (said += text.toString()));
    child.stderr.on('data', (text: Buffer) => (said += text.toString()));
    await new Promise((resolve) => child.on('close', resolve));
    chmodSync(path, 0o755);
    expect(said).toBe('FOLDER_UNUSABLE');
  });
});
