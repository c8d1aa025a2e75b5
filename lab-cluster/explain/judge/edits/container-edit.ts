// The edits for a container that cannot be pulled, cannot start, or runs out of memory.
import { editDistance, nearestName } from '../../../api/shared/names/nearest-name.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { TagRule } from '../../../components/node/images/image-definition.ts';
import { definitionOf } from '../../../manifests/application/assumptions/known-image.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import type { PlacedContainer } from '../../../manifests/application/workload.ts';
import type { FailingPod, ProblemEdit } from './edit-types.ts';
import { probeEdits } from './probe-edits.ts';

/** The user replaces it with a password of their own. */
export const PLACEHOLDER = 'change-me';
const PLAIN_USER = 1000;
const USUAL_TAG_WORDS = ['latest', 'alpine', 'slim', 'stable', 'bookworm', 'bullseye', 'trixie'];

export function containerEdit(failing: FailingPod): ProblemEdit | undefined {
  const { cause, pod, workload, source } = failing;
  const { object } = workload;
  const placed = workload.containers.find(({ container }) => container.name === cause.container);
  if (placed === undefined) return undefined;
  const { name, resources } = placed.container;
  const { memoryBelow } = source.startProblem?.(pod, name) ?? {};
  const limit = resources?.limits?.['memory'];
  if (limit !== undefined && (cause.name === 'out-of-memory' || memoryBelow !== undefined)) {
    const needsMemory = { container: name, leastBytes: memoryBelow ?? milliValue(limit) / 1000 };
    return { object, edits: [{ op: 'remove', path: [...placed.path, 'resources', 'limits', 'memory'] }], needsMemory };
  }
  const edits = editsFor(failing, placed);
  return edits.length === 0 ? undefined : { object, edits };
}

function editsFor(failing: FailingPod, placed: PlacedContainer): readonly FieldEdit[] {
  const { name, mistake } = failing.cause;
  const { path } = placed;
  if (name === 'image-not-pulled') return imageEdits(failing, placed);
  if (name === 'start-condition') return [...passwordEdits(failing, placed), ...folderEdits(failing, placed)];
  if (name === 'program-missing') return programEdits(failing, placed);
  if (name === 'runs-as-root')
    return [{ op: 'set', path: [...path, 'securityContext', 'runAsUser'], value: PLAIN_USER }];
  const lacksCommand =
    mistake?.name === 'container-ends-at-once' && (placed.container.command ?? placed.container.args) === undefined;
  return lacksCommand
    ? [{ op: 'set', path: [...path, 'command'], value: ['sleep', 'infinity'] }]
    : probeEdits(failing, placed);
}

/**
 * A misspelt name of the image's own program. Alone, that would skip the image's arguments, so the whole command goes.
 */
function programEdits({ source }: FailingPod, { container, path }: PlacedContainer): readonly FieldEdit[] {
  const [written = '', ...rest] = container.command ?? [];
  const meant = nearestName(written, definitionOf(container, source.application().around)?.executables ?? []);
  if (meant === undefined) return [];
  const isAlone = rest.length === 0 && container.args === undefined;
  return [
    isAlone ? { op: 'remove', path: [...path, 'command'] } : { op: 'set', path: [...path, 'command', 0], value: meant },
  ];
}

function imageEdits(
  { source }: FailingPod,
  { container: { image = '', imagePullPolicy }, path }: PlacedContainer,
): readonly FieldEdit[] {
  const { images } = source.application().around;
  const exists = (name: string): boolean => 'definition' in (images.find(name) ?? {});
  if (exists(image))
    return imagePullPolicy === 'Never'
      ? [{ op: 'set', path: [...path, 'imagePullPolicy'], value: 'IfNotPresent' }]
      : [];
  const [, repository, tag = ''] = /^([^@]+):([^:/@]+)$/.exec(image) ?? [];
  const found = repository === undefined ? undefined : images.find(repository);
  // Nobody knows the tags of an unknown image.
  if (found === undefined || 'missing' in found || found.definition.isUnlisted === true) return [];
  const hasTag = (each: string): boolean => exists(`${repository}:${each}`);
  const meant = meantTags(tag, found.definition.tags, hasTag).find(hasTag);
  return meant === undefined ? [] : [{ op: 'set', path: [...path, 'image'], value: `${repository}:${meant}` }];
}

/** The likeliest comes first. */
function meantTags(tag: string, rule: TagRule | undefined, exists: (tag: string) => boolean): readonly string[] {
  if (rule === undefined) return ['latest'];
  const [first = '', ...rest] = tag.split('-');
  const releases = [...rule.newest, ...rule.lines].flatMap((full) => [
    full,
    full.replace(/\.\d+$/, ''),
    full.replace(/\..*/, ''),
  ]);
  const words = [...USUAL_TAG_WORDS, ...rule.words];
  const nearest = releases.toSorted(
    (a, b) => editDistance(first, a, first.length) - editDistance(first, b, first.length),
  )[0];
  const nearestNumber = /\d/.test(first) ? nearest : undefined;
  const version = exists(first) ? first : (nearestName(first, words) ?? nearestNumber);
  const variants = rest.flatMap((part) => (exists(`${version}-${part}`) ? part : (nearestName(part, words) ?? [])));
  const spelled = version === undefined ? [] : [[version, ...variants].join('-'), version];
  return [...spelled, ...rule.newest];
}

/**
 * The image needs one of several variables. A misspelt one gets the right name, and otherwise the password is added.
 */
function passwordEdits(
  { pod, source }: FailingPod,
  { container: { name, env = [] }, path }: PlacedContainer,
): readonly FieldEdit[] {
  const wanted = source.startProblem?.(pod, name)?.unset?.find((variable) => variable.endsWith('PASSWORD'));
  if (wanted === undefined) return [];
  const same = env.findIndex((each) => each.name === wanted);
  if (same >= 0)
    return env[same]?.valueFrom ? [] : [{ op: 'set', path: [...path, 'env', same, 'value'], value: PLACEHOLDER }];
  const misspelt = env.findIndex((each) => editDistance(each.name.toUpperCase(), wanted, 4) <= 4);
  if (misspelt >= 0) return [{ op: 'set', path: [...path, 'env', misspelt, 'name'], value: wanted }];
  return [{ op: 'set', path: [...path, 'env', env.length], value: { name: wanted, value: PLACEHOLDER } }];
}

/**
 * Each folder that the program must write gets an emptyDir, if the root file system is read-only or the folder belongs
 * to another user.
 */
function folderEdits(
  { pod, workload, source }: FailingPod,
  { container, path }: PlacedContainer,
): readonly FieldEdit[] {
  const { volumeMounts = [], securityContext } = container;
  const unwritable = source.startProblem?.(pod, container.name)?.path;
  if (unwritable === undefined) return [];
  const conditions = definitionOf(container, source.application().around)?.conditions ?? [];
  const files = conditions.flatMap(({ when }) => (when.cannotWrite?.startsWith('/') ? when.cannotWrite : []));
  // An emptyDir inside a volume would hide the user's data.
  const isInVolume = volumeMounts.some(({ mountPath }) => `${unwritable}/`.startsWith(mountPath.replace(/\/*$/, '/')));
  if (isInVolume || (securityContext?.readOnlyRootFilesystem !== true && !files.includes(unwritable))) return [];
  const wanted = files.includes(unwritable) ? files.map((file) => file.replace(/(?<=.)\/[^/]*$/, '')) : [unwritable];
  const folders = [...new Set(wanted)].filter((folder) => !volumeMounts.some(({ mountPath }) => mountPath === folder));
  return folders.flatMap((mountPath, index): readonly FieldEdit[] => {
    const name = mountPath.slice(1).replace(/[^a-z\d]+/g, '-');
    const volumeIndex = (workload.spec.volumes?.length ?? 0) + index;
    return [
      { op: 'set', path: [...path, 'volumeMounts', volumeMounts.length + index], value: { name, mountPath } },
      { op: 'set', path: [...workload.path, 'spec', 'volumes', volumeIndex], value: { name, emptyDir: {} } },
    ];
  });
}
