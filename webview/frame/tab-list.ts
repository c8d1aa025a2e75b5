// The tabs Application and Architecture, and that of a lesson's file. A red dot marks the picture that has a problem.
import { html, nothing, type TemplateResult } from 'lit';
import type { Tab } from '../protocol.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './tab-list.css' with { type: 'text' };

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

addStyles(styles);
