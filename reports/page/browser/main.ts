/**
 * The page of a run in the browser: reads the data that the file carries, and gives each part its place and
 * the one view that they share.
 */
import './base.css';
import './top.css';
import './trial.css';
import './services.css';
import './timeline.css';
import './explanation.css';
import { decodePage } from '../decode-page.ts';
import type { RunPage } from '../run-page.ts';
import { openingMoment } from '../lanes/moment.ts';
import { openingSight } from '../lanes/sight.ts';
import { mountCopy } from './copy.ts';
import { mountInView } from './in-view.ts';
import { mountKeys } from './keys.ts';
import { mountLanes } from './lanes/lanes.ts';
import { mountLinearizability } from './orders.ts';
import { mountObject, mountReplicas, mountState } from './panels.ts';
import { mountSliceHead } from './slice-head.ts';
import { mountTimeline } from './timeline.ts';
import { mountUrl } from './url.ts';
import { mountWhatIf } from './what-if.ts';
import { ViewStore } from './view.ts';
// After the styles of all parts: these change them.
import './contrast.css';
import './print.css';

/** Parts by the id of their place; a part whose place is not in the file stays away. */
const parts: readonly (readonly [string, (root: HTMLElement, store: ViewStore) => void])[] = [
  ['top', mountCopy],
  ['timeline', mountTimeline],
  ['slice-head', mountSliceHead],
  ['lanes', mountLanes],
  ['replicas', mountReplicas],
  ['state', mountState],
  ['object', mountObject],
  ['linearizability', mountLinearizability],
  ['inevitable', mountWhatIf],
];

function open(page: RunPage): void {
  const { event, step, selected } = openingMoment(page);
  const store = new ViewStore(page, {
    event,
    step,
    selected,
    ...openingSight(page),
    past: false,
    filter: '',
    hovered: null,
  });
  for (const element of document.querySelectorAll<HTMLElement>('[data-scripts]')) element.hidden = false;
  document.documentElement.classList.add('scripts');
  // Before the parts: they draw first what the address asks for.
  mountUrl(store);
  for (const [id, mount] of parts) {
    const root = document.getElementById(id);
    if (root !== null) mount(root, store);
  }
  mountInView(store);
  mountKeys(store);
  document.documentElement.dataset['ready'] = 'true';
}

// A browser that cannot inflate keeps what the file holds as HTML.
void decodePage(document.getElementById('data')!.textContent).then(open);
