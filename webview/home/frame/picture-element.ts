// The base of Home's pictures, which are painted for the size that their area has.
import '../../elements/pod-tile.ts';
import { ViewElement } from '../../elements/view-element.ts';

export abstract class PictureElement extends ViewElement {
  /** That of the child with the class `picture-area`. */
  protected size = { width: 0, height: 0 };
  readonly #observer = new ResizeObserver(([entry]) => {
    // A hidden page has no size.
    if (entry === undefined || entry.contentRect.width === 0) return;
    this.size = { width: entry.contentRect.width, height: entry.contentRect.height };
    this.requestUpdate();
  });

  protected override firstUpdated(): void {
    this.#observer.observe(this.querySelector('.picture-area') ?? this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#observer.disconnect();
  }
}
