// What the rest of the product uses of kustomize. It is the entry of a bundle that loads on first use.
import { kustomizeFiles } from './from-texts.ts';
import { renderOverlay } from './render-overlay.ts';

export const kustomize = { renderOverlay, kustomizeFiles } as const;
