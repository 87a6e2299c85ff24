import { expect, test } from 'vitest';
import { routeShortener } from './short-routes.ts';

const feature = 'POST /api/admin/projects/{projectId}/features/{featureName}';

test('long routes lose their middle, and still differ', () => {
  const ends = ['/dependencies', '/environments/{environment}/on', '/variants/{variant}/on'];
  const sentences = ends.map((end) => `Two requests ${feature}${end} at once both get 200.`);
  expect(sentences.map((one) => routeShortener(sentences)(one, 60))).toEqual([
    'Two requests POST /api/…/dependencies at once both get 200.',
    'Two requests POST /api/…/{environment}/on at once both get …',
    'Two requests POST /api/…/variants/{variant}/on at once both…',
  ]);
});

test('a sentence that fits stays', () => {
  const sentence = `${feature} stays half done.`;
  expect(routeShortener([sentence])(sentence, 120)).toBe(sentence);
});
