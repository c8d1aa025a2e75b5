// Lists all that a change alters and the simulation cannot show.
import { isWanted } from '../entries.ts';
import { hasChangedFiles } from '../members.ts';
import type { Unjudged } from './unjudged-types.ts';
import { type Comparison, lineOf } from './comparison.ts';
import { remoteOwners } from './remote-owners.ts';
import { remoteParts } from './remote-parts.ts';
import { unreadFiles } from './unread-files.ts';
import { inputsOf } from '../../../../manifests/project/applications/heads.ts';

export function unjudgedIn(comparison: Comparison): readonly Unjudged[] {
  const named = [
    ...remoteOwners(comparison),
    ...remoteParts(comparison),
    ...unrunGenerators(comparison),
    ...unknownPast(comparison),
  ];
  const explained = new Set([
    ...named.map(({ place }) => place?.path),
    ...comparison.unknown.flatMap(({ application, version }) =>
      application.parts.flatMap(inputsOf).flatMap((path) => [path, version.counterpartOf(path)]),
    ),
  ]);
  const ofCharts = comparison.pairs.flatMap(({ chartNotes }) => chartNotes?.unjudged ?? []);
  const all = [...named, ...ofCharts, ...unreadFiles(comparison).filter(({ place }) => !explained.has(place?.path))];
  return [...new Map(all.map((each) => [JSON.stringify([each.text, each.place]), each])).values()];
}

function unrunGenerators({ changed }: Comparison): readonly Unjudged[] {
  const items = changed.flatMap(({ kind, name, source, member: { application, version } }) => {
    const gap =
      kind === 'ApplicationSet'
        ? application.leftOut.find(({ type, place }) => type === 'plugin' && place?.path === source)
        : undefined;
    const text = `ApplicationSet ${name} changes, and kubelab cannot tell which Applications it generates.`;
    return gap === undefined ? [] : [{ text, place: lineOf(version, gap.place) }];
  });
  return [...new Map(items.toReversed().map((each) => [each.text, each])).values()];
}

function unknownPast({ versions, unknown }: Comparison): readonly Unjudged[] {
  const members = unknown.filter(
    (member) => member.version.side === 'after' && isWanted(member) && hasChangedFiles(member),
  );
  return [
    ...versions.before.project.errors.map((error) => ({ text: `In the old version, ${error}.`, place: undefined })),
    ...members.map(({ name, version, application }) => ({
      text: `What ${name} applied before the change cannot be read.`,
      place: lineOf(version, application.owner?.object.placeOf('kind')),
    })),
  ];
}
