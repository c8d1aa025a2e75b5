// Shows the learner's strength in each domain of an exam. A bar opens the tasks of its domain.
import { html, nothing, type TemplateResult } from 'lit';
import type { ExamName } from '../../../lab-cluster/features/exam/curricula.ts';
import { PASS_PERCENT } from '../../../lab-cluster/features/exam/score.ts';
import { shortDomain, type Strength, strengthOf } from '../../../lab-cluster/features/paths/strength.ts';
import { addStyles } from '../../theme/styles.ts';
import { openDomain } from '../exams/exams-page.ts';
import type { HomeContext } from '../frame/context.ts';
import styles from './strength-bars.css' with { type: 'text' };

export function strengthBars(context: HomeContext, exam: ExamName): TemplateResult {
  const bar = ({ domain, weight, attempts, percent, isWeakest }: Strength): TemplateResult =>
    html`<button class=${isWeakest ? 'is-weakest' : ''} title="${domain}: ${weight} % of the exam" @click=${() => openDomain(context, exam, domain)}>
      <span class="row">
        <span class="name">${shortDomain(domain)}</span>${isWeakest ? html`<span class="muted">· weakest</span>` : nothing}<span class="grow"></span>
        ${percent === undefined ? html`<small>${attempts === 0 ? 'not tried' : 'too few attempts'}</small>` : html`<b class="number">${percent} %</b>`}
      </span>
      <span class="track"><i .style=${`width:${percent ?? 0}%`}></i></span>
    </button>`;
  return html`<section class="strength">
    <div class="row section-head"><h2 class="grow">Strength by exam domain</h2><small class="pass-mark">pass mark ${PASS_PERCENT} %</small></div>
    ${strengthOf(context.state.course, context.state.memory, exam).map(bar)}
  </section>`;
}

addStyles(styles, { '--pass-mark': `${PASS_PERCENT}%` });
