// What the page shows before its script has loaded: the header and a sentence, in the colours of the system. Pure.
import styles from './outline.css' with { type: 'text' };

export const PRODUCT = 'Learning Lab for Kubernetes';

/** The letters of the logo, with the colours of their tiles. */
export const LOGO = [
  ['L', '#2dd4ff'],
  ['A', '#b0ec3a'],
  ['B', '#ff8ccb'],
] as const;

export const outlineHtml = `<div id="loading"><style>${styles}</style><header>${LOGO.map(([letter, fill]) => `<b aria-hidden="true" style="background:${fill}">${letter}</b>`).join('')}<h1>${PRODUCT}</h1></header>
<main><p role="status">Loading a Kubernetes cluster that runs in this browser tab…</p></main></div>`;
