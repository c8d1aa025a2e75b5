// Says what the files show about remote charts and operators. Neither runs, so these effects only warn. Pure.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { listed } from '../../../base/text/phrases.ts';
import { isIgnored } from '../../../clients/application/mistake-names.ts';
import { grouped } from '../../../clients/application/surroundings.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import { lineAt } from '../../../clients/manifests/picture/excerpt.ts';
import { switchesIn } from '../../../clients/manifests/warnings/switches.ts';
import { inputsOf } from '../../../clients/project/applications/heads.ts';
import { rulesOf } from '../../../clients/project/delivery/tool-rules.ts';
import { ancestorsOf } from '../../../clients/project/gitops/owner-facts.ts';
import { fileText } from '../../../clients/sources/places.ts';
import { nameKey } from '../../try/trial.ts';
import type { ChangeEffect, ChangeRequest, EnvironmentReport } from '../change-types.ts';
import { failuresOf } from '../touched/members.ts';
import type { WholeEnvironment } from '../touched/touched-types.ts';
import { both, type Both } from '../touched/versions.ts';
import { worstFirst } from '../watch/reported.ts';
import { Inventory } from './inventory.ts';
import type { Facts, Risk, Upgrade } from './risk.ts';
import { changedValues } from './rules/changed-values.ts';
import { customResources } from './rules/custom-resources.ts';
import { danglingLinks } from './rules/dangling-links.ts';
import { describedObjects } from './rules/described-objects.ts';
import { isolatedPods } from './rules/isolated-pods.ts';
import { movedObjects } from './rules/moved-objects.ts';
import { namedInValues } from './rules/named-in-values.ts';
import { podValues } from './rules/pod-values.ts';
import type { ChartRelease } from './values/releases.ts';

const RULES = [describedObjects, changedValues, podValues, namedInValues, movedObjects, customResources, danglingLinks, isolatedPods];

type Reader = Pick<ChangeRequest, 'accepted' | 'showPath'>;

export function withRemoteEffects(report: EnvironmentReport, wholes: readonly WholeEnvironment[], reader: Reader): EnvironmentReport {
  const added = wholes.flatMap((whole) => remoteEffects(factsOf(whole, report.effects), report.effects, reader));
  return { ...report, effects: worstFirst([...report.effects, ...new Map(added.map((each) => [JSON.stringify(each), each])).values()]) };
}

/** For an environment in which only values change: a report, if it has effects that the `earlier` ones lack. */
export function reportsOfValues(
  whole: WholeEnvironment,
  earlier: readonly EnvironmentReport[],
  reader: Reader,
): readonly EnvironmentReport[] {
  const facts = factsOf(whole, []);
  const known = earlier.flatMap((each) => each.effects);
  const effects = worstFirst(remoteEffects(facts, [], reader)).filter((effect) => !known.some((each) => deepEqual(each, effect)));
  if (effects.length === 0) return [];
  const releases = [...facts.upgrades.flatMap(({ after, changed }) => (changed.length > 0 ? after : [])), ...facts.installed];
  const name = listed([...new Set(releases.map((each) => each.name))]);
  const kubernetes = whole.versions.after.project.definitions.release.version;
  return [{ name, outcome: 'not-judged', kubernetes, applications: [], effects, notJudged: [], sharedMistakes: 0, assumptions: [] }];
}

/** `observed`: the effects of the run. */
function remoteEffects(facts: Facts, observed: readonly ChangeEffect[], reader: Reader): readonly ChangeEffect[] {
  const isTold = ({ object, reason }: Risk): boolean =>
    observed.some(
      (each) =>
        (each.reason === reason || (reason === 'reference-lost' && each.reason.startsWith('missing-'))) &&
        each.reason !== 'read-at-start' &&
        [each.object ?? [], each.others].flat().map(nameKey).includes(nameKey(object)),
    );
  const risks = RULES.flatMap((rule) => rule(facts)).filter((each) => !isTold(each));
  return [...new Map(risks.map((each) => [nameKey(each.object) + each.text, each])).values()].map((risk) =>
    reportedRisk(risk, facts, reader),
  );
}

function factsOf({ versions, pairs, changed, entriesOf }: WholeEnvironment, observed: readonly ChangeEffect[]): Facts {
  const sides = both(
    (side) =>
      new Inventory(
        versions[side],
        pairs.flatMap((pair) => pair[side] ?? []),
        entriesOf,
      ),
  );
  const unread = new Set(pairs.filter(({ after }) => after && failuresOf(after.application).length > 0).map(({ before }) => before));
  const edits = [
    ...grouped(
      changed.filter(({ member }) => !unread.has(member)),
      ({ id }) => [id],
    ).values(),
  ].map((same) => both((side) => same.find(({ member }) => member.version.side === side)));
  const deletions = observed.filter(({ kind, reason }) => kind === 'deleted' || kind === 'data-deleted' || reason === 'owner-deleted');
  const gone = new Set(deletions.flatMap(({ object, others }) => [object ?? [], others].flat()).map(nameKey));
  const namespaces = new Set(changed.map(({ namespace }) => namespace));
  const isConcerned = ({ namespace, object, files, part, owner, delivery }: ChartRelease): boolean =>
    ![delivery, ...ancestorsOf(owner).map((each) => each.delivery)].some((each) => rulesOf(each).isSuspended) &&
    (namespaces.has(namespace) ||
      changed.some(({ kind, name }) => name === object.name || kind === 'ApplicationSet' || kind === 'OCIRepository') ||
      [...files, ...inputsOf(part)].some(
        (path) => versions.after.hasChanged(path) && [path, ...inputsOf(part)].some(versions.after.isRead),
      ));
  const byKey = both((side) => new Map(sides[side].releases.map((each) => [each.key, each])));
  const concerned = [...byKey.after.values()].filter(isConcerned);
  return {
    ...sides,
    edits,
    deleted: edits.flatMap(({ before, after }) =>
      before && !after && gone.has(nameKey(before)) && !sides.after.named(before) ? before : [],
    ),
    upgrades: concerned.flatMap((after) => {
      const before = byKey.before.get(after.key);
      return before?.name === after.name && before.namespace === after.namespace ? upgradeOf({ before, after }, sides) : [];
    }),
    installed: concerned.filter(({ key }) => !byKey.before.has(key)),
    uninstalled: sides.before.releases.filter(({ key }) => !byKey.after.has(key)),
  };
}

function upgradeOf(releases: Both<ChartRelease>, sides: Both<Inventory>): Upgrade {
  const { before, after } = both((side) => releases[side].read());
  // A value may only have moved into a source that is not read.
  const isComparable = (key: string): boolean =>
    before.unknown === after.unknown || [before, after].every(({ values }) => values.at(key) !== undefined);
  const all = after.values.changesFrom(before.values);
  const changed = all.filter((key) => isComparable(key) && !isMadeUp(releases.before, key) && !isMadeUp(releases.after, key));
  const isDescribed = changed.length === all.length && Boolean(sides.before.wholly(releases.before) && sides.after.wholly(releases.after));
  return { ...releases, changed, isDescribed };
}

/** Only the user's cluster or pipeline knows the value. */
function isMadeUp(release: ChartRelease, key: string): boolean {
  const settings = release.read();
  const [text, path] = [settings.values.text(key), settings.values.pathOf(key)];
  if (text === undefined || path === undefined) return false;
  const gaps = (release.part.leftOut ?? []).flatMap(({ type, place }) => (type === 'placeholder' ? (place ?? []) : []));
  const place = gaps.length === 0 ? undefined : settings.placeOf(path);
  return (
    /^(?:\$\{\w+\}$|ENC\[|<path:)/.test(text) ||
    gaps.some((gap) => gap.path === place?.path && gap.start <= place.end && place.start <= gap.end)
  );
}

function reportedRisk(risk: Risk, facts: Facts, { accepted, showPath }: Reader): ChangeEffect {
  const { kind = 'may-fail', reason, object, fields, others = [], text, advice, place } = risk;
  const side = risk.side === 'before' ? 'previous' : 'next';
  const file = place === undefined ? '' : fileText(facts[risk.side].version.project.files, place);
  const { switches } = switchesIn(
    file,
    splitDocuments(file).map(({ start }) => start),
  );
  const accepts = (name: string): boolean =>
    isIgnored(name, object.name, accepted) ||
    switches.some((each) => each.name === name && place !== undefined && each.covers.start <= place.start && place.start < each.covers.end);
  return {
    kind,
    reason,
    object,
    fields,
    others,
    text,
    advice,
    place: place && { file: showPath(place.path, side), line: lineAt(file, place.start), side },
    fails: false,
    isAccepted: kind === 'may-fail' && [kind, reason].some(accepts),
  };
}
