import { createRequire } from 'node:module';
import Ajv from 'ajv';
import { expect, test } from 'vitest';
import { campaignWith } from '../result/findings.test-support.ts';
import { formatSarif } from './sarif.ts';

const schema = createRequire(import.meta.url)(
  '@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json',
) as object;
const ajv = new Ajv({ schemaId: 'auto', format: 'full' });
ajv.addMetaSchema(createRequire(import.meta.url)('ajv/lib/refs/json-schema-draft-04.json') as object);
const validate = ajv.compile(schema);

function resultsOf(text: string) {
  const log = JSON.parse(text) as { runs: { results: object[] }[] };
  void validate(log);
  expect(validate.errors).toBeNull();
  return log.runs[0]!.results;
}

test('a finding stands at its line, with a fingerprint and a command', () =>
  expect(resultsOf(formatSarif(campaignWith({ topic: '14' }), (file) => `my app/${file}`))).toMatchObject([
    {
      ruleId: 'committed-durable',
      level: 'error',
      message: { text: expect.stringMatching(/\nRun again: npx stormglass run .* --seed 1$/) },
      locations: [
        { physicalLocation: { artifactLocation: { uri: 'my%20app/shop.ts' }, region: { startLine: 14 } } },
      ],
      partialFingerprints: { 'stormglass/v1': 'id0' },
    },
  ]));

test('a campaign without findings has no results', () =>
  expect(resultsOf(formatSarif(campaignWith()))).toEqual([]));

test('the text of a user is no link, no placeholder and no code for a terminal', () => {
  const text = formatSarif(campaignWith({ message: '[click](1) {0} \u001b[31m' }));
  expect(text).not.toContain('\u001b');
  expect(resultsOf(text)).toMatchObject([
    { message: { text: expect.stringContaining(String.raw`\[click\](1) {{0}}`) } },
  ]);
});
