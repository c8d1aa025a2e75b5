// Finds all uses of the label at the cursor, and checks a new key or value for it. Pure.
import { labelValue, qualifiedName } from '../../../api/shared/names/names.ts';
import { isEqual } from '../../../clients/kubectl/values.ts';
import type { ApplicationScope } from './application-scope.ts';
import { LabelGraph, titleOf } from './label-graph.ts';
import { dependsOn, type Holder, holdersOf, type LabelAtCursor, sitesOf } from './label-holders.ts';
import { documentsWith, literalPattern, placeIn, rangeOfSite } from './places.ts';
import type { LeftPlace, Search, Uses } from './reference-types.ts';

export function usesOfLabel(search: Search, scope: ApplicationScope, { label, holder: start }: LabelAtCursor): Uses {
  const { key, value } = label;
  const name = value ?? key;
  const { owners, unreadable } = documentsWith(search.files, (text) => text.includes(key) && text.includes(name));
  const all = owners.flatMap(holdersOf).filter((holder) => sitesOf(holder, label).length > 0);
  const first = all.filter(({ owner, map }) => owner.object === start.owner.object && isEqual(map, start.map));
  const graph = new LabelGraph(all, label, scope);
  const group = graph.connectedTo(first);
  const files = [...new Set([...group].map(({ file }) => file))];
  const isInApplication = (file: string): boolean => files.some((own) => scope.areAppliedTogether(own, file));
  const placesOf = (holder: Holder) =>
    sitesOf(holder, label).map((site) => placeIn(search.files, holder.file, rangeOfSite(site, name)));
  const doubtful = [...graph.doubtsAbout(group)].flatMap(([holder, doubt]) =>
    placesOf(holder).map((place) => ({ ...place, doubt })),
  );
  // Such as `kubectl get pods -l app=web` in a script, or the `commonLabels` of a kustomization.
  const afterKey =
    value === undefined ? `(?=["']?\\]|=|["']?: )` : `["']?(?:==?|: *)["']?${literalPattern(value)}(?![\\w.-])`;
  const mention = new RegExp(`(?<![\\w./-])${literalPattern(key)}${afterKey}`, 'g');
  const inTexts = [...new Map([...owners, ...unreadable].map((each) => [each.segment, each])).values()].flatMap(
    (document) => {
      const { file, segment } = document;
      const matches = isInApplication(file) ? [...segment.text.matchAll(mention)] : [];
      const holders = graph.holdersIn(segment);
      if (matches.length <= holders.filter(({ labels }) => Object.hasOwn(labels, key)).length) return [];
      const lines = new Set(holders.flatMap(placesOf).map(({ line }) => line));
      return matches
        .map(({ index, 0: text }) =>
          placeIn(search.files, file, { start: segment.start + index, end: segment.start + index + text.length }),
        )
        .flatMap((place): LeftPlace[] =>
          lines.has(place.line) ? [] : [{ ...place, doubt: 'object' in document ? 'word' : 'unreadable' }],
        );
    },
  );
  return {
    kind: 'label',
    name,
    sites: [...group].flatMap((member) => sitesOf(member, label)),
    left: [...doubtful, ...inTexts],
    problemWith(newName) {
      const [broken] = value === undefined ? qualifiedName(newName) : labelValue(newName);
      if (broken !== undefined)
        return `${JSON.stringify(newName)} is not a valid label ${value === undefined ? 'key' : 'value'}: ${broken}`;
      if (newName === name) return undefined;
      const withKey = value === undefined ? [...group].find(({ labels }) => Object.hasOwn(labels, newName)) : undefined;
      if (withKey !== undefined) return `${titleOf(withKey)} already has the label ${newName}.`;
      const others = documentsWith(search.files, (text) => text.includes(newName)).owners.filter(({ file }) =>
        isInApplication(file),
      );
      const pods = others.flatMap(holdersOf).filter(({ role }) => role === 'pods');
      const newKey = value === undefined ? newName : key;
      for (const selector of [...group].filter(
        ({ role, kind, labels }) => role === 'selector' && kind === 'Pod' && key in labels,
      )) {
        const { [key]: old = '', ...rest } = selector.labels;
        const renamed = { ...selector, labels: { ...rest, [newKey]: value === undefined ? old : newName } };
        const taken = pods.find(
          (each) => graph.compareNamespaces(selector, each) === 'same' && dependsOn(renamed, each.labels, label),
        );
        if (taken !== undefined)
          return `${titleOf(taken)} already has the label ${newKey}=${renamed.labels[newKey]}, so ${titleOf(selector)} would select its pods too.`;
      }
      return undefined;
    },
  };
}
