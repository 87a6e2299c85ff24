import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('whole files, synchronously', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    fs.writeFileSync('a.txt', 'one\\n');
    fs.appendFileSync('a.txt', 'two\\n');
    console.log(JSON.stringify(fs.readFileSync('a.txt', 'utf8')), fs.readFileSync('a.txt').length);
    fs.writeFileSync('a.txt', Buffer.from([104, 105]), { flag: 'r+' });
    console.log(JSON.stringify(fs.readFileSync('a.txt', { encoding: 'latin1' })));
    fs.truncateSync('a.txt', 3);
    fs.truncateSync('a.txt', 6);
    console.log(JSON.stringify(fs.readFileSync('a.txt', 'utf8')));
    fs.copyFileSync('a.txt', 'b.txt');
    fs.copyFileSync('b.txt', 'b.txt');
    console.log(JSON.stringify(fs.readFileSync('b.txt', 'utf8')));
    fs.renameSync('b.txt', 'c.txt');
    console.log(fs.existsSync('b.txt'), fs.existsSync('c.txt'));
    fs.unlinkSync('c.txt');
    console.log(fs.readdirSync('.').filter((name) => name.endsWith('.txt')));`));

test('whole files, with callbacks and promises', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    import { promisify } from 'node:util';
    import { readFile, writeFile, appendFile, stat, rm } from 'node:fs/promises';
    fs.writeFile('a.txt', 'one', (...args) => {
      console.log('written', args);
      fs.readFile('a.txt', 'utf8', async (error, text) => {
        console.log(error, text);
        await appendFile('a.txt', ' two');
        console.log(await readFile('a.txt', 'utf8'), (await stat('a.txt')).size);
        await writeFile('a.txt', (async function* () { yield 'x'; yield 'y'; })());
        console.log(await promisify(fs.readFile)('a.txt', 'utf8'), await promisify(fs.exists)('a.txt'));
        await rm('a.txt');
        fs.exists('a.txt', console.log);
      });
    });`));

test('open files', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    import { promisify } from 'node:util';
    const { O_CREAT, O_EXCL, O_RDWR, O_APPEND } = fs.constants;
    const fd = fs.openSync('a', O_CREAT | O_EXCL | O_RDWR);
    console.log(fs.writeSync(fd, 'hello world'), fs.writeSync(fd, 'J', 0), fs.writeSync(fd, Buffer.from('abcdef'), 2, 3, 20));
    console.log(fs.writeSync(fd, '!'));
    const buffer = Buffer.alloc(8);
    console.log(fs.readSync(fd, buffer, 0, 5, 0), buffer.toString('latin1', 0, 5), fs.readSync(fd, buffer, { position: 6, length: 3 }));
    console.log(fs.readSync(fd, buffer), JSON.stringify(buffer.toString()));
    console.log(fs.fstatSync(fd).size, fs.writevSync(fd, [Buffer.from('1'), Buffer.from('23')], 0));
    console.log(fs.readvSync(fd, [buffer.subarray(0, 2), buffer.subarray(2)], 0), buffer.toString());
    fs.ftruncateSync(fd, 4);
    fs.fsyncSync(fd);
    fs.fdatasyncSync(fd);
    console.log(JSON.stringify(fs.readFileSync(fd, 'utf8')), JSON.stringify(fs.readFileSync('a', 'utf8')));
    fs.closeSync(fd);
    const log = fs.openSync('a', O_APPEND | O_RDWR);
    fs.writeSync(log, '+', 0);
    fs.read(log, { position: 0 }, async (error, read, all) => {
      console.log(error, read, all.length, all.toString('utf8', 0, read));
      const { bytesRead, buffer: same } = await promisify(fs.read)(log, Buffer.alloc(3), 0, 3, 1);
      console.log(bytesRead, same.toString(), await promisify(fs.write)(log, 'xy'));
      fs.fsync(log, (...args) => { console.log(args); fs.close(log, (...args) => console.log(args)); });
    });`));

test('file handles', () =>
  expectSameAsNode(`
    import { open } from 'node:fs/promises';
    const file = await open('a', 'w+');
    console.log(await file.write('one\\ntwo\\n'), (await file.writev([Buffer.from('three')])).bytesWritten);
    await file.appendFile('\\nfour');
    await file.sync();
    await file.datasync();
    const { bytesRead, buffer } = await file.read({ position: 4, length: 3, buffer: Buffer.alloc(3) });
    console.log(bytesRead, buffer.toString(), (await file.stat()).isFile(), (await file.stat({ bigint: true })).size);
    file.on('close', () => console.log('close'));
    await file.close();
    await file.stat().catch((error) => console.log(error.code, error.message, file.fd));
    const lines = await open('a');
    for await (const line of lines.readLines()) console.log(line);
    const again = await open('a');
    console.log(await again.readFile('utf8'));
    console.log(JSON.stringify(await again.readFile('utf8')));
    await again[Symbol.asyncDispose]?.();
    const target = await open('b', 'w');
    const stream = target.createWriteStream();
    stream.on('finish', () => console.log('finish')).on('close', () => console.log('closed', target.fd));
    stream.end('bytes');`));

test('streams', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    import { pipeline } from 'node:stream/promises';
    const out = fs.createWriteStream('a');
    for (const name of ['open', 'ready', 'drain', 'finish', 'close']) out.on(name, (fd) => console.log(name, typeof fd, out.bytesWritten));
    out.write('abc');
    out.end('defghij');
    out.on('close', () => {
      const source = fs.createReadStream('a', { start: 2, end: 7, highWaterMark: 4, encoding: 'utf8' });
      for (const name of ['open', 'ready', 'data', 'end', 'close']) source.on(name, (x) => console.log('read', name, name === 'open' ? '' : x));
      source.on('close', async () => {
        fs.copyFileSync('a', 'b');
        await pipeline(fs.createReadStream('a'), fs.createWriteStream('b', { flags: 'r+', start: 5 }));
        console.log(fs.readFileSync('b', 'utf8'));
        fs.createReadStream('none').on('error', (error) => console.log(error.message)).on('close', () => {
          console.log('end');
          fs.createWriteStream('.').on('error', (error) => console.log(error.message));
        });
      });
    });`));

test('folders', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    import { join, relative } from 'node:path';
    console.log(relative('.', fs.mkdirSync('a/b/c', { recursive: true })), fs.mkdirSync('a/b', { recursive: true }), fs.mkdirSync('z'));
    fs.writeFileSync('a/b/2', ''); fs.writeFileSync('a/b/10', ''); fs.writeFileSync('a/1', '');
    console.log(fs.readdirSync('a'), fs.readdirSync('a', { recursive: true }));
    console.log(fs.readdirSync('a', { withFileTypes: true }).map((one) => [one.name, one.parentPath, one.isFile(), one.isDirectory()]));
    const names = [];
    for await (const { name } of await fs.promises.opendir('a')) names.push(name);
    console.log(names.sort());
    const folder = fs.opendirSync('a/b/c');
    console.log(folder.readSync(), folder.path);
    folder.closeSync();
    fs.renameSync('a/b', 'z/b');
    fs.renameSync('a/1', 'z/b/1');
    console.log(fs.readdirSync('a'), fs.readdirSync('z', { recursive: true }).sort());
    fs.cpSync('z', 'y', { recursive: true, filter: (from) => !from.endsWith('10') });
    console.log(await fs.promises.readdir('y/b'));
    fs.rmSync('z', { recursive: true });
    fs.rmdirSync('a');
    fs.rmSync('none', { force: true });
    const made = fs.mkdtempSync('t-');
    console.log(fs.existsSync('z'), fs.existsSync('a'), made.length, fs.statSync(made).isDirectory());`));

test('stats and times', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    fs.writeFileSync('a', 'abc', { mode: 0o640 });
    const stats = fs.statSync('a');
    console.log(Object.keys(stats).slice(0, 14), stats.mode.toString(8), stats.nlink, stats.size, stats.mtime instanceof Date, stats instanceof fs.Stats);
    fs.utimesSync('a', 10, new Date(5000));
    console.log(fs.statSync('a').atimeMs, fs.statSync('a').mtime, fs.lstatSync('a', { bigint: true }).mtimeNs);
    fs.chmodSync('a', '600');
    console.log((await fs.promises.stat('a')).mode.toString(8), fs.statSync('.').isDirectory(), fs.statSync('none', { throwIfNoEntry: false }));
    const before = Date.now() - 1000;
    fs.appendFileSync('a', 'd');
    console.log(fs.statSync('a').mtimeMs > before);
    fs.stat('a', { bigint: true }, (error, { size, ino }) => console.log(error, size, typeof ino));`));

test('links', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    import { basename } from 'node:path';
    fs.mkdirSync('d');
    fs.writeFileSync('d/a', '1');
    fs.symlinkSync('d', 'to-d');
    fs.symlinkSync('a', 'd/to-a');
    fs.linkSync('d/a', 'same');
    fs.writeFileSync('to-d/to-a', '22');
    console.log(fs.readFileSync('same', 'utf8'), fs.statSync('same').nlink, fs.readlinkSync('to-d'), basename(fs.realpathSync('to-d/to-a')));
    console.log(fs.lstatSync('to-d').isSymbolicLink(), fs.lstatSync('to-d').size, fs.statSync('to-d').isDirectory(), fs.readdirSync('to-d'));
    fs.unlinkSync('to-d');
    fs.unlinkSync('d/a');
    console.log(fs.existsSync('d/to-a'), fs.readFileSync('same', 'utf8'), fs.statSync('same').nlink);
    fs.symlinkSync('loop', 'loop');
    try { fs.readFileSync('loop'); } catch (error) { console.log(error.message); }`));

test('paths that Linux follows', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    const say = (call) => { try { console.log(call()); } catch ({ message }) { console.log(message); } };
    fs.mkdirSync('d/e', { recursive: true });
    fs.writeFileSync('d/a', '1');
    fs.symlinkSync('d/e', 'link');
    fs.symlinkSync('none', 'broken');
    say(() => fs.readFileSync('d/e/../a', 'utf8'));
    say(() => fs.readFileSync('link/../a', 'utf8'));
    say(() => fs.readFileSync('d/none/../a'));
    say(() => fs.readFileSync('d/a/'));
    say(() => fs.lstatSync('link/').isDirectory());
    say(() => fs.unlinkSync('link/'));
    say(() => fs.rmdirSync('d/.'));
    say(() => fs.readFileSync(''));
    say(() => fs.writeFileSync('a'.repeat(256), ''));
    say(() => { fs.writeFileSync('broken', 'made'); return fs.readFileSync('none', 'utf8'); });
    say(() => fs.readdirSync('d', { encoding: 'hex' }));
    const odd = Buffer.from([0x64, 0x2f, 0xff, 0x62]);
    fs.writeFileSync(odd, 'odd');
    say(() => [fs.readFileSync(odd, 'utf8'), ...fs.readdirSync('d', 'buffer')]);`));

test('folders below others', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    for (const name of ['a/b/c', 'a/d']) fs.mkdirSync(name, { recursive: true });
    for (const name of ['a/f', 'a/b/c/g', 'a/d/h']) fs.writeFileSync(name, '');
    const show = (all) => console.log(all.map((one) => one.name ? one.parentPath + '/' + one.name : one).sort().join());
    for (const options of [{ recursive: true }, { recursive: true, withFileTypes: true }]) {
      show(fs.readdirSync('a', options));
      show(await fs.promises.readdir('a', options));
      show(await new Promise((done) => fs.readdir('a', options, (error, all) => done(all))));
      await fs.promises.readdir('none', options).catch(({ message }) => console.log(message));
    }`));

test('watched files', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    // A busy machine may let a long timer end before it tells what happened.
    const settle = async () => { for (let i = 0; i < 10; i += 1) await sleep(10); };
    fs.mkdirSync('d/e', { recursive: true });
    fs.writeFileSync('d/a', '1');
    const watched = async (path, change) => {
      const heard = [];
      const watcher = fs.watch(path, (event, name) => heard.push(event + ' ' + name));
      change();
      await settle();
      watcher.close();
      console.log(path, heard);
    };
    await watched('d', () => fs.writeFileSync('d/new', 'x'));
    await watched('d', () => fs.writeFileSync('d/new', 'xy'));
    await watched('d', () => fs.renameSync('d/new', 'd/b'));
    await watched('d', () => { fs.mkdirSync('d/f'); fs.rmdirSync('d/f'); });
    await watched('d/a', () => { fs.appendFileSync('d/a', '2'); fs.chmodSync('d/a', 0o600); });
    await watched('d/a', () => { fs.renameSync('d/b', 'd/a'); fs.writeFileSync('d/a', 'not watched'); });
    await watched('d/e', () => fs.rmSync('d/e', { recursive: true }));
    try { fs.watch('none'); } catch ({ message }) { console.log(message); }
    const sizes = [];
    // The watcher reports at once that its file is missing. So the test knows when it has first looked.
    const watch = () => fs.watchFile('d/c', { interval: 20 }, (now, before) => sizes.push([now.size, before.size]));
    for (const change of [watch, () => fs.renameSync('d/a', 'd/c'), () => fs.appendFileSync('d/c', '3'), () => fs.unlinkSync('d/c')]) {
      const { length } = sizes;
      change();
      while (sizes.length === length) await sleep(10);
    }
    fs.unwatchFile('d/c');
    console.log(sizes);
    setTimeout(() => fs.writeFileSync('d/last', ''), 50);
    for await (const { eventType, filename } of fs.promises.watch('d')) {
      console.log(eventType, filename);
      break;
    }`));

test('the operating system', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    fs.writeFileSync('/dev/null', 'lost');
    console.log(fs.readFileSync('/dev/null').length, fs.statSync('/dev/null').isCharacterDevice(), fs.readFileSync('/etc/hostname', 'utf8').length > 1);
    console.log(process.umask(0o77), process.umask());
    fs.writeFileSync('a', '');
    console.log(fs.statSync('a').mode, await (await fs.openAsBlob('a')).text());`));

test('errors', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    const say = ({ name, message, code, errno, syscall, path, dest }) => console.log(name, message, code, errno, syscall, path, dest);
    fs.writeFileSync('file', '1');
    fs.mkdirSync('full/x', { recursive: true });
    for (const wrong of [
      () => fs.readFileSync('none'), () => fs.readFileSync('.'), () => fs.writeFileSync('none/a', ''), () => fs.writeFileSync('.', ''),
      () => fs.openSync('file', 'wx'), () => fs.openSync('file', 'q'), () => fs.closeSync(999), () => fs.readSync(999, Buffer.alloc(1)),
      () => fs.mkdirSync('full'), () => fs.mkdirSync('none/a'), () => fs.mkdirSync('file/a', { recursive: true }), () => fs.mkdirSync('file', { recursive: true }),
      () => fs.rmdirSync('full'), () => fs.rmdirSync('file'), () => fs.unlinkSync('full'), () => fs.unlinkSync('none'), () => fs.rmSync('full'), () => fs.rmSync('none'),
      () => fs.readdirSync('none'), () => fs.readdirSync('file'), () => fs.renameSync('none', 'a'), () => fs.renameSync('file', 'full'), () => fs.renameSync('full', 'file'),
      () => fs.renameSync('full', 'full/x/y'), () => fs.copyFileSync('none', 'a'), () => fs.copyFileSync('file', 'file', fs.constants.COPYFILE_EXCL), () => fs.accessSync('none'), () => fs.accessSync('file', fs.constants.X_OK),
      () => fs.statSync('file/a'), () => fs.lstatSync('none'), () => fs.readlinkSync('file'), () => fs.linkSync('none', 'a'), () => fs.symlinkSync('a', 'file'), () => fs.truncateSync('none'),
      () => fs.mkdtempSync('none/a-'), () => fs.utimesSync('none', 1, 1), () => fs.chmodSync('none', 0), () => fs.writeSync(fs.openSync('file'), 'a'),
      () => fs.readFileSync(undefined), () => fs.readFileSync('a\\0b'), () => fs.writeFileSync('a', {}), () => fs.readFile('a'), () => fs.statSync(5),
    ]) { try { wrong(); console.log('fine', String(wrong)); } catch (error) { say(error); } }
    for (const wrong of [
      () => fs.promises.readFile('none'), () => fs.promises.open('none/a', 'w'), () => fs.promises.rm('none'), () => fs.promises.realpath('none'),
      () => fs.promises.opendir('none'), () => fs.promises.writeFile('a', null),
    ]) await wrong().then(() => console.log('fine'), say);
    fs.readFile('none', say);`));

test('copies of folders', () =>
  expectSameAsNode(`
    import fs from 'node:fs';
    fs.mkdirSync('a/b', { recursive: true });
    fs.writeFileSync('a/f', '1', { mode: 0o640 });
    fs.symlinkSync('f', 'a/l');
    for (const copy of [async (...given) => fs.cpSync(...given), fs.promises.cp]) {
      for (const [from, to, options] of [
        ['a', 'n/z', { recursive: true, verbatimSymlinks: true }], ['a', 'n/z', { recursive: true, force: false, errorOnExist: true }],
        ['a', 'a', { recursive: true }], ['a', 'a/b/c', { recursive: true }], ['a', 'q'], ['a', 'a/f', { recursive: true }], ['a/f', 'a'],
        ['a', 'w', { recursive: true, filter: (name) => !name.endsWith('f') }], ['none', 'q'],
      ]) await copy(from, to, options).then(() => console.log('copied'), ({ code, message }) => console.log(code, message));
      console.log(fs.readdirSync('n', { recursive: true }).sort(), fs.readdirSync('w').sort(), fs.readlinkSync('n/z/l'), fs.statSync('n/z/f').mode);
      fs.rmSync('n', { recursive: true });
      fs.rmSync('w', { recursive: true });
    }`));

test('the seed decides which of two concurrent writes comes last', async () => {
  const text = `
    import { readFileSync, writeFile } from 'node:fs';
    let ended = 0;
    const tell = () => (ended += 1) === 2 && console.log(readFileSync('/tmp/a', 'utf8'));
    writeFile('/tmp/a', 'first', tell);
    writeFile('/tmp/a', 'other', tell);`;
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= 10; seed += 1) outcomes.add((await runProgram(text, { seed })).lines.join());
  expect([...outcomes].sort()).toEqual(['first', 'other']);
});
