/** Puts the globals of a browser tab together from the subjects of Node that browsers have, too. */
import { openTab } from '../node/browser/tab.ts';
import { navigatorGlobals } from '../node/navigator/navigator.ts';
import { webSocketClasses } from '../node/websocket/classes.ts';
import type { Guest } from '../program/guest.ts';
import { oldestNode } from '../program/seen-node.ts';

/** The `Program.prepare` of a client with `browser: true`. */
export function asBrowserTab(guest: Guest): void {
  // That version has no `navigator.locks`, which is not simulated. Engines then take their other way.
  const { navigator } = navigatorGlobals(oldestNode);
  openTab(guest, { navigator, WebSocket: webSocketClasses(guest).WebSocket });
}
