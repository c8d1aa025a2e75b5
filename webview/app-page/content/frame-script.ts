// The only script in the frame of an application's page. It builds the page, and reports links, forms and keys instead
// of acting on them.
import { INERT_PREFIX, type PageElement, type PageNode } from './page-tree.ts';

export interface SubmittedForm {
  /** Empty for the address of the page. */
  readonly action: string;
  readonly method: string;
  readonly encoding: string;
  readonly fields: readonly (readonly [name: string, value: string])[];
}

export type PressedKey = Pick<
  KeyboardEvent,
  'key' | 'code' | 'keyCode' | 'altKey' | 'ctrlKey' | 'metaKey' | 'shiftKey'
>;

export type FromPageFrame =
  | { readonly type: 'link'; readonly url: string }
  | { readonly type: 'form'; readonly form: SubmittedForm }
  | { readonly type: 'key'; readonly pressed: PressedKey }
  | { readonly type: 'paste' };

export type ToPageFrame =
  /** `fragment`: where to scroll to, without `#`. */
  | { readonly type: 'show'; readonly root?: PageElement; readonly fragment: string }
  | { readonly type: 'paste'; readonly text: string };

/** What shows the frame. */
export type FrameHost = 'desktop VS Code' | 'browser';

export function frameScript(host: FrameHost): string {
  const parts = [buildPage, reportActions, ...(host === 'desktop VS Code' ? [handleEditKeys] : [])];
  return `(${String(connect)})([${parts.map(String).join(', ')}], ${JSON.stringify(INERT_PREFIX)})`;
}

// The text of these functions runs in the frame, so they must use nothing else of this file.

function connect(parts: readonly ((port: MessagePort, prefix: string) => void)[], prefix: string): void {
  addEventListener('message', ({ source, ports: [port] }) => {
    if (source !== parent || port === undefined) return;
    for (const part of parts) part(port, prefix);
  });
}

/**
 * On macOS, these keys work through the application's Edit menu, which VS Code does not pass on to a frame in a webview
 * (microsoft/vscode#129178). A frame without an origin may not read the clipboard, so it asks for the text.
 */
function handleEditKeys(port: MessagePort): void {
  const commands: Readonly<Record<string, string>> = {
    A: 'selectAll',
    C: 'copy',
    X: 'cut',
    V: 'paste',
    Z: 'undo',
    'Shift+Z': 'redo',
  };
  addEventListener('keydown', (event) => {
    // Unlike `key`, `keyCode` names a Latin letter with any keyboard layout.
    const command = commands[(event.shiftKey ? 'Shift+' : '') + String.fromCharCode(event.keyCode)];
    if (command === undefined || !event.metaKey || event.ctrlKey || event.altKey) return;
    event.preventDefault();
    if (command === 'paste') port.postMessage({ type: 'paste' } satisfies FromPageFrame);
    else document.execCommand(command);
  });
  port.addEventListener('message', ({ data }: MessageEvent<ToPageFrame>) => {
    if (data.type === 'paste' && data.text !== '') document.execCommand('insertText', false, data.text);
  });
}

function buildPage(port: MessagePort): void {
  const build = (node: PageNode): Node => {
    if (typeof node === 'string') return new Text(node);
    const element = document.createElementNS(node.namespace, node.name);
    for (const [name, value] of node.attributes) if (/^[a-z][\w-]*$/i.test(name)) element.setAttribute(name, value);
    element.append(...node.children.map(build));
    return element;
  };
  port.onmessage = ({ data }: MessageEvent<ToPageFrame>) => {
    if (data.type !== 'show') return;
    const { root, fragment } = data;
    if (root !== undefined) document.documentElement.replaceWith(build(root));
    const target = document.getElementById(fragment) ?? document.getElementsByName(fragment)[0];
    // `scrollIntoView` would also scroll the windows around the frame.
    scrollTo(0, target === undefined ? 0 : scrollY + target.getBoundingClientRect().top);
  };
}

function reportActions(port: MessagePort, prefix: string): void {
  const send = (message: FromPageFrame): void => port.postMessage(message);
  const isSubmitter = (each: unknown): each is HTMLButtonElement | HTMLInputElement =>
    (each instanceof HTMLButtonElement || each instanceof HTMLInputElement) && ['submit', 'image'].includes(each.type);
  const isLink = (each: unknown): each is Element =>
    each instanceof Element && Element.prototype.matches.call(each, ':any-link');
  const submit = (form: HTMLFormElement, submitter?: HTMLElement): void => {
    // A field with the name `action` hides that property of its form.
    const read = (name: string): string | null =>
      submitter?.getAttribute(`form${name}`) ?? Element.prototype.getAttribute.call(form, name);
    if (read('novalidate') === null && !HTMLFormElement.prototype.reportValidity.call(form)) return;
    // Simplified: a file field sends only the name of its file.
    const fields = [...new FormData(form, submitter)].map(
      ([name, value]) => [name, value instanceof File ? value.name : value] as const,
    );
    const action = read('action')?.slice(prefix.length) ?? '';
    send({ type: 'form', form: { action, method: read('method') ?? '', encoding: read('enctype') ?? '', fields } });
  };
  // The sandbox allows no forms, so there is no `submit` event.
  addEventListener('click', (event) => {
    const [submitter, link] = [event.composedPath().find(isSubmitter), event.composedPath().find(isLink)];
    if (submitter?.form) submit(submitter.form, submitter);
    else if (link !== undefined) send({ type: 'link', url: link.getAttribute('href')?.slice(prefix.length) ?? '' });
    else return;
    event.preventDefault();
  });
  addEventListener('keydown', (event) => {
    const { target, key, code, keyCode, altKey, ctrlKey, metaKey, shiftKey } = event;
    const isInField =
      target instanceof HTMLInputElement &&
      !['submit', 'image', 'button', 'reset', 'file', 'color'].includes(target.type);
    if (key === 'Enter' && isInField && target.form !== null && !event.isComposing) {
      event.preventDefault();
      const first = [...document.querySelectorAll('button, input')]
        .filter(isSubmitter)
        .find(({ form }) => form === target.form);
      if (first?.disabled !== true) submit(target.form, first);
    }
    const isBack = altKey && key === 'ArrowLeft' && !isInField && !(target instanceof HTMLTextAreaElement);
    if (isBack || ['F1', 'F6'].includes(key) || ((ctrlKey || metaKey) && code === 'KeyP')) {
      event.preventDefault();
      send({ type: 'key', pressed: { key, code, keyCode, altKey, ctrlKey, metaKey, shiftKey } });
    }
  });
}
