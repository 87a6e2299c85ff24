import { comparableJson } from '../../linearizability/models/json-value.ts';

/**
 * Sorts the elements of an EDN set, which becomes an array. EDN ignores their order, so `#{1 2}` and `#{2 1}`
 * must become equal arrays. Numbers come first, in ascending order.
 */
export function inSetOrder(elements: readonly unknown[]): unknown[] {
  const numbers = elements.filter((one) => typeof one === 'number').sort((a, b) => a - b);
  if (numbers.length === elements.length) return numbers;
  const others = elements
    .filter((one) => typeof one !== 'number')
    .map((element) => ({ element, text: comparableJson(element) }))
    .sort((a, b) => (a.text < b.text ? -1 : 1));
  return [...numbers, ...others.map(({ element }) => element)];
}
