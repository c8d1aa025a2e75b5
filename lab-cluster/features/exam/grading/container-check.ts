// `containerOf`: a container of a pod or workload has an image, runs a command, or mounts a volume, however the
// manifest spells that.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { cleanPath } from '../../../base/text/clean-path.ts';
import { defineCheck, type Miss, type Verdict } from '../../course/check.ts';
import { contrast, shownLines, shownValue } from '../../course/misses/shown.ts';
import { noneText, readSelection, type Selection, selected } from '../../course/selection.ts';
import { containsPart } from '../../course/subset.ts';

interface ContainerCheck {
  readonly selection: Selection;
  readonly name: string | undefined;
  readonly image: string | undefined;
  readonly command: string | undefined;
  /** A part of the volume. */
  readonly mounts: unknown;
  readonly at: string | undefined;
  readonly readOnly: boolean | undefined;
}

interface Container {
  readonly name: string;
  readonly image?: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string; readonly readOnly?: boolean }[];
}

/** Of a pod, or of a workload with a template. */
interface Spec {
  readonly containers?: readonly Container[];
  readonly initContainers?: readonly Container[];
  readonly volumes?: readonly { readonly name: string }[];
  readonly template?: { readonly spec: Spec };
  readonly jobTemplate?: { readonly spec: Spec };
}

export const containerOf = defineCheck<ContainerCheck>({
  key: 'containerOf',
  read(reader) {
    const selection = readSelection(reader, 'containerOf', [
      'pods',
      'deployments',
      'daemonsets',
      'statefulsets',
      'jobs',
      'cronjobs',
    ]);
    if (selection.name === '') reader.addProblem('containerOf', 'must be KIND/NAME');
    const [mounts, at, readOnly] = [reader.value('mounts'), reader.text('at'), reader.flag('readOnly')];
    if ((mounts ?? at ?? readOnly) !== undefined && !isPlainObject(mounts))
      reader.addProblem('mounts', 'must be a part of a volume, such as {emptyDir: {}}');
    return {
      selection,
      name: reader.text('name'),
      image: reader.text('image'),
      command: reader.text('command'),
      mounts,
      at,
      readOnly,
    };
  },
  test(check, { cluster }): Verdict {
    const { selection, name } = check;
    const owner = `${selection.kind} ${selection.name}`;
    const [object] = selected<KubeObject & { readonly spec: Spec }>(cluster, selection);
    if (object === undefined)
      return { holds: false, text: noneText(selection), miss: { wanted: owner, actual: `no such ${selection.kind}` } };
    const spec = (object.spec.jobTemplate ?? object).spec.template?.spec ?? object.spec;
    const { containers = [], initContainers = [] } = spec;
    const all = [...containers, ...initContainers];
    const candidates = name === undefined ? containers : all.filter((each) => each.name === name);
    const misses = candidates.map((each) => missOf(each, spec, check));
    if (misses.includes(undefined))
      return {
        holds: true,
        text: `${owner} has such a container.`,
        miss: { about: owner, wanted: 'no such container', actual: 'it has one' },
      };
    const [
      miss = { wanted: `a container named ${name}`, actual: `only ${all.map((each) => each.name).join(' and ')}` },
    ] = misses;
    const about = candidates[0] === undefined ? owner : `Container ${candidates[0].name} of ${owner}`;
    return { holds: false, text: contrast(`${about} has ${miss.actual}`, miss), miss: { about, ...miss } };
  },
});

function missOf(
  container: Container,
  { volumes = [] }: Spec,
  { image, command, mounts, at, readOnly }: ContainerCheck,
): Miss | undefined {
  if (image !== undefined && !containsPart(container, { image }, 'containers[0]'))
    return { wanted: `the image ${image}`, actual: `the image ${container.image}` };
  const line = [...(container.command ?? []), ...(container.args ?? [])].join(' ');
  if (command !== undefined && plainCommand(line) !== plainCommand(command))
    return {
      wanted: `the command "${command}"`,
      actual: line === '' ? 'no command' : `the command ${shownLines([line])}`,
    };
  if (mounts === undefined) return undefined;
  const own = (container.volumeMounts ?? [])
    .filter(({ name }) => !name.startsWith('kube-api-access-'))
    .map((mount) => ({ ...mount, volume: volumes.find(({ name }) => name === mount.name) }));
  const placed = own.filter(({ mountPath }) => at === undefined || cleanPath(mountPath) === cleanPath(at));
  const right = placed.find(({ volume }) => containsPart(volume, mounts, 'volumes[0]'));
  if (right === undefined) {
    const texts = (placed.length > 0 ? placed : own).map(({ volume, mountPath }) =>
      mountText({ ...volume, name: undefined }, mountPath),
    );
    return { wanted: mountText(mounts, at), actual: texts.join(' and ') || 'no volumeMounts' };
  }
  const mode = (isReadOnly: boolean): string =>
    `a ${isReadOnly ? 'read-only' : 'writable'} mount at ${right.mountPath}`;
  return readOnly === undefined || readOnly === (right.readOnly ?? false)
    ? undefined
    : { wanted: mode(readOnly), actual: mode(!readOnly) };
}

function mountText(volume: unknown, path: string | undefined): string {
  return `a mount${path === undefined ? '' : ` at ${path}`} of a volume with ${shownValue(volume)}`;
}

/** Leaves out a shell around the command, the folders of programs, quotes and spaces. */
function plainCommand(line: string): string {
  const bare = line.replace(/(?:\/usr)?\/bin\/|['"]/g, '').replace(/^(?:(?:b?a)?sh -\w*c\s+)?(?:exec )?/, '');
  return bare.replace(/\s*(?:&&|;|\n)\s*/g, ';').replace(/\s|;$/g, '');
}
