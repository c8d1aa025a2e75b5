// The base of all elements of the view. They have no shadow root, so that they share styles and focus order.
import { LitElement } from 'lit';

export abstract class ViewElement extends LitElement {
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  #listening = new AbortController();

  /** Listens to the whole page until this element is removed. */
  protected listen<Type extends keyof DocumentEventMap>(
    type: Type,
    listener: (event: DocumentEventMap[Type]) => unknown,
    options: EventListenerOptions = {},
  ): void {
    document.addEventListener(type, listener, { ...options, signal: this.#listening.signal });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#listening.abort();
    this.#listening = new AbortController();
  }
}

/** True if the system or the editor asks for fewer animations. */
export function reducedMotion(): boolean {
  return (
    matchMedia('(prefers-reduced-motion: reduce)').matches || document.body.classList.contains('vscode-reduce-motion')
  );
}
