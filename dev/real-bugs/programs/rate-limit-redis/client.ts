import { eventually } from '../common/eventually.ts';
import { get } from '../common/get.ts';

export function hello(): Promise<string> {
  return get('http://api/');
}

export function apiAnswers(): Promise<void> {
  return eventually(hello, 'the API still fails');
}
