// The field of a pod's manifest that the judge blames, as the picture marks it.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { ManifestPath, PodBox } from '../../../pictures/inside/pod-types.ts';
import { specPath } from './manifest-paths.ts';
import type { PodFacts } from './pod-facts.ts';
import { isFreeText } from '../../judge/hidden-secrets.ts';

const MAX_VALUE_LENGTH = 60;

export function blamedField(facts: PodFacts): PodBox['blamed'] {
  const { why, owner } = facts;
  if (why?.verdict !== 'broken' || why.place?.object.uid !== owner.metadata.uid) return undefined;
  // The simulation may be at fault. What fits none of its nodes is certain, though.
  if (why.isUncertain && facts.pod.spec.nodeName) return undefined;
  const { path } = why.place;
  const holders: readonly ManifestPath[] = [
    ...(workloadOf(owner)?.containers.map((each) => each.path) ?? []),
    specPath(owner),
  ];
  const holder = holders.find((start) => start.every((step, index) => step === path[index]));
  const steps = path.slice(holder?.length ?? path.length).filter((step) => typeof step === 'string');
  // The judge also points at the image when a setting is missing, and no field is wrong.
  if (steps.length === 0 || steps[0] === 'image') return undefined;
  const written = valueText(valueAt(owner, path));
  const value = isFreeText(path) ? facts.masked(written) : written;
  const ending = value === '' || value.length > MAX_VALUE_LENGTH ? '' : `: ${value}`;
  const names = steps.map((_, index) => steps.slice(index).join('.'));
  return { path, words: names.map((name) => name + ending) };
}

/** Empty for a structure. */
function valueText(value: unknown): string {
  const items: readonly unknown[] = Array.isArray(value) ? value : [value];
  return items.some((item) => typeof item === 'object') ? '' : items.join(' ').replaceAll(/\s+/g, ' ');
}
