// The cards from which a learner chooses a path.
import { html, nothing, type TemplateResult } from 'lit';
import type { Path } from '../../../lab-cluster/features/paths/course-types.ts';
import { pathState } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { type HomeIcon, icon } from '../frame/icons.ts';
import { pathProgress, roughTime } from './words.ts';
import styles from './path-cards.css' with { type: 'text' };

const LOOKS = new Map<string, readonly [colour: string, HomeIcon]>([
  ['works', ['sky', 'cube']],
  ['build', ['lime', 'blocks']],
  ['project', ['pink', 'cup']],
  ['developer', ['lime', 'code']],
  ['ckad', ['pink', 'layers']],
  ['cka', ['cobalt', 'servers']],
]);

export function pathTile(name: string): TemplateResult {
  const [colour, shape] = LOOKS.get(name) ?? ['sky', 'lesson'];
  return html`<span class="tile medium ${colour}">${icon(shape)}</span>`;
}

export function pathCard({ state, href }: HomeContext, path: Path): TemplateResult {
  const { name, title, summary, note } = path;
  const { minutes } = pathState(state.course, state.memory, path);
  return html`<a class="card path-card ${LOOKS.get(name)?.[0] ?? 'sky'}" href=${href({ page: 'paths', path: name })}>
    ${pathTile(name)}<h3>${title}</h3><p>${summary}</p>
    <small>${roughTime(minutes)}${note === '' ? nothing : html`<span class="wide-only"> · ${note}</span>`}</small>
  </a>`;
}

/** A row of a list, with the learner's progress. */
export function pathEntry({ state, href }: HomeContext, path: Path): TemplateResult {
  return html`<a class="entry" href=${href({ page: 'paths', path: path.name })}>
    ${pathTile(path.name)}<div class="grow"><b>${path.title}</b><p>${pathProgress(pathState(state.course, state.memory, path))}</p></div>${icon('right')}
  </a>`;
}

addStyles(styles);
