import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { root } from '../../cli/tests/installed-package.test-support.ts';
import { buildOf } from './build.ts';
import { needGo } from './go.test-support.ts';
import { standardOverlay } from './standard-library.ts';
import { goTargetOf } from './target.ts';
import { findGo } from './toolchain.ts';

const top = mkdtempSync(join(tmpdir(), 'stormglass-go-'));
afterAll(() => rmSync(top, { recursive: true, force: true }));
afterEach(() => void vi.unstubAllEnvs());

function folderWith(files: { [path: string]: string }): string {
  const folder = mkdtempSync(join(top, 'p'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  }
  return folder;
}

const GO_MOD = 'module example.com/app\n\ngo 1.24\n';
const calling = (path: string): string => `package main\nimport lib "${path}"\nfunc main() { lib.Open() }\n`;
const built = (files: { [path: string]: string }) =>
  buildOf(goTargetOf(folderWith({ 'go.mod': GO_MOD, ...files })));

test('a missing Go is refused', () => {
  vi.stubEnv('PATH', top);
  expect(() => findGo(top, top)).toThrow(`The program in ${top} is written in Go, but Go is not installed.`);
});

test('an old Go is refused', () => {
  vi.stubEnv('PATH', folderWith({ go: `#!/bin/sh\necho '{"GOVERSION":"go1.19.8"}'` }));
  expect(() => findGo(top, top)).toThrow('cannot build with the installed Go, which is go1.19.8');
});

test('a patch that does not fit names the Go and its file', () => {
  const go = { version: 'go1.99', root: folderWith({ 'src/runtime/runtime2.go': 'package runtime' }) };
  expect(() => standardOverlay(go)).toThrow(
    'does not fit go1.99: its file runtime/runtime2.go has no line like',
  );
});

describe('with Go', () => {
  needGo();

  /** A folder that serves as a proxy of modules, with a store that has files only for Linux and Windows. */
  function proxyWithStore(): string {
    const module = 'example.com/store@v1.0.0';
    const source = folderWith({
      [`${module}/go.mod`]: 'module example.com/store\n',
      [`${module}/store.go`]: 'package store\nfunc Open() { lock(); _ = pageSize }\n',
      [`${module}/lock_linux.go`]:
        'package store\nimport "syscall"\nfunc lock() { syscall.Flock(0, syscall.LOCK_EX) }\n',
      [`${module}/lock_windows.go`]: 'package store\nfunc lock() {}\n',
      [`${module}/page_amd64.go`]: 'package store\nconst pageSize = 4096\n',
      'zip.go': `package main
        import ("archive/zip"; "os")
        func main() {
          to := zip.NewWriter(os.Stdout)
          defer to.Close()
          for _, arg := range os.Args[1:] { name := arg[:len(arg)-1]; file, _ := to.Create(name); data, _ := os.ReadFile(name); file.Write(data) }
        }`,
    });
    const names = readdirSync(join(source, module)).map((name) => `${module}/${name}`);
    const proxy = folderWith({
      'example.com/store/@v/v1.0.0.mod': 'module example.com/store\n',
      'example.com/store/@v/v1.0.0.info': '{"Version":"v1.0.0"}',
    });
    // With the mark at its end, go run does not take a name for a file of the program.
    const zip = execFileSync('go', ['run', 'zip.go', ...names.map((name) => `${name}!`)], { cwd: source });
    writeFileSync(join(proxy, 'example.com/store/@v/v1.0.0.zip'), zip);
    return proxy;
  }

  test('a module from the cache gets its files for Linux, and the binary is the same in any folder', () => {
    const moduleCache = mkdtempSync(join(top, 'modules'));
    const settings = { GOMODCACHE: moduleCache, GOSUMDB: 'off', GOFLAGS: '-mod=mod -modcacherw' };
    for (const [name, value] of Object.entries({ ...settings, GOPROXY: `file://${proxyWithStore()}` }))
      vi.stubEnv(name, value);
    const files = {
      'go.mod': `${GO_MOD}\nrequire example.com/store v1.0.0\n`,
      'main.go': calling('example.com/store'),
    };
    const [first, second] = [folderWith(files), folderWith(files)].map((folder) => {
      execFileSync('go', ['mod', 'tidy'], { cwd: folder, stdio: 'pipe' });
      const before = readdirSync(join(moduleCache, 'example.com'), { recursive: true });
      const { file } = buildOf(goTargetOf(folder));
      expect(readdirSync(join(moduleCache, 'example.com'), { recursive: true })).toEqual(before);
      expect(readdirSync(folder)).toEqual(['go.mod', 'go.sum', 'main.go']);
      expect(readFileSync(join(folder, 'go.mod'), 'utf8')).toBe(files['go.mod']);
      return readFileSync(file);
    });
    expect(first!.equals(second!)).toBe(true);
  });

  test('cgo is refused with the package that needs it', () => {
    const files = {
      'main.go': calling('example.com/app/db'),
      'db/db.go': 'package db\nimport "C"\nfunc Open() {}\n',
    };
    expect(() => built(files)).toThrow(
      'The package example.com/app/db (imported by example.com/app) needs cgo',
    );
  });

  test('a mistake in the program is shown as Go reports it', () => {
    expect(() => built({ 'main.go': 'package main\nfunc main() { vote() }\n' })).toThrow(
      /Go cannot build the program: \S*main.go:2:15: undefined: vote/,
    );
    expect(() => built({ 'raft.go': 'package raft\n' })).toThrow('is a library, and not a program');
  });

  test('our own Go files are formatted, and pass go vet', () => {
    const go = findGo(root, top);
    const modules = [join(import.meta.dirname, '_testdata'), join(root, 'docs/recipes/go-raft')];
    const folders = [join(import.meta.dirname, '_overlay'), ...modules];
    expect(execFileSync(join(go.root, 'bin/gofmt'), ['-l', ...folders], { encoding: 'utf8' })).toBe('');
    for (const cwd of modules)
      execFileSync('go', ['vet', './...'], { cwd, env: { ...process.env, CGO_ENABLED: '0' } });

    const files = [...standardOverlay(go)].map(([path, text]) => [
      path,
      join(folderWith({ go: text! }), 'go'),
    ]);
    const overlay = join(
      folderWith({ list: JSON.stringify({ Replace: Object.fromEntries(files) }) }),
      'list',
    );
    // Only the findings in our files count: the runtime does what vet forbids to others.
    const { errors } = go.run(['vet', '-overlay', overlay, '-trimpath', 'runtime', 'syscall', 'net']);
    const ours = files.filter(([path]) => /stormglass_js|net.net_fake/.test(path!)).flat();
    expect(errors.split('\n').filter((line) => ours.some((path) => line.includes(path.slice(-24))))).toEqual(
      [],
    );
    expect(errors).not.toMatch(/^(go|vet): /m);
  });
});
