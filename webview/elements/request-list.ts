// The list of past requests with its search field. A click on a request opens its replay.
import { html, nothing, type PropertyValues } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import type { PastRequest } from '../../lab-cluster/index.ts';
import { clockText } from '../protocol.ts';
import type { Conductor } from '../store/conductor.ts';
import { plural } from '../store/format.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { shortNamesIn } from './short-name.ts';
import { ViewElement } from './view-element.ts';
import styles from './request-list.css' with { type: 'text' };

const maxRequests = 100;
const typingMs = 120;
const refreshMs = 2000;
const results = { done: 'Done', rejected: 'Rejected', pending: 'Pending', 'dry run': 'Dry run' } as const;

@customElement('kl-requests')
export class RequestList extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) search = '';
  /** Changes when the cluster may have new requests. */
  @property({ attribute: false }) news = '';
  /** Undefined until the first answer. */
  @state() private found: readonly PastRequest[] | undefined;
  @query('input') private readonly field!: HTMLInputElement;
  #timer: ReturnType<typeof setTimeout> | undefined;

  protected override firstUpdated(): void {
    this.field.focus();
    this.field.select();
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.has('search')) {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#load(), typingMs);
    } else if (changed.has('news')) {
      this.#timer ??= setTimeout(() => this.#refresh(), refreshMs);
    }
  }

  /** Rows must not move while the user is about to choose one. */
  #refresh(): void {
    if (this.isConnected && this.querySelector('ol:is(:hover,:focus-within)') !== null) {
      this.#timer = setTimeout(() => this.#refresh(), refreshMs);
    } else {
      this.#load();
    }
  }

  #load(): void {
    const { search } = this;
    this.#timer = undefined;
    if (!this.isConnected) {
      return;
    }
    void this.conductor.findRequests(search, maxRequests).then((found) => {
      if (search === this.search) this.found = found;
    });
  }

  protected override render() {
    const { conductor, found } = this;
    return html`<section class="requests" aria-label="Past requests" @keydown=${this.#keys}>
      <div class="requests-head">
        <input type="text" spellcheck="false" aria-label="Search past requests" placeholder="Search, for example: delete web" .value=${this.search}
          @input=${() => conductor.showRequests(this.field.value)}>
      </div>
      <p class="muted" role="status">${found === undefined ? 'Searching the trace.' : summary(found.length)}</p>
      ${found === undefined || found.length === 0 ? nothing : html`<ol>${found.map((request, index) => this.#row(request, index))}</ol>`}
    </section>`;
  }

  #row({ span, timeUs, who, user, verb, object, title, code, result, firstCause }: PastRequest, index: number) {
    const [, namespace, name] = object.split('/');
    const place = name === undefined || namespace === 'default' ? '' : ` in ${namespace}`;
    const origin =
      firstCause === '' ? `As ${user || 'an unknown user'}` : html`First cause: ${shortNamesIn(firstCause)}`;
    // Without this note, the kubelet would seem to be the one that wanted the pod gone.
    const note = verb === 'delete' && who.startsWith('kubelet') ? 'Removes the stopped pod. ' : '';
    return html`<li><button tabindex=${index === 0 ? 0 : -1} title="Open its replay" @click=${() => this.conductor.showTrace(span)}>
      <span class="request-text"><b>${who}</b>: ${verb} ${title}${place}</span>
      <span class="request-result">${result === 'rejected' ? icon('warning', 'size-14 bad') : nothing}${results[result]} ${code || ''}</span>
      <span class="muted">${note}${origin}</span>
      <span class="muted number">${clockText(timeUs, true)}</span>
    </button></li>`;
  }

  /** Up and down move between the field and the rows. Enter in the field opens the first row. */
  #keys(event: KeyboardEvent): void {
    const stops = [this.field, ...this.querySelectorAll<HTMLElement>('ol button')];
    const at = stops.indexOf(event.target as HTMLElement);
    if (event.key === 'Escape') {
      this.conductor.leave('requests');
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    } else if (event.key === 'Enter' && at === 0) {
      stops[1]?.click();
    } else {
      return;
    }
    event.preventDefault();
  }
}

function summary(amount: number): string {
  const hint = 'Add “get”, “list”, “status”, “event”, “lease” or “kube-system” to see those requests.';
  if (amount === 0) {
    return `No request in the trace matches all these words. The trace drops its oldest steps. ${hint}`;
  }
  return `${amount < maxRequests ? `${plural(amount, 'request')}, newest first` : `The newest ${amount} requests`}. ${hint}`;
}

addStyles(styles);
