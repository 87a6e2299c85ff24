/** Loads the model of `--model`: a built-in one by name, or the user's own from a file. */
import { extname, resolve } from 'node:path';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { modelNamed, modelNames } from '../../../properties/history/linearizability/models-by-name.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { nearest } from '../../../core/text/nearest.ts';
import { workloadNames } from './workloads/names.ts';

export interface LoadedModel {
  readonly model: AnyModel;
  /** The path as typed; `null` for a built-in model. */
  readonly file: string | null;
}

function isFile(named: string): boolean {
  return ['.js', '.mjs', '.ts', '.mts'].includes(extname(named)) || named.includes('/');
}

/**
 * `--model NAME|FILE`.
 * @throws InputError UNKNOWN_MODEL; MODEL_FILE_NOT_FOUND, MODEL_FILE_KIND, MODEL_FILE_THREW, MODEL_FILE_EMPTY
 */
export async function loadModel(named: string): Promise<LoadedModel> {
  if (!isFile(named)) return { model: builtInModel(named), file: null };
  const path = resolve(named);
  // Loaded only here, because a built-in model needs no compiler.
  const { importFile } = await import('../../engine/project/load-scenario.ts');
  const exports = await importFile(path, 'MODEL_FILE', 'model file');
  const model = exports['default'];
  if (!isModel(model)) {
    throw new InputError('MODEL_FILE_EMPTY', `${shownPath(path)} has no model as its default export.`, [
      "try: export default { name: 'counter', init: () => 0, step: (state, op, value) => … } in it",
    ]);
  }
  return { model, file: named };
}

/** @throws InputError UNKNOWN_MODEL */
export function builtInModel(name: string): AnyModel {
  if (modelNames.some((known) => known === name)) return modelNamed(name);
  const all = [...modelNames, ...workloadNames];
  const [near] = nearest(name, all, 1);
  throw new InputError('UNKNOWN_MODEL', `there is no model "${name}".`, [
    ...(near === undefined ? [] : [`nearest: ${near}`]),
    `all: ${all.join(', ')}; or your own: --model FILE.ts`,
  ]);
}

function isModel(value: unknown): value is AnyModel {
  if (typeof value !== 'object' || value === null) return false;
  const { name, init, step } = value as Partial<AnyModel>;
  return typeof name === 'string' && typeof init === 'function' && typeof step === 'function';
}
