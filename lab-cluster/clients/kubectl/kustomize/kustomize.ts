// What the rest of the product uses of kustomize. It is the entry of a bundle that loads on first use.
import { buildDraft } from './draft.ts';
import { kustomizeFiles } from './from-texts.ts';
import { buildFolder } from './program/build-folder.ts';
import { runKustomize } from './program/run-kustomize.ts';
import { renderOverlay } from './render-overlay.ts';

export const kustomize = { renderOverlay, kustomizeFiles, buildDraft, buildFolder, runKustomize } as const;
