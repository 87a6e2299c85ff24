/**
 * A real Chromium for tests of pages. It opens files from disk, and records their requests, errors and
 * warnings.
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, CDPSession, Page } from 'playwright-core';
import { afterAll, beforeAll, inject } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';

/** The paths used by Debian, Ubuntu and the browser's own packages. */
const wellKnown = [
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
];

/** The path of the browser; null if none is installed and none is required. */
export function chromiumPath(): string | null {
  const named = process.env['STORMGLASS_CHROMIUM'];
  const found = named ?? wellKnown.find((path) => existsSync(path));
  if (found !== undefined) return found;
  if (process.env['STORMGLASS_REQUIRE_CHROMIUM'] === undefined) return null;
  throw new Error('STORMGLASS_REQUIRE_CHROMIUM is set, and no Chromium was found: set STORMGLASS_CHROMIUM.');
}

/** Why tests are skipped, for the title of their suite; '' if they run. */
export const whySkipped =
  chromiumPath() === null ? ' (skipped: no Chromium here; STORMGLASS_CHROMIUM names one)' : '';

/** Options for opening a page. */
export interface Opening {
  /** In CSS pixels. Default: 1440 × 1000. */
  readonly width?: number;
  readonly height?: number;
  readonly dark?: boolean;
  readonly scripts?: boolean;
  /** Touch instead of a mouse. */
  readonly touch?: boolean;
  /** The fragment of the address, including `#`. */
  readonly fragment?: string;
}

/** An open page, and what it has done. */
export interface OpenedPage {
  readonly page: Page;
  /** Requested addresses, including the file itself. */
  readonly requests: readonly string[];
  /** Errors and warnings of the console, uncaught errors and dialogs. */
  readonly complaints: readonly string[];
}

/** A tab, and what the file in it has done since it was opened. */
interface Tab {
  readonly page: Page;
  readonly devtools: CDPSession;
  requests: string[];
  complaints: string[];
}

/**
 * The tab of all test files that run in this worker: a browser takes as long to start as ten pages to open,
 * and a tab as long as four. It ends with the worker.
 */
let running: Promise<Tab> | null = null;

/**
 * Playwright puts the profile of a browser into the folder for temporary files. It cannot remove it when
 * Vitest ends the worker.
 */
async function launch(executablePath: string): Promise<Browser> {
  const before = process.env['TMPDIR'];
  process.env['TMPDIR'] = inject('sharedFolder');
  try {
    return await chromium.launch({
      executablePath,
      args: ['--no-sandbox', '--disable-gpu'],
      timeout: waitMs,
    });
  } finally {
    if (before === undefined) delete process.env['TMPDIR'];
    else process.env['TMPDIR'] = before;
  }
}

async function openTab(executablePath: string): Promise<Tab> {
  const browser = await launch(executablePath);
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  const page = await context.newPage();
  page.setDefaultTimeout(waitMs);
  const tab: Tab = { page, devtools: await context.newCDPSession(page), requests: [], complaints: [] };
  page.on('request', (request) => tab.requests.push(request.url()));
  page.on('pageerror', (error) => tab.complaints.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') tab.complaints.push(message.text());
  });
  page.on('dialog', (dialog) => {
    tab.complaints.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  return tab;
}

/** Opens the files of a test file. */
export class TestBrowser {
  /** Removed after the tests. */
  readonly folder = mkdtempSync(join(tmpdir(), 'stormglass-page-'));

  /**
   * Opens a file, and waits until its scripts, if they run, have drawn it. This closes the page opened
   * before.
   */
  async openPage(file: string, opening: Opening = {}): Promise<OpenedPage> {
    const { width = 1440, height = 1000, scripts = true, touch = false, dark = false, fragment } = opening;
    const tab = await running!;
    const { page, devtools } = tab;
    // The browser does not load a page again if only the fragment differs.
    if (fragment !== undefined) await page.goto('about:blank');
    await page.mouse.move(0, 0);
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ media: null, forcedColors: null, colorScheme: dark ? 'dark' : 'light' });
    await devtools.send('Emulation.setScriptExecutionDisabled', { value: !scripts });
    await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: touch });
    tab.requests = [];
    tab.complaints = [];
    await page.goto(pathToFileURL(file).href + (fragment ?? ''));
    if (scripts) await page.waitForSelector('html[data-ready="true"]');
    return { page, requests: tab.requests, complaints: tab.complaints };
  }
}

/** Provides a browser to the tests of a file, and removes their pages after them. */
export function testBrowser(): TestBrowser {
  const browser = new TestBrowser();
  beforeAll(async () => {
    const executablePath = chromiumPath();
    if (executablePath !== null) await (running ??= openTab(executablePath));
  });
  afterAll(() => {
    rmSync(browser.folder, { recursive: true, force: true });
  });
  return browser;
}

/** Waits for two frames: a change is drawn in the next one. */
export async function drawn(page: Page): Promise<void> {
  await page.evaluate(
    `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(0))))`,
  );
}

/** The fragment of the address, including `#`. `page.url()` learns of a change later. */
export const fragmentOf = (page: Page): Promise<string> => page.evaluate('location.hash');

/**
 * A page takes back its "Copied" after a short time. This keeps the word there until a slow test has seen it.
 */
export async function stopTimers(page: Page): Promise<void> {
  await page.evaluate('globalThis.setTimeout = () => 0; 0');
}
