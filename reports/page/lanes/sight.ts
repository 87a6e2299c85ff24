/** The scale and the zoom of the lanes, as a part of an address: `&scale=time&from=1.2&to=1.45`. */
import type { RunPage, TimeWindow } from '../run-page.ts';
import { secondsOf, usOf } from './moment.ts';

export interface Sight {
  readonly scale: 'causal' | 'time';
  /** What is in view in real time. Null until the reader zooms or pans. */
  readonly window: TimeWindow | null;
}

/** A run that held has no conflict, and so no causal slice. It is shown in real time alone. */
export function openingSight({ timeline }: RunPage): Sight {
  return { scale: timeline.slice.length > 0 ? 'causal' : 'time', window: null };
}

/** Empty for the sight with which the page opens. */
export function sightText(page: RunPage, { scale, window }: Sight): string {
  if (scale === 'causal' || (window === null && openingSight(page).scale === 'time')) return '';
  if (window === null) return '&scale=time';
  return `&scale=time&from=${secondsOf(Math.max(0, window.fromUs))}&to=${secondsOf(window.toUs)}`;
}

/** Null if the fragment names none, as in the links between the parts of a page. */
export function sightOf(fragment: string): Sight | null {
  const asked = new URLSearchParams(fragment);
  if (asked.get('scale') !== 'time') return null;
  const fromUs = usOf(asked.get('from'));
  const toUs = usOf(asked.get('to'));
  return {
    scale: 'time',
    window: fromUs !== null && toUs !== null && fromUs < toUs ? { fromUs, toUs } : null,
  };
}
