// What an empty cluster offers first. The editor knows which files the user has, so it chooses the step.
import type { FirstStep } from '../protocol.ts';
import type { Offer } from './caption.ts';

export function firstOffer(step: FirstStep): Offer {
  const offer = { tooltip: firstAdvice(step), do: 'takeFirstStep' } as const;
  if (step.kind === 'openSample') return { ...offer, label: 'Open the sample', icon: 'file' };
  return { ...offer, label: step.kind === 'applyFile' ? 'Apply File' : 'Apply Folder', icon: 'play' };
}

/** The beginning of a sentence. */
export function firstAdvice(step: FirstStep): string {
  if (step.kind === 'openSample') return 'Open the sample and apply it';
  return step.kind === 'applyFile' ? `Apply ${step.name}` : 'Apply the manifests in your folder';
}
