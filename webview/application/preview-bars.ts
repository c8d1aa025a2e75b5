// The first and the last row of a preview: Apply and the way back to the cluster, and the files that the picture comes from.
import { html, nothing, type TemplateResult } from 'lit';
import '../menus/more-menu.ts';
import type { Preview } from '../protocol.ts';
import type { Conductor } from '../store/conductor.ts';
import { count } from '../store/format.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { iconButton } from '../theme/toolkit.ts';
import { tabList } from '../views/tab-list.ts';
import type { ViewData } from '../store/view-data.ts';

export function previewBar({ title, objectCount, diagram }: Preview, view: ViewData, conductor: Conductor): TemplateResult {
  const label = objectCount === 1 ? 'Apply' : `Apply ${count(objectCount)} objects`;
  return html`<div class="top-bar preview-bar" role="toolbar" aria-label="Preview">
    <button class="bar-button filled primary" ?disabled=${objectCount === 0} @click=${conductor.applyPreview}>${icon('play')}<span>${label}</span></button>
    ${tabList('application', diagram.problems.length > 0 ? ['application'] : [], (tab) => tab === 'cluster' && conductor.chooseTab(tab))}
    <span class="grow"></span>
    <span class="preview-title">${icon('file')}<b class="ellipsis" title=${title}>Preview of ${title}</b><span class="muted">not applied</span></span>
    <span class="group">${iconButton({ label: 'Close the preview', content: icon('close'), act: conductor.closePreview })}
      <kl-more .conductor=${conductor} .view=${view}></kl-more></span>
  </div>`;
}

export function previewFiles({ files, notice }: Preview, conductor: Conductor): TemplateResult {
  const links = files.map((file) => html`<button class="link" @click=${() => conductor.openFile(file, 1)}>${file}</button>`);
  const warning = html`${icon('warning', 'bad')}<span class="ellipsis" title=${notice ?? nothing} role="status">${notice}</span>`;
  const usual = html`<span class="muted">Drawn from</span><span class="files">${links}</span>
    <span class="muted while-typing">Updates as you type</span>`;
  return html`<div class="preview-files" role="group" aria-label="Files">${notice === undefined ? usual : warning}</div>`;
}

addStyles(`
.top-bar.preview-bar{padding-left:8px}
.preview-bar .group{display:flex}
.preview-files{display:flex;align-items:center;gap:8px;height:100%;padding:0 8px 0 12px;border-top:1px solid var(--line);white-space:nowrap}
.preview-title{display:flex;align-items:center;gap:6px;min-width:0}
.preview-title b{font-weight:600}
.preview-files .files{display:flex;gap:16px;flex:1;min-width:0;overflow:auto hidden;padding:2px;scrollbar-width:thin}
.preview-files .link{flex:none}
.preview-files .while-typing{margin-right:4px}
@media (max-width:639px){.preview-title .muted,.while-typing{display:none}}
@media (max-width:399px){.preview-title{display:none}}
`);
