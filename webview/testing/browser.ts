// Gives one test the globals of a browser, with a clock that the test advances. It has no layout: all measured sizes
// are 0.
import { render } from 'lit';
import { onTestFinished, vi } from 'vitest';
import { testWindow } from '../../scripts/lib/test-window.mjs';

const page = testWindow as Window & typeof globalThis;

// Browsers accept a text as the style of an SVG element, and happy-dom does not.
Object.defineProperty(page.SVGElement.prototype, 'style', {
  ...Object.getOwnPropertyDescriptor(page.SVGElement.prototype, 'style'),
  set(this: SVGElement, text: string) {
    this.setAttribute('style', text);
  },
});

const SHARED = [
  'document',
  'customElements',
  'HTMLElement',
  'HTMLDetailsElement',
  'CustomEvent',
  'MessageEvent',
  'FormData',
  'CSS',
  'CSSStyleSheet',
  'MutationObserver',
  'ResizeObserver',
] as const;

export interface Motion {
  readonly element: Element;
  readonly frames: readonly Keyframe[];
  readonly options: KeyframeAnimationOptions;
}

export interface Browser {
  /** The animations that have not ended. */
  readonly motions: readonly Motion[];
  /** What the page asked to scroll into view: `top`, or the text of an element. */
  readonly scrolls: string[];
}

let closeBrowser: (() => void) | undefined;

/** Everything is undone when the test ends, or when it opens the next page. */
export function openBrowser(width = 1200, height = 800): Browser {
  closeBrowser?.();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
  const browser = { motions: [], scrolls: [] as string[] };
  const listening = new AbortController();
  const globals = {
    ...Object.fromEntries(SHARED.map((name) => [name, page[name]])),
    innerWidth: width,
    innerHeight: height,
    devicePixelRatio: 2,
    addEventListener: (type: string, listener: EventListener) =>
      page.addEventListener(type, listener, { signal: listening.signal }),
    removeEventListener: (type: string, listener: EventListener) => page.removeEventListener(type, listener),
    dispatchEvent: (event: Event) => page.dispatchEvent(event),
    requestAnimationFrame: (act: () => void) => setTimeout(act, 0),
    matchMedia: () => ({ matches: false }),
    scrollTo: () => browser.scrolls.push('top'),
    getComputedStyle: (element: HTMLElement) => ({ color: element.style.color }),
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  Object.assign(page.HTMLCanvasElement.prototype, { getContext: () => createPen() });
  Object.assign(page.Element.prototype, {
    animate(this: Element, frames: Keyframe[], options: KeyframeAnimationOptions) {
      return startMotion(browser.motions, { element: this, frames, options });
    },
    scrollIntoView(this: Element) {
      browser.scrolls.push(textOf(this));
    },
  });
  document.body.replaceWith(document.createElement('body'));
  closeBrowser = () => {
    closeBrowser = undefined;
    document.body.remove();
    document.documentElement.append(document.createElement('body'));
    listening.abort();
    vi.restoreAllMocks();
    vi.useRealTimers();
    vi.unstubAllGlobals();
  };
  onTestFinished(() => closeBrowser?.());
  return browser;
}

/** Lets this much time pass, in which the page renders. */
export async function pass(ms = 5): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
}

/** Shows a template as the whole page. Another call with the same template updates its elements. */
export async function draw(template: unknown): Promise<void> {
  // Elements register themselves when they load, so they need the browser first.
  await import('../screens/cluster-view.ts');
  await import('../screens/cluster-elements.ts');
  render(template, document.body);
  await pass();
}

/** The text as a user reads it: with single spaces. */
export function textOf(node: Node): string {
  return (node.textContent ?? '').replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
}

export function find<Found extends Element = HTMLElement>(selector: string): Found {
  const found = document.querySelector<Found>(selector);
  if (found === null) throw new Error(`the page has no ${selector}`);
  return found;
}

export function texts(selector: string): readonly string[] {
  return [...document.querySelectorAll(selector)].map(textOf);
}

/** The value of an attribute for each element. */
export function values(selector: string, attribute: string): readonly (string | null)[] {
  return [...document.querySelectorAll(selector)].map((element) => element.getAttribute(attribute));
}

/** The first button whose name or text begins with these words. */
export function button(name: string, inside = 'body'): HTMLElement {
  const all = [...find(inside).querySelectorAll<HTMLElement>('button,vscode-button')];
  const nameOf = (each: Element) => each.getAttribute('aria-label') ?? textOf(each);
  const found = all.find((each) => nameOf(each) === name) ?? all.find((each) => nameOf(each).startsWith(name));
  if (found === undefined) throw new Error(`the page has no button "${name}", only: ${all.map(nameOf).join(' | ')}`);
  return found;
}

/**
 * Sends an event that bubbles, with these fields, and lets the page render. Returns true if the page prevented its
 * default action.
 */
export async function fire(target: Element | string, type: string, fields: object = {}): Promise<boolean> {
  const event = new page.Event(type, { bubbles: true, cancelable: true });
  for (const [name, value] of Object.entries(fields)) Object.defineProperty(event, name, { value });
  (typeof target === 'string' ? find(target) : target).dispatchEvent(event);
  await pass();
  return event.defaultPrevented;
}

export async function click(target: Element | string, fields: object = {}): Promise<void> {
  await fire(target, 'click', fields);
}

/** Presses a key on the element with the focus. */
export function press(key: string, modifiers: object = {}): Promise<boolean> {
  return fire(document.activeElement ?? document.body, 'keydown', { key, ...modifiers });
}

/** Sets the value of a field or choice, as the browser does before it reports the change. */
export async function enter(selector: string, value: string, type: 'input' | 'change' = 'change'): Promise<void> {
  find<HTMLInputElement>(selector).value = value;
  await fire(selector, type);
}

/** Lets an element report a size or place, as if the browser had laid it out. */
export function measure(element: object, sizes: Readonly<Record<string, number>>): void {
  for (const [name, value] of Object.entries(sizes))
    Object.defineProperty(element, name, { value, configurable: true });
  Object.assign(element, { getBoundingClientRect: () => sizes });
}

/** The object, component or text of the element with the focus. */
export function focused(): string {
  const element = document.activeElement ?? document.body;
  const name = ['data-object', 'data-component', 'aria-label']
    .map((attribute) => element.getAttribute(attribute))
    .find(Boolean);
  return element === document.body ? 'nothing' : (name ?? textOf(element));
}

function startMotion(running: Motion[], motion: Motion): Pick<Animation, 'cancel'> {
  const end = (handler: 'onfinish' | 'oncancel') => {
    if (!running.includes(motion)) return;
    running.splice(running.indexOf(motion), 1);
    queueMicrotask(animation[handler]);
  };
  const animation = { onfinish: () => undefined, oncancel: () => undefined, cancel: () => end('oncancel') };
  running.push(motion);
  setTimeout(() => end('onfinish'), Number(motion.options.duration) + (motion.options.delay ?? 0));
  return animation;
}

/**
 * A canvas that only measures. Its font has narrow characters of 0.3 em, and others of 0.55 em, or 0.6 em if they are
 * bold.
 */
function createPen(): object {
  const pen = {
    font: '',
    measureText: (char: string) => ({ width: /[ilftrj .,:/-]/.test(char) ? 30 : pen.font.startsWith('600') ? 60 : 55 }),
  };
  return pen;
}
