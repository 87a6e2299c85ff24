/** Lets reports and repros mask the secrets in the options `accounts` and `values`. */
import { givenBy, noteEnvFile } from '../../../sim/platform/env-files.ts';
import { formsIn } from '../../engine/secrets/forms.ts';
import { mapValues } from '../../programs/services/clients/response-values.ts';
import type { Choices } from './options.ts';

/**
 * Notes the options as the variables of an env file, so that the same rules decide what is secret. The field
 * `password` of the first account becomes `ACCOUNTS_0_PASSWORD`.
 * @param scenario its name tells the options of several scenarios apart
 */
export function noteSecretsOf({ accounts, values = {} }: Choices, scenario: string): void {
  const variables: string[] = [];
  mapValues({ accounts, values: Object.values(values) }, (value, at) => {
    const name = at
      .join('_')
      .replace(/([a-z])([A-Z])/g, '$1_$2')
      .replace(/\W/g, '_')
      .toUpperCase();
    const quote = ["'", '`', '"'].find((one) => !String(value).includes(one)) ?? '';
    variables.push(`${name}=${quote}${value}${quote}\n`);
  });
  const file = givenBy(scenario);
  const text = variables.join('');
  // Once a secret is noted, nothing that was learnt is cached on disk.
  if (formsIn(file, text).length > 0) noteEnvFile(file, text);
}
