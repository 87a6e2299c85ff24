import { get } from '../common/get.ts';

export function setVolume({ volume }: { volume: number }): Promise<string> {
  return get(`http://settings/${volume}`);
}
