// The search of the manual: a field, and the sections that answer it. It builds its index when it first opens.
import { html, nothing, render } from 'lit';
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import { caveatOf, type Hit, kindText, type Manual } from '../../lab-cluster/features/manual/manual-types.ts';
import { createSearch, type Search } from '../../lab-cluster/features/manual/search.ts';
import { icon } from '../theme/icons.ts';
import { titleParts } from './contents.ts';

export class SearchDialog {
  readonly element = Object.assign(document.createElement('dialog'), {
    className: 'search',
    ariaLabel: 'Search the manual',
  });
  readonly #manual: Manual;
  readonly #open: (hit: Hit) => void;
  #search: Search | undefined;
  #query = '';
  #hits: readonly Hit[] = [];
  #chosen = 0;

  constructor(manual: Manual, open: (hit: Hit) => void) {
    this.#manual = manual;
    this.#open = open;
  }

  show(): void {
    this.#draw();
    if (!this.element.open) this.element.showModal();
    this.element.querySelector('input')?.select();
    // The field appears first.
    setTimeout(() => this.#find(this.#query), 50);
  }

  #find(query: string): void {
    if (query !== this.#query) this.#chosen = 0;
    this.#query = query;
    this.#hits = (this.#search ??= createSearch(this.#manual))(query);
    this.#draw();
    this.#showChosen();
  }

  #press(event: KeyboardEvent): void {
    if (event.isComposing) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined && event.key !== 'Enter') return;
    event.preventDefault();
    if (step === undefined) return this.#choose(this.#hits[this.#chosen]);
    this.#chosen = (this.#chosen + step + this.#hits.length) % Math.max(1, this.#hits.length);
    this.#draw();
    this.#showChosen();
  }

  #showChosen(): void {
    this.element.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }

  #choose(hit: Hit | undefined): void {
    if (hit === undefined) return;
    this.element.close();
    this.#open(hit);
  }

  #draw(): void {
    const hits = this.#hits;
    const row = (hit: Hit, at: number) =>
      html`<li id="hit-${at}" role="option" aria-selected=${at === this.#chosen} @click=${() => this.#choose(hit)}>
        <div class="hit-title"><b>${hit.heading === '' ? hit.title : html`${titleParts(hit.title)[0]}<span> › </span>${hit.heading}`}</b>
          <small>${kindText(hit)}</small></div>
        <p>${hit.excerpt.map((piece, index) => (index % 2 === 0 ? piece : html`<mark>${piece}</mark>`))}</p>
      </li>`;
    const note = this.#query.trim() === '' ? 'Type a few words, an error message or a whole question.' : caveatOf(hits);
    render(
      html`<div class="search-field">${icon('search')}
          <input role="combobox" aria-label="Search the manual" aria-controls="hits" aria-expanded=${hits.length > 0} aria-autocomplete="list"
            aria-activedescendant=${hits.length > 0 ? `hit-${this.#chosen}` : nothing} placeholder="Search, or ask a question" enterkeyhint="go"
            autocomplete="off" autocapitalize="off" spellcheck="false"
            @input=${(event: Event) => this.#find((event.target as HTMLInputElement).value)} @keydown=${(event: KeyboardEvent) => this.#press(event)}>
          <button class="tool" aria-label="Close" @click=${() => this.element.close()}>${icon('close')}</button>
        </div>
        <ul id="hits" role="listbox" aria-label="Results" ?hidden=${hits.length === 0}>${hits.map(row)}</ul>
        <div class="search-note"><p role="status">${note ?? counted(hits.length, 'result')}</p>
          <p class="keys" ?hidden=${hits.length === 0}><kbd>↑</kbd> <kbd>↓</kbd> choose <kbd>Enter</kbd> open <kbd>Esc</kbd> close</p></div>`,
      this.element,
    );
  }
}
