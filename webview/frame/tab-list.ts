// The tabs Application and Architecture, and that of a lesson's file. A red dot marks the picture that has a problem.
import { html, nothing, type TemplateResult } from 'lit';
import type { Tab } from '../protocol.ts';
import { addStyles } from '../theme/styles.ts';

type Name = Tab | 'file';

export const tabTitles: Readonly<Record<Name, string>> = {
  file: 'YAML',
  application: 'Application',
  cluster: 'Architecture',
};

export function tabList(
  shown: Name,
  troubled: readonly Name[],
  choose: (tab: Name) => void,
  { hasFile = false } = {},
): TemplateResult {
  const names: readonly Name[] = hasFile ? ['application', 'cluster', 'file'] : ['application', 'cluster'];
  const move = (event: KeyboardEvent): void => {
    if (event.shiftKey || (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight')) return;
    event.preventDefault();
    const next = (names.indexOf(shown) + (event.key === 'ArrowRight' ? 1 : names.length - 1)) % names.length;
    (event.currentTarget as HTMLElement).querySelectorAll('button')[next]?.focus();
    choose(names[next] ?? shown);
  };
  const tab = (name: Name): TemplateResult => {
    const hasProblem = troubled.includes(name);
    return html`<button role="tab" aria-selected=${name === shown} tabindex=${name === shown ? 0 : -1}
      title=${hasProblem ? 'This picture shows a problem' : nothing} @click=${() => choose(name)}>${tabTitles[name]}${hasProblem ? html`<i></i>` : nothing}</button>`;
  };
  return html`<div class="tabs" role="tablist" aria-label="Picture" @keydown=${move}>${names.map(tab)}</div>`;
}

addStyles(`
.tabs{display:flex;align-self:stretch;margin-bottom:-1px;flex:none}
.tabs button{position:relative;padding:0 9px;color:var(--mute);outline-offset:-3px}
.tabs button:hover,.tabs [aria-selected=true]{color:var(--kl-strong,var(--fg))}
.tabs [aria-selected=true]::after{content:"";position:absolute;left:9px;right:9px;bottom:0;height:2px;border-radius:1px;background:var(--vscode-focusBorder)}
.tabs i{position:absolute;right:1px;top:7px;width:6px;height:6px;border-radius:3px;background:var(--bad)}
@media (max-width:379px){.tabs button{padding:0 5px}.tabs i{right:-1px}}
`);
