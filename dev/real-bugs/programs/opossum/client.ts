import { eventually } from '../common/eventually.ts';
import { get } from '../common/get.ts';

export function rate(): Promise<string> {
  return get('http://gateway/');
}

export function ratesComeBack(): Promise<void> {
  return eventually(rate, 'there is no rate');
}
