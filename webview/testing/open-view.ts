// Opens the cluster view in the simulated browser, connected to a scene that stands for the extension.
import { vi } from 'vitest';
import type { LabMethods, LabState } from '../../lab-cluster/host/protocol.ts';
import type { ClusterPicture } from '../../lab-cluster/index.ts';
import { createFakeEditor } from '../dev/fake-editor.ts';
import { labState, type Scene } from '../dev/scene.ts';
import { editorApiOf, type FakeExtension } from '../dev/fake-extension.ts';
import type { ExtensionApi, LabCall, ViewMethod } from '../extension-api.ts';
import type { EditorState, Tab, ToView } from '../protocol.ts';
import type { Conductor } from '../store/conductor.ts';
import { connectView } from '../store/connect-view.ts';
import { callIn, type PageCall } from './page-calls.ts';
import type { EditorApi } from '../store/host-link.ts';
import type { ViewState } from '../store/view-state.ts';
import { createViewStore } from '../store/view-store.ts';
import { type Browser, openBrowser, pass } from './browser.ts';
import { loadBoxCode } from '../inside/load-box-code.ts';

/** Replaces answers of the scene. An error that a function throws goes to the view as the extension would send it. */
export type Answers = { [Method in ViewMethod]?: (params: LabMethods[Method]['params']) => unknown };

export interface ViewOptions {
  readonly width?: number;
  readonly height?: number;
  readonly answers?: Answers;
  /** Replaces other methods of the extension. */
  readonly api?: Partial<ExtensionApi>;
  /** What the editor saved for an earlier page. */
  readonly saved?: unknown;
  /** The tab that the user clicks first. Without it, the Architecture picture. With `none`, the view chooses. */
  readonly tab?: Tab | 'none';
}

export interface Connection extends Browser {
  readonly conductor: Conductor;
  readonly state: ViewState;
  readonly editor: EditorApi;
  /** Sends a message of the extension, and lets the page render. */
  receive(message: ToView): Promise<void>;
  /** Changes the state of the extension, and lets the page render. */
  editorState(patch: Partial<EditorState>): Promise<void>;
  /** What the extension would give the next page. */
  memory(): object;
  /** The calls of the extension since the last time, without requests to the cluster. */
  sent(): readonly PageCall[];
  /**
   * The requests to the cluster since the last call, as `METHOD PARAMETERS`. Without `methods`, all that change the
   * cluster.
   */
  asked(...methods: readonly ViewMethod[]): readonly string[];
}

export interface View extends Connection {
  /** Shows a live picture. */
  picture(picture: ClusterPicture): Promise<void>;
  /** Changes the state of the lab. */
  lab(part: Partial<LabState>): Promise<void>;
  resize(width: number, height: number): Promise<void>;
}

const READS = /^(follow|followApplication|application|actions|episodes?|timeline|explain|etcdKeys|flows?|requests)$/;

export function openView(scene: Scene, options: ViewOptions = {}): Promise<View> {
  return openViewOf(() => createFakeEditor(scene), options);
}

/** The same without a page, for tests of what the view asks and knows. */
export async function connect(scene: Scene, options: ViewOptions = {}): Promise<View> {
  const { view, page } = link(() => createFakeEditor(scene), options);
  await start(view, page);
  return view;
}

export async function openViewOf(createEditor: () => FakeExtension, options: ViewOptions = {}): Promise<View> {
  const { view, page, store } = link(createEditor, options);
  const { ClusterView } = await import('../screens/cluster-view.ts');
  await import('../screens/cluster-elements.ts');
  document.body.append(Object.assign(new ClusterView(), { store, conductor: view.conductor }));
  await start(view, page);
  return view;
}

/** The scene with other rows in its live picture. */
export function withPicture(scene: Scene, part: Partial<ClusterPicture>): Scene & { readonly live: ClusterPicture } {
  return { ...scene, live: { ...liveOf(scene), ...part }, pasts: [] };
}

function liveOf({ live }: Scene): ClusterPicture {
  if (live === undefined) throw new Error('the scene has no picture');
  return live;
}

async function start(view: View, page: { start(): void }): Promise<void> {
  page.start();
  // The view waits this long before it asks for the timeline.
  await pass(1010);
  view.sent();
}

function link(createEditor: () => FakeExtension, options: ViewOptions) {
  const { width, height, answers = {}, saved, tab = 'cluster' } = options;
  const browser = openBrowser(width, height);
  const fake = createEditor();
  const messages: PageCall[] = [];
  const calls: LabCall[] = [];
  const memory: Record<string, unknown> = {};
  const call = async ({ method, params }: LabCall) =>
    method in answers ? answers[method]?.(params as never) : fake.api.call?.({ method, params });
  const findLine = () => Promise.resolve('');
  const inner = editorApiOf({ ...fake, api: { findLine, ...fake.api, ...options.api, call } });
  inner.setState(saved);
  const editor: EditorApi = {
    ...inner,
    postMessage(message) {
      const made = message.type === 'rpc' ? callIn(message) : undefined;
      if (made?.type === 'call') calls.push(made);
      else if (made?.type === 'remember') memory[made.field] = made.value;
      else if (made !== undefined) messages.push(made);
      inner.postMessage(message);
    },
  };
  const store = createViewStore();
  if (tab !== 'none') store.dispatch({ do: 'tab', tab });
  const page = connectView(store, editor, loadBoxCode);
  const { conductor } = page;
  addEventListener('message', (event: MessageEvent<ToView>) => page.take(event.data));
  const receive = async (message: ToView) => {
    page.take(message);
    await pass();
  };
  const view: View = {
    ...browser,
    conductor,
    editor,
    get state() {
      return store.state;
    },
    receive,
    editorState: (patch) => receive({ type: 'editorState', patch }),
    memory: () => JSON.parse(JSON.stringify(memory)) as object,
    sent: () => messages.splice(0),
    asked: (...methods) =>
      calls
        .splice(0)
        .filter(({ method }) => (methods.length === 0 ? !READS.test(method) : methods.includes(method)))
        .map(({ method, params }) => (params === null ? method : `${method} ${JSON.stringify(params)}`)),
    picture: (picture) => receive({ type: 'picture', delta: { ...picture, reset: true }, cursor: { at: 'live' } }),
    lab: (part) => receive({ type: 'state', state: labState({ ...store.state.lab, ...part }) }),
    async resize(innerWidth, innerHeight) {
      vi.stubGlobal('innerWidth', innerWidth);
      vi.stubGlobal('innerHeight', innerHeight);
      dispatchEvent(new CustomEvent('resize'));
      await pass();
    },
  };
  return { view, page, store };
}
