import { expect, test } from 'vitest';
import { CAUGHT, withReportedCatches } from './catches.ts';

function reportsOf(text: string) {
  const reports: unknown[] = [];
  const emitter = { on: (_: string, listener: (error: string) => void) => listener('heard') };
  new Function(CAUGHT, 'emitter', withReportedCatches(text))(
    (error: unknown) => void reports.push(error),
    emitter,
  );
  return reports;
}

test.each([
  ['try { throw 1; } catch (e) {}', [1]],
  ['try { throw 1; }\ncatch\n{}', [1]],
  ['const quote = /"/; try { throw 1; } catch {} "";', [1]],
  ["emitter.on('error', () => 0);", ['heard']],
  ["emitter.on('error', async e => {});", ['heard']],
  ['emitter.on("error", function named(e, more,) {});', ['heard']],
])('%s reports its error', (text, reports) => {
  expect(reportsOf(text)).toEqual(reports);
  expect(withReportedCatches(text).split('\n')).toHaveLength(text.split('\n').length);
});

test('a throw reports its error, and still throws it', () => {
  const reporter = () => {};
  const run = new Function(CAUGHT, withReportedCatches('throw new RangeError("no")'));
  expect(() => run(reporter)).toThrow(RangeError);
  expect(reporter).toHaveProperty('thrown.message', 'no');
});

test.each([
  `'} catch {'`,
  '`\n} catch (e) {`',
  '// } catch {',
  '/* } catch { */',
  "x.on('error', handler)",
  '`a ${b ? `throw away` : 1}`',
  '(m) => /throw away/.test(m)',
  'query(text, (err, res) => {})',
  'class A extends mix(Base, response) {}',
  'function f(req, res) { // why\n "use strict"; }',
  'async () => { ({ return (value) {} }); }',
])('%s stays as it is', (text) => expect(withReportedCatches(text)).toBe(text));

test.each([
  ['(async () => { return emitter; })();', [null]],
  ['({ async find({ id } = {}) { if (id) return null; return emitter; } }).find();', [null]],
  ['(async () => { return (0, String)(1); })();', [null]],
  ['(() => { return emitter; })();', []],
  ['((request, response) => {})();', [null]],
  ['(function (error, req, res, next) {})(7);', [7]],
])('%s reports its return or its handler', (text, reports) => expect(reportsOf(text)).toEqual(reports));
