// The learner's folder of a project: its files, its copies, the reference files, and the way to take it along.
import { html, nothing, type TemplateResult } from 'lit';
import { icon } from '../../theme/icons.ts';
import { button, fold, type Part, type Send } from '../parts.ts';
import type { FolderCopy, MilestoneState } from '../protocol.ts';

const OPEN_FOLDER = 'Open the folder';

export function filesFold(milestone: MilestoneState, send: Send): TemplateResult {
  const { paths, copies, place } = milestone;
  const openButton = button(OPEN_FOLDER, () => send({ type: 'milestone', act: 'openFolder' }), 'link');
  const files = fold(
    'Your files',
    html`${tree(paths, '', send)}
      <p class="copies">${button('New file or folder…', () => send({ type: 'milestone', act: 'create', path: '' }), 'link')}
        ${place.in === 'browser' ? takeAlongButton(milestone, 'link', send) : openButton}${referenceButton(send)}</p>
      ${copies.length === 0 ? nothing : html`<h2>Copies of your files</h2>${copies.toReversed().map((copy) => copyRow(copy, send))}`}`,
  );
  return html`${files}${placeNote(milestone)}`;
}

export function takeAlongButton({ name, place }: MilestoneState, kind: 'main' | 'link', send: Send): TemplateResult {
  return button(
    place.in === 'browser' ? `Download ${name}.zip` : OPEN_FOLDER,
    () => send({ type: 'milestone', act: 'takeAlong' }),
    kind,
  );
}

function placeNote({ place }: MilestoneState): TemplateResult {
  if (place.in === 'browser')
    return html`<p class="small">Only this browser has these files. A copy of your progress includes them.</p>`;
  const fate =
    place.in === 'storage' ? 'Uninstalling Kubelab would delete that folder.' : 'They stay if you uninstall Kubelab.';
  return html`<p class="small project-place">Your files are in <code>${place.folder}</code>. ${fate}</p>`;
}

/** For a learner who has jumped ahead, or has come back from a later milestone. */
export function stageNote({ number, begun, passed }: MilestoneState, send: Send): Part {
  if (passed === number - 1 || (passed === number && begun === number)) return nothing;
  const sentence =
    passed < number
      ? `Your files have not passed milestone ${number - 1}, and this one builds on it.`
      : `Your files are already at milestone ${begun}, so they may not fit this one.`;
  return html`<div class="note"><p>${sentence} You can go on with them.</p>${referenceButton(send)}</div>`;
}

function referenceButton(send: Send): TemplateResult {
  return button(
    'Use the reference files, and keep a copy of mine',
    () => send({ type: 'detour', to: 'reference' }),
    'link',
  );
}

function tree(paths: readonly string[], folder: string, send: Send): Part {
  const inside = paths.filter((path) => path.replace(/[^/]+\/?$/, '') === folder);
  const item = (path: string): TemplateResult => {
    const [name, isFolder] = [path.slice(folder.length), path.endsWith('/')];
    const tool = (act: 'create' | 'rename' | 'delete', label: string, shape: TemplateResult): TemplateResult =>
      html`<button class="tool" title=${label} aria-label=${label} @click=${() => send({ type: 'milestone', act, path })}>${shape}</button>`;
    return html`<li><div class="path-row">
      ${isFolder ? html`<span>${name}</span>` : button(name, () => send({ type: 'openFile', file: path }), 'link')}
      ${isFolder ? tool('create', `New file in ${path}`, icon('plus')) : nothing}
      ${tool('rename', `Rename or move ${path}`, icon('edit'))}${tool('delete', `Delete ${path}`, icon('close'))}</div>
      ${isFolder ? tree(paths, path, send) : nothing}</li>`;
  };
  return inside.length === 0 ? nothing : html`<ul class="paths">${inside.map(item)}</ul>`;
}

function copyRow({ id, atMs, begun, before }: FolderCopy, send: Send): TemplateResult {
  const date = new Date(atMs).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
  return html`<p class="split"><span>Before ${before}<span class="found small">Milestone ${begun}, ${date}</span></span>
    ${button('Restore', () => send({ type: 'detour', to: 'copy', id }), 'link')}</p>`;
}
