/** The package exports only what the manual names. */
import { expect, test } from 'vitest';
import * as core from '../../../core/index.ts';
import * as properties from '../../../properties/programs/index.ts';
import * as main from '../../../scenarios/backends/index.ts';
import * as sim from '../../../sim/index.ts';
import { allPages, readPage } from '../manual.test-support.ts';

const codeOfManual = allPages().flatMap((page) => readPage(page).match(/```[^]*?```|`[^`\n]+`/g) ?? []);
const namesInManual = new Set(codeOfManual.join('\n').match(/\w+/g));

test.each(Object.entries({ main, properties, core, sim }))(
  'the manual names each value of %s',
  (_, entry) => {
    expect(Object.keys(entry).filter((name) => !namesInManual.has(name))).toEqual([]);
  },
);
