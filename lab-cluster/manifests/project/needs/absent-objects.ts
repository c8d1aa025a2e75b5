// For `kubelab check --complete`: the places that name an object which no file has. It covers each version of an
// application.
import type { MistakeName } from '../../../base/causes/catalogue.ts';
import { isIgnored } from '../../../base/causes/ignored.ts';
import type { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import type { Application } from '../../application/application.ts';
import { plainKind } from '../../application/links/known-kinds/name-fields.ts';
import { isUnreadable } from '../../application/look-up.ts';
import type { Link } from '../../application/model-types.ts';
import { unseenPods } from '../../application/selection.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import type { Problem } from '../../validation/manifest-types.ts';
import { switchesIn } from '../../validation/warnings/switches.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import { fileText } from '../../sources/places.ts';
import { correctedNeeds } from '../config/corrected-needs.ts';
import type { Project, ProjectApplication } from '../project-types.ts';
import { Release } from '../release.ts';
import type { Need, Use } from './need-types.ts';
import { modelWithNeeds } from './needs.ts';

type Absent = Pick<Need, 'kind' | 'namespace' | 'name' | 'neededBy'>;

export interface AbsenceOptions {
  readonly images?: ImageCatalogue;
  readonly ignored: readonly string[];
  readonly isInCluster: (absent: Absent) => boolean;
}

const NAMES: Readonly<Record<string, MistakeName>> = {
  ConfigMap: 'missing-config-map',
  Secret: 'missing-secret',
  Service: 'missing-service',
  ServiceAccount: 'missing-service-account',
  Namespace: 'missing-namespace',
  PersistentVolumeClaim: 'missing-claim',
  ResourceClaim: 'missing-claim',
  ResourceClaimTemplate: 'missing-claim',
  PersistentVolume: 'missing-volume',
  Role: 'missing-role',
  ClusterRole: 'missing-role',
  Gateway: 'missing-gateway',
  Pod: 'selector-matches-nothing',
};

export function absentObjects(project: Project, options: AbsenceOptions): readonly (Problem & Place)[] {
  const chosen = project.applications.filter(({ alternativeTo }) => alternativeTo === undefined);
  const versions = project.applications.filter(({ reason }) => reason === 'version');
  const problems = [
    ...problemsIn(project, chosen, chosen, options),
    // Another version can also need what its neighbours in the same environment have.
    ...versions.flatMap((version) => {
      const others = [...chosen, ...versions].filter(
        ({ name, alternativeTo = name }) => alternativeTo !== version.alternativeTo,
      );
      return problemsIn(project, [version], [...others, version], options);
    }),
  ];
  return [
    ...new Map(problems.map((problem) => [`${problem.path} ${problem.start} ${problem.message}`, problem])).values(),
  ];
}

function problemsIn(
  { namespace, config, files, definitions }: Project,
  own: readonly ProjectApplication[],
  all: readonly ProjectApplication[],
  { images, ignored, isInCluster }: AbsenceOptions,
): readonly (Problem & Place)[] {
  const releaseOf = (applications: readonly ProjectApplication[]): Release =>
    new Release(
      applications.flatMap(({ parts }) => parts),
      namespace,
    );
  const release = releaseOf(own);
  const leftOut = all.flatMap((each) => each.leftOut);
  const { application, needs } = modelWithNeeds({
    kubernetes: definitions.release,
    manifests: (own === all ? release : releaseOf(all)).objects,
    namespace,
    leftOut,
    images,
  });
  // A default class and a node label are no objects that a file could have.
  const named = correctedNeeds(needs, config.needs, namespace).filter(
    ({ kind, name, madeFrom }) => /^[A-Z]\w+$/.test(kind) && name !== '' && !madeFrom,
  );
  return [...named, ...absentTargets(application)].flatMap((absent) => {
    for (const use of isInCluster(absent) ? [] : absent.neededBy) {
      const problem = problemOf(absent, use);
      const place = release.placeOf({ ...use.object.metadata, kind: use.object.kind }, use.path);
      if (place === undefined || isIgnored(problem.code, use.object.metadata.name, ignored)) continue;
      if (!isSwitchedOff(fileText(files, place), place.start, problem.code)) return [{ ...problem, ...place }];
    }
    return [];
  });
}

/**
 * No stand-in takes the place of these, so they are no needs: the pods of a Service, scale targets, and custom objects.
 */
function absentTargets(application: Application): readonly Absent[] {
  const { around } = application;
  const isAbsent = ({ state, targets, wants, role, from, path }: Link): boolean => {
    if (state !== 'unknown' || targets.length > 0 || isUnreadable({ ...wants, kind: plainKind(wants.kind) }, around))
      return false;
    if (role !== 'selects') return path.includes('scaleTargetRef') || wants.kind.includes('.');
    const selector = valueAt(from, ['spec', 'selector']) as Readonly<Record<string, string>> | undefined;
    return selector !== undefined && path.includes('selector') && unseenPods(from, selector, around) === undefined;
  };
  const links = around.objects.flatMap((object) => application.linksOf(object).filter(isAbsent));
  return links.map(({ wants, from, path }) => ({ ...wants, neededBy: [{ object: from, path }] }));
}

function problemOf({ kind, name }: Absent, { object, path }: Use): Omit<Problem, 'start' | 'end'> {
  const other = kind.endsWith('Class')
    ? 'missing-class'
    : path.includes('scaleTargetRef')
      ? 'missing-scale-target'
      : 'missing-object';
  const wanted = kind === 'Pod' ? `pods with ${name}` : `${plainKind(kind)} ${name}`;
  const message = `${object.kind} ${object.metadata.name} needs ${wanted}, which no file has.`;
  return { severity: 'error', code: NAMES[kind] ?? other, outcome: 'fails', message, fixes: [] };
}

function isSwitchedOff(text: string, offset: number, code: string): boolean {
  const { switches } = switchesIn(
    text,
    splitDocuments(text).map(({ start }) => start),
  );
  return switches.some(({ name, covers }) => name === code && covers.start <= offset && offset < covers.end);
}
