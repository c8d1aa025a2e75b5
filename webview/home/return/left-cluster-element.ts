// Draws the cluster that the learner has left, small and still: its Application picture, or its nodes if it has no
// application.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { unsafeSVG } from 'lit/directives/unsafe-svg.js';
import { diagramWithoutCauses } from '../../../lab-cluster/explain/symptoms/diagram.ts';
import type { Diagram, Traffic } from '../../../lab-cluster/pictures/diagram-types.ts';
import { boundsOf, grown } from '../../../lab-cluster/pictures/layout/boxes.ts';
import { layOut } from '../../../lab-cluster/pictures/layout/lay-out.ts';
import type { Box, Level } from '../../../lab-cluster/pictures/layout-types.ts';
import type { Overview } from '../../../lab-cluster/pictures/overview/overview-types.ts';
import { paintOverview } from '../../../lab-cluster/pictures/overview/paint-overview.ts';
import { boxAt } from '../../../lab-cluster/pictures/paint/geometry.ts';
import { paint } from '../../../lab-cluster/pictures/paint/paint.ts';
import { drawingMeasure } from '../../theme/measure.ts';
import { addStyles } from '../../theme/styles.ts';
import { PictureElement } from '../frame/picture-element.ts';
import type { LeftCluster } from '../protocol.ts';
import styles from './left-cluster-element.css' with { type: 'text' };

interface Painted {
  readonly markup: string;
  readonly box: Box;
  readonly label: string;
}

const MAX_SCALE = 1.2;
const READABLE_SCALE = 0.85;
/** A layout leaves free space around its cards, which this picture cuts off. */
const MARGINS = 20;

@customElement('kl-left-cluster')
export class LeftClusterElement extends PictureElement {
  @property({ attribute: false }) picture: LeftCluster | undefined;
  @property() caption = 'Your cluster, as you left it';

  protected override render(): TemplateResult {
    return html`<small>${this.caption}</small><div class="picture-area">${this.#drawing()}</div>`;
  }

  #drawing(): TemplateResult | typeof nothing {
    const { picture, size } = this;
    if (picture === undefined || size.width === 0) return nothing;
    if ('nodes' in picture && picture.nodes.length === 0) return html`<p class="muted">It has no nodes yet.</p>`;
    const { markup, box, label } =
      'nodes' in picture ? this.#nodes(picture.nodes) : this.#application(picture.diagram, picture.traffic);
    const scale = this.#scaleOf({ box });
    // The painter escapes all texts.
    return html`<svg class="kl-picture" role="img" aria-label=${label} width=${box.width * scale} height=${box.height * scale}
      viewBox="${box.x} ${box.y} ${box.width} ${box.height}">${unsafeSVG(markup)}</svg>`;
  }

  #nodes(nodes: Overview['nodes']): Painted {
    const box = boxAt(0, 0, 20 + nodes.length * 130, 102);
    const label = nodes.map(({ name, isReady }) => `Node ${name} is ${isReady ? 'ready' : 'not ready'}.`).join(' ');
    return { markup: paintOverview({ nodes, pods: [] }, box, drawingMeasure()).markup, box, label };
  }

  #scaleOf({ box }: Pick<Painted, 'box'>): number {
    return Math.min(MAX_SCALE, this.size.width / box.width, this.size.height / box.height);
  }

  /** With pods if their cards stay readable, and else as large as possible. */
  #application(whole: Diagram, traffic: Traffic): Painted {
    const diagram = this.picture?.step.startsWith('lesson/') === true ? whole : diagramWithoutCauses(whole);
    const withPods = this.#atLevel(diagram, traffic, 'pods');
    if (this.#scaleOf(withPods) >= READABLE_SCALE) return withPods;
    const withNames = this.#atLevel(diagram, traffic, 'names');
    return this.#scaleOf(withNames) > this.#scaleOf(withPods) ? withNames : withPods;
  }

  #atLevel(diagram: Diagram, traffic: Traffic, level: Level): Painted {
    const measure = drawingMeasure();
    const folded = diagram.namespaces.filter(({ isSystem }) => isSystem).map(({ name }) => name);
    const layout = layOut(diagram, {
      width: this.size.width + MARGINS,
      height: this.size.height + MARGINS,
      level,
      folded,
      measure,
    });
    const parts = paint({ diagram, layout, measure, traffic, isSaved: true }).filter(
      ({ role }) => role !== 'note' && role !== 'caption',
    );
    return {
      markup: parts.map(({ markup }) => markup).join(''),
      box: grown(boundsOf(parts.filter(({ role }) => role !== 'decoration').map(({ box }) => box)), 4),
      label: parts.flatMap(({ role, label }) => (role === 'card' ? [label] : [])).join('; '),
    };
  }
}

addStyles(styles);
