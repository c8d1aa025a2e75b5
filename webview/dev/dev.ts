// Shows the cluster view without VS Code. The hash of the URL selects the state and the theme:
// #state=follow&step=3&theme=light&font=1.15 With state=lab, a real cluster runs:
// #state=lab&preset=kubeadm&workers=2&do=deploy,idle The page shows the Architecture picture, unless it has
// tab=application. preview=shop.yaml previews a file.
import { editorApiOf } from './fake-extension.ts';
import { createFakeEditor } from './fake-editor.ts';
import { createLiveLab, perform } from './live-lab.ts';
import { manyWorkloads, runWorkloads } from './many-workloads.ts';
import { rollPods } from './roll.ts';
import { levels } from '../store/drawing-choices.ts';
import type { Scene } from './scene.ts';
import { applyTheme } from './themes.ts';
// The toolkit reads its colours when the page has loaded. Import it here, because the view may be imported later.
import '../theme/toolkit-elements.ts';
import * as written from './written.ts';
import { show, untilLoaded, type Wish } from './show.ts';

const hash = new URLSearchParams(location.hash.slice(1));
const state = hash.get('state') ?? 'ordinary';
await applyTheme(hash.get('theme') ?? 'dark', Number(hash.get('font') ?? '1'), hash.get('face') === 'wide');

const scenes: Record<string, () => Scene | Promise<Scene>> = {
  ordinary: () => written.ordinary,
  follow: () => written.threeEtcd,
  past: () => written.ordinary,
  three: () => written.threeEtcd,
  failure: () => written.failure,
  quorum: () => written.quorum,
  many: () => written.manyScene(50, 40),
  roll: () => written.manyScene(20, 50),
  workloads: () => manyWorkloads(written.manyScene(50, 40)),
  middle: () => written.middle,
  empty: () => written.empty,
  loading: () => written.loading,
  failed: () => written.failed,
  text: () => written.ordinary,
  recorded: async () => (await (await fetch(`${hash.get('scene') ?? 'recorded'}.json`)).json()) as Scene,
};

const isLive = state === 'lab';
const scene = await (scenes[state] ?? (() => written.ordinary))();
const live = isLive ? createLiveLab('lab.js') : undefined;
const editor = live ?? createFakeEditor(scene);
if (live !== undefined) {
  const etcd = {
    ...(hash.has('members') && { etcdMembers: Number(hash.get('members')) }),
    ...(hash.has('quota') && { etcdQuotaBytes: Number(hash.get('quota')) }),
  };
  await live.call('start', {
    workers: Number(hash.get('workers') ?? '3'),
    preset: hash.get('preset') ?? 'managed',
    kubernetes: hash.get('kubernetes') ?? 'latest',
    ...etcd,
  });
}
const readBoxScript = async () => (await fetch('boxes.js')).text();
const api = editorApiOf({ ...editor, api: { ...editor.api, readBoxScript } });
Object.assign(globalThis, { acquireVsCodeApi: () => api });
const { view } = await import('../main.ts');
view.conductor.chooseTab(hash.get('tab') === 'application' ? 'application' : 'cluster');

if (live !== undefined) {
  await perform(live, (hash.get('do') ?? 'deploy').split(',').filter(Boolean));
}
await untilLoaded(view, isLive ? undefined : scene);
const conductor = view.conductor;
if (hash.has('level')) {
  conductor.setDrawing({ level: levels.find((level) => level === hash.get('level')) ?? 'fit' });
}
await show(view, live, {
  tab: hash.get('tab') === 'application' ? 'application' : 'cluster',
  step: Number(hash.get('step') ?? (state === 'past' ? '3' : state === 'follow' ? '99' : '0')),
  select: hash.get('select') ?? undefined,
  atUs: hash.has('at') ? Number(hash.get('at')) : undefined,
  packet: true,
  open: hash.has('open'),
  sequence: hash.has('sequence'),
  text: state === 'text',
});
const preview = hash.get('preview');
if (preview !== null) {
  editor.send({ type: 'editorState', patch: { draft: await (await import('./apply-file.ts')).previewOf(preview) } });
}
if (state === 'workloads') {
  runWorkloads(editor);
}
if (state === 'roll') {
  rollPods(scene, editor);
}
// Last, because tests begin as soon as `view` exists.
const playLesson = async (folder: Record<string, string>) =>
  live && (await import('./play-lesson.ts')).playLesson(live, folder);
Object.assign(globalThis, {
  view,
  live,
  applyTheme,
  playLesson,
  show: (wish: Wish) => show(view, live, wish),
  perform: (words: readonly string[]) => live && perform(live, words),
});
