/** Lets a scenario or a test use a secret that is not written in its file. */
import { inspect } from 'node:util';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { ENVIRONMENT } from '../../engine/secrets/environment.ts';
import { PLAIN_VALUE } from '../../engine/secrets/forms.ts';
import { placeInWords, takeSecret } from '../../engine/secrets/sources.ts';
import { callerFolder } from '../../engine/input/caller-folder.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const secretValueOptions = {
  /** The env file that has the variable, relative to the calling file. Default: the environment. */
  file: optional<string>(),
  /**
   * The part of the value and its encoding, such as `'password, plain'` for the password of a URL. Stormglass
   * writes this option into the tests and scenarios that need it. Default: the whole value.
   */
  form: optional<string>(),
};

/** Where `secretValue()` finds its value. */
export interface SecretValueOptions extends OptionsOf<typeof secretValueOptions> {}

/**
 * Returns the value of a secret variable. The tests and scenarios that Stormglass writes call it, so that
 * they contain no secret.
 * @throws ScenarioError if this machine lacks the value
 */
export function secretValue(name: string, options: SecretValueOptions = {}): string {
  checkOptions('secretValue()', options, secretValueOptions);
  const { file = ENVIRONMENT, form = PLAIN_VALUE } = options;
  if ([name, file, form].some((text) => typeof text !== 'string'))
    throw new ScenarioError(
      `secretValue(): the name, file and form must be texts; got ${inspect([name, options])}.`,
      "Write secretValue('API_KEY', { file: '../.env' }).",
    );
  const value = takeSecret({ file, name, form }, callerFolder(secretValue));
  if (value !== undefined) return value;
  const part = form === PLAIN_VALUE ? '' : `, or has no "${form}"`;
  throw new ScenarioError(
    `secretValue(): ${placeInWords({ file, name, form })} is missing${part}.`,
    'Set it, or write a made-up value in place of this call.',
  );
}
