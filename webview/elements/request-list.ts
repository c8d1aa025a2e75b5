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
      this.conductor.closeRequests();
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

addStyles(`
kl-requests{display:block;height:100%}
.requests{height:100%;max-width:960px;display:flex;flex-direction:column;font-size:var(--body);line-height:1.35}
.requests-head{display:flex;gap:12px;align-items:center;padding:10px 8px 6px 12px}
.requests input{flex:1;min-width:0;min-height:26px;padding:2px 6px;font:inherit;border-radius:2px;outline-offset:-1px;color:var(--vscode-input-foreground,var(--fg));background:var(--vscode-input-background,var(--bg));border:1px solid var(--vscode-input-border,var(--quiet))}
.requests input::placeholder{color:var(--mute)}
.requests p{margin:0;padding:0 12px 8px;font-size:var(--small)}
.requests ol{list-style:none;margin:0;padding:0;overflow:auto;min-height:0;scrollbar-width:thin}
.requests li{border-top:1px solid var(--line)}
.requests li button{display:grid;grid-template-columns:minmax(0,1fr) auto;gap:1px 12px;width:100%;padding:5px 12px;outline-offset:-2px;overflow-wrap:anywhere}
.requests li button:hover{background:var(--hover)}
.requests b{font-weight:600}
.requests li .muted{font-size:var(--small)}
.request-result{display:flex;gap:4px;align-items:center;place-self:start end;white-space:nowrap}
`);
