// How busy each component was in the last minute. It asks the cluster only while it is unfolded.
import { html, type PropertyValues } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { ViewElement } from '../elements/view-element.ts';
import { plural } from '../store/format.ts';
import { placeOf } from '../store/places.ts';
import type { Activity, UserActions } from '../store/user-actions.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './activity-chart.css' with { type: 'text' };

const refreshMs = 1000;

@customElement('kl-activity')
export class ActivityChart extends ViewElement {
  @property({ attribute: false }) actions!: UserActions;
  @property({ attribute: false }) timeUs = 0;
  @state() private isOpen = false;
  @state() private activity: Activity = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  protected override updated(changed: PropertyValues): void {
    if (!this.isOpen) return;
    if (changed.has('isOpen')) void this.#load();
    else if (changed.has('timeUs') && this.#timer === undefined)
      this.#timer = setTimeout(() => void this.#load(), refreshMs);
  }

  async #load(): Promise<void> {
    if (this.isConnected) this.activity = await this.actions.readActivity();
    this.#timer = undefined;
  }

  protected override render() {
    const rows = byTitle(this.isOpen ? this.activity : []).map(
      ({ title, counts, total }) => html`<tr><td>${title}</td>
        <td><svg viewBox="0 0 ${counts.length} 1" preserveAspectRatio="none" aria-hidden="true"><path d=${bars(counts)}/></svg></td>
        <td>${plural(total, 'step')}</td></tr>`,
    );
    return html`<button class="link" aria-expanded=${this.isOpen} @click=${() => (this.isOpen = !this.isOpen)}>
      ${this.isOpen ? 'Hide' : 'Show'} activity in the last 60 s</button><table>${rows}</table>`;
  }
}

/** The kubelets of all nodes share a row, for example. The busiest row comes first. */
function byTitle(activity: Activity) {
  const sums = new Map<string, readonly number[]>();
  for (const { component, counts } of activity) {
    const place = placeOf(component);
    const title = place.node === '' ? place.title : place.title.replace(` on ${place.node}`, '');
    const known = sums.get(title);
    sums.set(title, known?.map((count, second) => count + (counts[second] ?? 0)) ?? counts);
  }
  const rows = [...sums].map(([title, counts]) => ({
    title,
    counts,
    total: counts.reduce((sum, count) => sum + count, 0),
  }));
  return rows.sort((a, b) => b.total - a.total);
}

/** The scale is a square root, so that low bars stay visible. */
function bars(counts: readonly number[]): string {
  const most = Math.max(...counts);
  return counts
    .map((count, second) => (count === 0 ? '' : `M${second} 1h.8v-${Math.sqrt(count / most).toFixed(2)}h-.8z`))
    .join('');
}

addStyles(styles);
