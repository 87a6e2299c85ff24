export const before = process.cwd();

export const right = `{:process 0, :type :invoke, :f :write, :value 3, :time 1000000}
{:process 0, :type :ok, :f :write, :value 3, :time 2000000}
{:process 1, :type :invoke, :f :read, :value nil, :time 3000000}
{:process 1, :type :ok, :f :read, :value 3, :time 4000000}
`;
export const wrong = right.replace(':ok, :f :read, :value 3', ':ok, :f :read, :value nil');
export const files: { readonly [name: string]: string } = {
  'right.edn': right,
  'wrong.edn': wrong,
  'cut.edn': right.slice(0, -30),
  'failed.edn': '{:process 0 :type :invoke :f :read}\n{:process 0 :type :fail :f :read}\n',
  'back.edn':
    '{:process 0 :type :invoke :f :read :time 2000}\n{:process 0 :type :ok :f :read :value nil :time 1000}\n',
  // Twelve concurrent writes and a read. Values repeat, so only a search decides that.
  'hard.jsonl': Array.from(
    { length: 12 },
    (_, i) => `{"type":"invoke","process":${i},"f":"write","value":${i % 6}}\n`,
  )
    .concat('{"type":"invoke","process":99,"f":"read"}\n{"type":"ok","process":99,"value":null}\n')
    .concat(Array.from({ length: 12 }, (_, i) => `{"type":"ok","process":${i}}\n`))
    .join(''),
  'votes.jsonl': `{"type":"invoke","process":0,"f":"vote","for":"a"}
{"type":"ok","process":0,"value":1}
{"type":"invoke","process":1,"f":"vote","for":"a"}
{"type":"ok","process":1,"value":1}
`,
  'votes.ts': `import type { Model } from 'stormglass/properties';
interface Vote { readonly f: 'vote'; readonly for: string }
const votes: Model<number, Vote, number> = {
  name: 'votes',
  init: () => 0,
  step: (count, _vote, value) => (value === undefined || value === count + 1 ? count + 1 : null),
};
export default votes;
`,
  'throws.mjs': "export default { name: 'throws', init: () => 0, step() { throw new Error('no idea'); } };",
  'forgets.mjs': "export default { name: 'forgets', init: () => 0, step() {} };",
  'empty.mjs': 'export const model = 1;',
  'package.json': '{"name": "histories", "private": true, "type": "module"}',
};
